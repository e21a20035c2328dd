import { strFromU8, unzipSync } from 'fflate';
import { beforeEach, describe, expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import { addCard, beginBoard, readBoard, fillCard } from '../../workspace/model/board.ts';
import { readBookings } from '../../services/bookings/booking-sheet.ts';
import { addSlotNode, addRequest } from '../../services/bookings/sheet-edits.ts';
import { beginPoll, readPoll, vote } from '../../workspace/model/poll.ts';
import { ImageStore } from '../images/image-store.ts';
import { openSession } from '../testing/session.ts';
import { device } from '../testing/plain-status.ts';
import { fragmentOf, htmlFile } from '../page/as-html.ts';
import { exportDocument, exportSpace } from './exports.ts';

const id = (n: number): DocumentId => n.toString(16).padStart(32, '0') as DocumentId;
const listed = (documentId: DocumentId, kind: ListedDocument['kind'], shown: string): ListedDocument => ({
  documentId,
  kind,
  title: shown,
  shown,
  href: '',
});

async function picture(): Promise<Uint8Array> {
  const canvas = document.createElement('canvas');
  [canvas.width, canvas.height] = [30, 20];
  canvas.getContext('2d')!.fillRect(2, 2, 8, 8);
  const blob = await new Promise<Blob | null>(resolve => canvas.toBlob(resolve, 'image/webp'));
  return new Uint8Array(await blob!.arrayBuffer());
}

async function furnished() {
  const session = await openSession();
  const address = new ImageStore(session).put(await picture());
  session.pageOf(id(1)).edit([
    {
      from: 0,
      to: 0,
      insert: `# Plan\n\n![the *pier*](${address})\n\n| a | b |\n| - | -: |\n| 1 | 2 |\n\n- [x] tents\n`,
    },
  ]);
  session.valuesOf(id(2)).transact(document => {
    beginBoard(document, ['To do']);
    const card = addCard(document, readBoard(document).columns[0]!.id, 'Rope')!;
    fillCard(document, card, { note: 'Twelve metres', tags: ['deck'], people: [] });
  });
  session.valuesOf(id(3)).transact(document => {
    beginPoll(document, 'votes', ['North', 'South']);
    vote({ deviceId: device(1), name: 'Ana', colour: 2 }, readPoll(document).answers[0]!.key)(document);
  });
  session.valuesOf(id(4)).transact(document => {
    addSlotNode(document, { title: 'Van', kind: 'seats', places: 3 });
    const slot = readBookings(document, id(4)).slots[0]!;
    const request = (who: string, place: number): string =>
      addRequest(document, {
        deviceId: device(1),
        who,
        colour: 2,
        slot,
        place,
        random: new Uint8Array(8).fill(place),
      });
    const hers = request('Ana', 2);
    session.group.placesOf.set(slot.resource, new Map([[2, hers]]));
    session.group.requests.set(hers, { type: 'confirmed', place: 2 });
    request('Bo', 3);
  });
  const documents = [
    listed(id(1), 'page', 'Plan'),
    listed(id(2), 'board', 'plan'),
    listed(id(3), 'poll', 'Which pier?'),
    listed(id(4), 'bookings', 'Who drives'),
  ];
  return { session, documents, address };
}

describe('a space as files', () => {
  test('Markdown: one file per document, with names that collide on no file system, and the pictures beside them', async () => {
    const { session, documents } = await furnished();
    const { name, blob } = await exportSpace(session, 'Harbour', documents, 'markdown');
    expect(name).toBe('Harbour.zip');
    const files = unzipSync(new Uint8Array(await blob.arrayBuffer()));
    const [file] = Object.keys(files).filter(one => one.startsWith('pictures/'));
    expect(Object.keys(files).sort()).toEqual(
      ['.peerloom.json', 'Plan.md', file, 'plan 2.md', 'Which pier.md', 'Who drives.md'].sort(),
    );
    expect(files[file!]).toEqual(await picture());
    expect(strFromU8(files['Plan.md']!)).toContain(`![the *pier*](${file!})`);
    expect(strFromU8(files['plan 2.md']!)).toContain('- Rope (deck)');
    // Bo requested it, but nobody has booked it.
    expect(strFromU8(files['Who drives.md']!)).toBe(
      '# Who drives\n\n- Van (1 of 3): 2 Ana\n  - Requested by: Bo\n',
    );
  });

  test('a link from page to page leads from file to file', async () => {
    const session = await openSession();
    session.pageOf(id(1)).edit([{ from: 0, to: 0, insert: `See [it](peerloom:${id(2)}).` }]);
    const documents = [listed(id(1), 'page', 'Plan'), listed(id(2), 'page', 'Ferry notes')];
    const { blob } = await exportSpace(session, 'Harbour', documents, 'markdown');
    const files = unzipSync(new Uint8Array(await blob.arrayBuffer()));
    expect(strFromU8(files['Plan.md']!)).toBe('See [it](<Ferry notes.md>).');
  });

  test('Hebrew and Arabic run from the right in the HTML, each paragraph for itself', async () => {
    const text = 'שלום, זה מבחן.\n\nThis is English.';
    const box = document.createElement('div');
    box.append(fragmentOf(text, new ImageStore(await openSession())));
    document.body.append(box);
    expect([...box.querySelectorAll('p')].map(one => getComputedStyle(one).direction)).toEqual([
      'rtl',
      'ltr',
    ]);
    box.remove();
  });

  test(
    'documents that share a name longer than a file’s have files of their own',
    { tags: 'rest' },
    async () => {
      const session = await openSession();
      const title = 'Minutes '.repeat(15).trim();
      const documents = Array.from({ length: 300 }, (_, n) => listed(id(n + 1), 'page', title));
      const { blob } = await exportSpace(session, 'Harbour', documents, 'markdown');
      const names = Object.keys(unzipSync(new Uint8Array(await blob.arrayBuffer()))).filter(name =>
        name.endsWith('.md'),
      );
      expect(names).toHaveLength(300);
      expect(names.at(-1)).toMatch(/^(Minutes )+300\.md$/);
    },
  );

  test(
    'HTML: each file has its pictures in it and a policy that lets nothing run',
    { tags: 'rest' },
    async () => {
      const { session, documents } = await furnished();
      const { blob } = await exportSpace(session, 'Harbour', documents, 'html');
      const files = unzipSync(new Uint8Array(await blob.arrayBuffer()));
      const page = new DOMParser().parseFromString(strFromU8(files['Plan.html']!), 'text/html');
      expect(page.title).toBe('Plan');
      expect(page.querySelector('meta[http-equiv]')?.getAttribute('content')).toContain("default-src 'none'");
      expect(page.querySelector('img')?.getAttribute('src')).toMatch(/^data:image\/webp;base64,/);
      expect(page.querySelector('img')?.alt).toBe('the pier');
      expect(page.querySelector('td:last-child')?.getAttribute('align')).toBe('right');
      expect([...page.querySelectorAll('th, td')].map(cell => cell.textContent)).toEqual([
        'a',
        'b',
        '1',
        '2',
      ]);
      expect(page.querySelector<HTMLInputElement>('li input')?.checked).toBe(true);
    },
  );

  test('JSON: what people see, whole, and one document alone is the same', { tags: 'rest' }, async () => {
    const { session, documents, address } = await furnished();
    const { name, blob } = await exportSpace(session, 'Harbour', documents, 'json');
    expect(name).toBe('Harbour.json');
    const space = JSON.parse(await blob.text()) as Record<string, unknown> & { documents: unknown[] };
    expect(space).toMatchObject({
      peerloom: 'space',
      version: 1,
      name: 'Harbour',
      documents: [
        { kind: 'page', title: 'Plan', text: session.pageOf(id(1)).text() },
        {
          kind: 'board',
          columns: [{ title: 'To do', cards: [{ title: 'Rope', note: 'Twelve metres', tags: ['deck'] }] }],
        },
        {
          kind: 'poll',
          by: 'votes',
          answers: [
            { title: 'North', votes: ['Ana'] },
            { title: 'South', votes: [] },
          ],
        },
        {
          kind: 'bookings',
          bookings: [{ title: 'Van', kind: 'seats', places: 3, confirmed: [{ place: 2, name: 'Ana' }] }],
        },
      ],
      pictures: { [address.slice('peerloom:'.length)]: expect.stringMatching(/^data:image\/webp/) as string },
    });
    const one = await exportDocument(session, documents[1]!, 'json');
    expect(JSON.parse(await one!.blob.text())).toMatchObject(space.documents[1] as object);
    expect(await exportDocument(session, listed(id(9), 'unknown', '?'), 'json')).toBeUndefined();
  });
});

describe('exported HTML is inert', () => {
  let imageStore: ImageStore;
  beforeEach(async () => {
    imageStore = new ImageStore(await openSession());
  });
  const hostile = `<img src=x onerror="harmed=1"> <script>harmed=2</script>

<svg onload="harmed=3"><a xlink:href="javascript:harmed=4">x</a></svg>

[a](javascript:harmed=5) [b](JaVaScRiPt:harmed=6) [c](data:text/html,<script>harmed=7</script>) [d](vbscript:x) [e](//example.org/x)
![f](javascript:harmed=8) ![g](https://example.org/track.png) ![h](data:image/svg+xml,<svg/onload=harmed=9>) <javascript:harmed=10>
[i](https://example.org/ok "title\\" onmouseover=\\"harmed=11")

| <iframe srcdoc="x"></iframe> | [j](javascript:harmed=12) |
| --- | --- |
| <form action=//example.org><input name=a></form> | <style>*{background:url(//example.org)}</style> |
`;
  test('elements, attributes and URLs come from an allowlist', () => {
    const fragment = fragmentOf(hostile, imageStore);
    const elements = [...fragment.querySelectorAll('*')];
    expect(elements.length).toBeGreaterThan(5);
    for (const element of elements) {
      expect(element.localName).toMatch(/^(p|a|table|thead|tbody|tr|th|td|em|strong|br)$/);
      for (const { name, value } of element.attributes) {
        expect(name).toMatch(/^(href|rel|title|align)$/);
        if (name === 'href') expect(value).toMatch(/^https:\/\/example\.org\//);
      }
    }
    expect(fragment.textContent).toContain('<script>harmed=2</script>');
  });

  test('a page that is too slow to parse is exported as plain text, without blocking', async () => {
    for (const text of [
      'word '.repeat(700_000),
      `${'>'.repeat(50_000)} deep`,
      '|a'.repeat(100).concat('|\n').repeat(1000),
    ]) {
      const fragment = fragmentOf(text, imageStore);
      expect(fragment.textContent.length).toBeGreaterThan(0);
      expect(fragment.querySelectorAll('img, script, a').length).toBe(0);
    }
    const file = await htmlFile('</title><script>harmed=1</script>', 'x', imageStore);
    expect(new DOMParser().parseFromString(file, 'text/html').querySelector('script')).toBeNull();
  });
});
