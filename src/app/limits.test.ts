/**
 * Each limit of docs/limits.md that needs a browser, at its value and one past it. src/guests/limits.test.ts has
 * the others.
 */
import { ChangeSet, Text } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { strFromU8, unzipSync } from 'fflate';
import { render, type ReactiveControllerHost } from 'lit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { userEvent } from 'vitest/browser';
import { pageLengthMax, nameLengthMax } from '../base/limits.ts';
import { titleLengthMax } from '../base/values.ts';
import { placesMax, type SheetSlot } from '../services/bookings/booking-sheet.ts';
import { questionLengthMax } from '../services/bookings/sign-up.ts';
import { partsMax } from '../services/bookings/together.ts';
import { guestLimits } from '../services/guest-links/limits.ts';
import type { SpaceFile } from '../space/files/space-file.ts';
import { showAtField, watchLengthLimits } from '../ui/length-limit.ts';
import { tooLongText } from '../ui/length-strings.ts';
import { descriptionLengthMax } from '../workspace/model/description.ts';
import { markdownOfFile } from './clipboard/formatted.ts';
import { roomOnPage } from './clipboard/room-on-page.ts';
import { commentLengthMax } from './comments/comments.ts';
import { Selection } from './documents/bookings/selection.ts';
import { datesOf } from './documents/dates/form-dates.ts';
import { datesMax } from './documents/dates/series.ts';
import { fitItems } from './documents/list-limits.ts';
import { columnsMax, plainItem, rowsMax } from './documents/list.ts';
import { headerRowMax } from './documents/table-layout.ts';
import { workbookOf } from './documents/spreadsheets.ts';
import { nested } from './editor/list-nesting.ts';
import { withAttachments } from './export/with-attachments.ts';
import { filesMax } from './import/archive.ts';
import { Contents } from './import/contents.ts';
import { brought } from './import/exports-of-others.testing.ts';
import { labels } from './import/label-strings.ts';
import { Parcel } from './import/parcel.ts';
import { fragmentOf } from './page/as-html.ts';
import type { ImageStore } from './images/image-store.ts';
import { blobOf } from './export/save-file.ts';

/** The last character fits, the next is reported, and Enter still submits what the field holds. */
const field = (lengthMax: number) => async (): Promise<void> => {
  const form = document.body.appendChild(document.createElement('form'));
  const input = form.appendChild(document.createElement('input'));
  const submitted = vi.fn((event: Event) => event.preventDefault());
  form.addEventListener('submit', submitted);
  const exceeded = vi.fn((at: typeof input | HTMLTextAreaElement, most: number) =>
    showAtField(at, tooLongText(most)),
  );
  const stop = watchLengthLimits(document, exceeded);
  onTestFinished(() => {
    stop();
    form.remove();
  });
  input.maxLength = lengthMax;
  input.value = 'a'.repeat(lengthMax - 1);
  input.focus();
  await userEvent.keyboard('b');
  expect(exceeded).not.toHaveBeenCalled();
  await userEvent.keyboard('c');
  await expect
    .poll(() => input.validationMessage)
    .toContain(`takes ${lengthMax.toLocaleString('en')} characters`);
  await userEvent.keyboard('{Enter}');
  expect([input.value, submitted.mock.calls.length]).toEqual([`${'a'.repeat(lengthMax - 1)}b`, 1]);
};

/** A file at the limit comes in, also beside one that is past it. */
const importing =
  (extension: string, textOf: (more: number) => string, reason: string) => async (): Promise<void> => {
    const ask = () => Promise.resolve(undefined);
    const parcel = new Parcel({ ask, readHtml: markdownOfFile, labels, progress: () => undefined });
    await parcel.open([brought(`At.${extension}`, textOf(0)), brought(`Past.${extension}`, textOf(1))]);
    expect([parcel.count, parcel.leftOut]).toEqual([1, [{ path: `Past.${extension}`, reason }]]);
  };

const limits: Record<string, () => Promise<void> | void> = {
  'a title': field(titleLengthMax),
  'a member’s name': field(nameLengthMax),
  'a guest’s name': field(guestLimits.nameLength),
  'the line that says who invites guests': field(guestLimits.invitationLength),
  'a sheet’s question, and a reply': field(questionLengthMax),
  'a description': field(descriptionLengthMax),
  'a comment': field(commentLengthMax),

  'a page, by pasting': () => {
    const said: string[] = [];
    const doc = 'a line\n'.repeat(pageLengthMax / 7).padEnd(pageLengthMax - 2000, 'x');
    const view = new EditorView({
      doc: doc.slice(0, pageLengthMax - 2000),
      extensions: roomOnPage(text => said.push(text)),
      parent: document.body,
    });
    onTestFinished(() => view.destroy());
    const paste = (length: number): number => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', 'y'.repeat(length));
      view.contentDOM.dispatchEvent(
        new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
      );
      return view.state.doc.length - pageLengthMax;
    };
    expect([paste(2001), paste(2000), paste(1)]).toEqual([-2000, 0, 1]);
    expect(said).toEqual([expect.stringContaining('on several pages')]);
  },
  'a page, by importing': importing('md', more => 'x'.repeat(pageLengthMax + more), 'too-long'),
  'a page, passed by a merge': () => {
    const text = 'x'.repeat(pageLengthMax + 1);
    expect(fragmentOf(text, new Map() as unknown as ImageStore).textContent === text).toBe(true);
  },
  'levels of a list': () => {
    const listOf = (levels: number): string[] =>
      Array.from({ length: levels }, (_, level) => `${'  '.repeat(level)}- item`);
    const deepen = (levels: number): string => {
      const doc = Text.of([...listOf(levels), `${'  '.repeat(levels - 1)}- last`]);
      return ChangeSet.of(nested(doc, doc.lines, doc.lines, true)!, doc.length)
        .apply(doc)
        .toString();
    };
    const drawn = (text: string) => fragmentOf(text, new Map() as unknown as ImageStore);
    expect(drawn(deepen(18)).querySelectorAll('ul')).toHaveLength(19);
    expect(drawn(deepen(19)).querySelectorAll('ul')).toHaveLength(19);
    expect(drawn([...listOf(19), `${'  '.repeat(19)}- merged`].join('\n')).textContent).toContain('merged');
  },
  'characters in a line': () => {
    const drawn = (length: number) =>
      fragmentOf(`${'**bold** '.padEnd(length, 'x')}\n\n**next**`, new Map() as unknown as ImageStore);
    expect(drawn(96_000).querySelectorAll('strong')).toHaveLength(2);
    const past = drawn(96_001);
    expect([past.querySelector('strong')?.textContent, past.textContent.slice(0, 9)]).toEqual([
      'next',
      '**bold** ',
    ]);
  },
  'files in one import': async () => {
    const contents = new Contents(() => Promise.resolve(undefined));
    await contents.addAll(
      Array.from({ length: filesMax + 1 }, (_, n) => ({
        path: `${String(n)}.md`,
        size: 1,
        read: () => Promise.resolve(new Blob(['x'])),
      })),
    );
    expect([contents.readable.size, contents.leftOut]).toEqual([
      filesMax,
      [{ path: `${String(filesMax)}.md`, reason: 'too-many' }],
    ]);
  },
  'places booked together': () => {
    const selection = new Selection({ requestUpdate: () => undefined } as ReactiveControllerHost);
    const seats = { key: 'hall', kind: 'seats', title: 'Hall', places: 30 } as SheetSlot;
    const bar = document.createElement('div');
    const canBook = (): boolean => {
      render(
        selection.bar([seats], Infinity, () => undefined),
        bar,
      );
      return !bar.querySelector('button')!.disabled;
    };
    for (let place = 1; place <= partsMax; place++) selection.toggle(seats, place);
    expect(canBook()).toBe(true);
    selection.toggle(seats, partsMax + 1);
    expect([canBook(), selection.placesOf(seats)?.length]).toEqual([false, partsMax + 1]);
    expect(bar.textContent).toContain(String(partsMax));
  },
  'cells in a table': () => {
    for (const rows of [1999, 2000]) {
      const text = `| a | b |\n| - | - |\n${'| 1 | 2 |\n'.repeat(rows - 1)}| last | 2 |\n`;
      expect(fragmentOf(text, new Map() as unknown as ImageStore).textContent).toContain('last');
    }
  },
  'rows in an imported table': importing(
    'csv',
    more => 'a,b\n'.repeat(rowsMax + headerRowMax + more),
    'too-many-rows',
  ),
  'columns in an imported table': importing(
    'csv',
    more =>
      `${Array(columnsMax + more)
        .fill('a')
        .join()}\n`.repeat(3),
    'too-many-rows',
  ),
  'imported titles and places': () => {
    const cutsOf = (more: number) =>
      fitItems('bookings', [{ ...plainItem('x'.repeat(titleLengthMax + more)), places: placesMax + more }])
        .cuts;
    expect([cutsOf(0), cutsOf(1)]).toEqual([
      [],
      [expect.stringContaining('400'), expect.stringContaining('200')],
    ]);
  },
  'dates added at once': () => {
    const add = (days: number) => {
      const lastDay = new Date(Date.UTC(2030, 0, days)).toISOString().slice(0, 10);
      const form = {
        label: '',
        places: 1,
        firstDay: '2030-01-01',
        lastDay: '',
        endDay: lastDay,
        weekdays: [],
        from: '09:00',
        to: '10:00',
        minutes: 60,
        zone: 'UTC',
      };
      return datesOf(form, { repeats: false, picked: undefined, joinsDays: false, hasNames: true });
    };
    expect(add(datesMax)).toHaveLength(datesMax);
    expect(() => add(datesMax + 1)).toThrow(/2,?000/);
  },
  'a cell in an Excel export': async () => {
    const stringsOf = async (length: number): Promise<string> => {
      const workbook = await workbookOf([{ name: 'Cards', head: ['Note'], rows: [['x'.repeat(length)]] }]);
      return strFromU8(unzipSync(new Uint8Array(await workbook.arrayBuffer()))['xl/sharedStrings.xml']!);
    };
    expect(await stringsOf(32_767)).toContain('x'.repeat(32_767));
    expect(await stringsOf(32_768)).toContain('x [Cut: a cell holds 32,767 characters.');
  },
  'files in an export': async () => {
    const exported = { name: 'Page.md', blob: new Blob(['text']) };
    const film = { id: 'f', name: 'Film.mp4', size: 4e9 - 3 } as SpaceFile;
    const { content, missing } = withAttachments(
      {} as Parameters<typeof withAttachments>[0],
      exported,
      [film],
      new AbortController().signal,
      () => undefined,
    );
    const names = Object.keys(unzipSync(new Uint8Array(await (await blobOf(content)).arrayBuffer())));
    expect([missing, names.includes('Page.md')]).toEqual([['Film.mp4'], true]);
  },
};

for (const [name, reach] of Object.entries(limits))
  test(name, name === 'a title' ? {} : { tags: 'rest' }, reach);
