/** The whole way of a file: brought, read in the Worker, written, and exported again. */
import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { readBoard } from '../../workspace/model/board.ts';
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { readBookings } from '../../services/bookings/booking-sheet.ts';
import { moveInto, rowsOf } from '../../workspace/model/folders.ts';
import { readPoll } from '../../workspace/model/poll.ts';
import { titleOf } from '../../workspace/model/titles.ts';
import { exportDocument, type Format } from '../export/exports.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { documentHref } from '../session/route.ts';
import { Delivery, type ImportedDocument, type DeliveryOptions } from './delivery.ts';
import { revertImport } from './revert.ts';
import { brought, greyDot, redDotData, samples, tables } from './exports-of-others.testing.ts';
import type { Brought } from '../documents/incoming.ts';

async function deliver(files: readonly Brought[], options: Partial<DeliveryOptions> = {}) {
  const session = (options.session as TestSession | undefined) ?? (await openSession());
  const delivery: Delivery = new Delivery({
    session,
    files,
    onStage: stage => {
      if (stage.type === 'asking')
        delivery.answer(stage.readings.find(({ sample }) => sample.includes('яблони'))?.encoding);
    },
    ...options,
  });
  return { session, outcome: await delivery.run() };
}

async function exported(
  session: TestSession,
  { documentId, kind, title }: ImportedDocument,
  format: Format = 'markdown',
): Promise<Uint8Array> {
  const href = documentHref(session.spaceId, documentId);
  const file = await exportDocument(session, { documentId, kind, title, shown: title, href }, format);
  return new Uint8Array(await file!.blob.arrayBuffer());
}

test.each(samples)(
  '$from: import and export keep the same text',
  { tags: 'rest' },
  async ({ path, text, title, bytes, translated = text }) => {
    const { session, outcome } = await deliver([brought(path, bytes ?? text)]);
    const [became] = outcome.documents;
    expect(outcome.leftOut).toEqual([]);
    expect(became?.title).toBe(titleOf([title]));
    expect(strFromU8(await exported(session, became!))).toBe(translated);
  },
);

test.each(tables)(
  'a table of $from becomes a board, and leaves with all its cells',
  { tags: 'rest' },
  async ({ path, bytes, cards, csv }) => {
    const { session, outcome } = await deliver([brought(path, bytes)]);
    const { columns } = readBoard(session.valuesOf(outcome.documents[0]!.documentId).document);
    expect(columns.flatMap(column => column.cards.map(({ title }) => title))).toEqual(cards);
    expect(strFromU8(await exported(session, outcome.documents[0]!, 'csv'))).toBe(`${csv}\r\n`);
  },
);

test(
  'imported web pages bring their pictures and their links to each other, and what is missing is reported',
  { tags: 'rest' },
  async () => {
    const html = `<h1>Trip</h1><script>document.title = 'ran'</script>
    <p><a href="Trip/Packing%20list.html">Packing</a> <a href="javascript:alert(1)">no link</a></p>
    <p><img alt="beside" src="images/a dot (1).png"></p>
    <p><img alt='within' src='data:image/png;base64,${redDotData.replace(/.{40}/g, '$&\n')}'></p>
    <p><img alt="far" src="https://example.org/a.png"> <img alt="gone" src="file:///C:/clip.png"></p>`;
    const { session, outcome } = await deliver([
      brought('Trip.html', html),
      brought('Trip/Packing list.html', '<p>Rope</p>'),
      brought('images/a dot (1).png', greyDot),
      brought('Trip_files/filelist.xml', '<xml/>'),
      brought('app.html', '<div id="app"></div><script src="app.js"></script>'),
    ]);
    const [trip, packing] = ['Trip', 'Packing list'].map(name =>
      outcome.documents.find(one => one.title === name)!,
    );
    expect(
      session
        .pageOf(trip!.documentId)
        .text()
        .replace(/(!\[\w+\]\(peerloom:)\w+/g, '$1…'),
    ).toBe(
      `# Trip\n\n[Packing](peerloom:${packing!.documentId}) no link\n\n![beside](peerloom:…)\n\n![within](peerloom:…)\n\n![far](https://example.org/a.png) gone\n`,
    );
    expect(trip!.flaws).toEqual([
      { type: 'pictures-elsewhere', count: 1 },
      { type: 'pictures-missing', count: 1 },
    ]);
    expect(outcome.leftOut).toEqual([{ path: 'Trip_files/filelist.xml', reason: 'hidden' }]);
    expect(outcome.attached).toEqual([{ path: 'app.html', reason: 'web-page' }]);
    expect(document.title).not.toBe('ran');
  },
);

test(
  'a page that was exported as HTML comes back with its text and its picture',
  { tags: 'rest' },
  async () => {
    const page = `# Plan\n\nA **bold** [link](https://example.org/).\n\n- [x] Boat\n- [ ] Fish\n\n![red](data:image/png;base64,${redDotData})\n`;
    const first = await deliver([brought('Plan.md', page)]);
    const [became] = first.outcome.documents;
    const second = await deliver([
      brought('Plan.html', (await exported(first.session, became!, 'html')).slice()),
    ]);
    expect(second.session.pageOf(second.outcome.documents[0]!.documentId).text()).toBe(
      first.session.pageOf(became!.documentId).text(),
    );
  },
);

test('a page with pictures that was exported comes back as it was', { tags: 'rest' }, async () => {
  const page = `# Photos\n\n![dot](dot.png)\n\n![red](data:image/png;base64,${redDotData})\n`;
  const first = await deliver([brought('Photos.md', page), brought('dot.png', greyDot)]);
  const [became] = first.outcome.documents;
  const zip = await exported(first.session, became!);
  expect(Object.keys(unzipSync(zip))).toHaveLength(3);
  const second = await deliver([brought('Photos.zip', zip.slice())]);
  const again = second.outcome.documents[0]!;
  expect(second.session.pageOf(again.documentId).text()).toBe(
    first.session.pageOf(became!.documentId).text(),
  );
  expect(second.outcome).toMatchObject({ leftOut: [], end: 'whole' });
});

test(
  'a picture that no browser can read leaves its place in the text, and is named',
  { tags: 'rest' },
  async () => {
    const text = '# A\n\n![broken](broken.png) end\n';
    const { session, outcome } = await deliver([brought('a.md', text), brought('broken.png', 'no picture')]);
    expect(session.pageOf(outcome.documents[0]!.documentId).text()).toBe(text);
    expect(outcome.documents[0]?.flaws).toEqual([{ type: 'pictures-unreadable', count: 1 }]);
  },
);

test(
  'a list is added to the board, the poll or the sheet that it is dropped on',
  { tags: 'slow' },
  async () => {
    const session = await openSession();
    const documentId = 'ab'.repeat(16) as ImportedDocument['documentId'];
    const list = [brought('names.txt', 'Ana\nBo\n')];
    for (const kind of ['board', 'poll', 'bookings'] as const)
      await deliver(list, { session, into: { documentId, kind } });
    const { document } = session.valuesOf(documentId);
    expect(readBoard(document).columns[0]?.cards.map(({ title }) => title)).toEqual(['Ana', 'Bo']);
    expect(readPoll(document).answers.map(({ title }) => title)).toEqual(['Ana', 'Bo']);
    expect(readBookings(document, documentId).slots.map(({ title }) => title)).toEqual(['Ana', 'Bo']);
    expect(readCatalogue(session.catalogue.document, session.firstPage).documents).toHaveLength(1);
  },
);

test('an import can be stopped, and undone', { tags: 'rest' }, async () => {
  const files = Array.from({ length: 40 }, (_, n) => brought(`${String(n)}.md`, `Note ${String(n)}`));
  const session = await openSession();
  const delivery: Delivery = new Delivery({
    session,
    files,
    onStage: stage => {
      if (stage.type === 'writing' && stage.done === 3) delivery.stop();
    },
  });
  const outcome = await delivery.run();
  expect(outcome).toMatchObject({ end: 'stopped', missing: 37 });
  const listed = () => readCatalogue(session.catalogue.document, session.firstPage).documents.length;
  expect(listed()).toBe(1 + 3);
  revertImport(session, outcome);
  expect(listed()).toBe(1);
});

test('thousands of cards come in groups that fit into a batch', { tags: 'slow' }, async () => {
  const rows = Array.from({ length: 3000 }, (_, n) => `Card ${String(n)},"${'words '.repeat(20)}"`);
  const totals = new Set<number>();
  const { session, outcome } = await deliver([brought('many.csv', `Name,Notes\n${rows.join('\n')}`)], {
    onStage: stage => {
      if (stage.type === 'rows') totals.add(stage.all);
    },
  });
  expect([...totals]).toEqual([3000]);
  const { columns } = readBoard(session.valuesOf(outcome.documents[0]!.documentId).document);
  expect(columns[0]?.cards).toHaveLength(3000);
});

test(
  'undoing an import removes its folders, but not one that holds something else',
  { tags: 'rest' },
  async () => {
    const { session, outcome } = await deliver(
      ['a/b/1.md', 'a/c/2.md', 'd/e/3.md'].map(path => brought(path, 'x')),
    );
    const { document } = session.catalogue;
    const folders = () =>
      rowsOf(document, readCatalogue(document, session.firstPage).documents).flatMap(row => row.folder ?? []);
    const kept = folders().find(({ title }) => title === 'c')!;
    session.catalogue.transact(catalogue => moveInto(catalogue, session.firstPage, kept.id));
    revertImport(session, outcome);
    expect(folders().map(({ title }) => title)).toEqual(['a', 'c']);
  },
);
