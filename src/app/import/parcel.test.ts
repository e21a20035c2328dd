import { strToU8, zipSync, type Zippable } from 'fflate';
import { describe, expect, test } from 'vitest';
import { markdownOfFile } from '../clipboard/formatted.ts';
import { brought, greyDot, notionExport, obsidianVault, redDotData } from './exports-of-others.testing.ts';
import type { Brought, IncomingDocument } from '../documents/incoming.ts';
import { labels } from './label-strings.ts';
import { Parcel, type ParcelOptions } from './parcel.ts';
import { pageLengthMax } from '../../base/limits.ts';

async function opened(files: readonly Brought[], options: Partial<ParcelOptions> = {}) {
  let drawn = 0;
  const parcel = new Parcel({
    ask: () => Promise.resolve(undefined),
    readHtml: markdownOfFile,
    labels,
    progress: () => undefined,
    random: () => new Uint8Array(16).fill(++drawn),
    ...options,
  });
  await parcel.open(files);
  const documents = [...parcel.documents()];
  const left = Object.fromEntries(parcel.leftOut.map(({ path, reason }) => [path, reason]));
  return { parcel, documents, left };
}
const idOf = (documents: readonly IncomingDocument[], path: string) =>
  documents.find(one => one.path.includes(path))?.documentId ?? 'none';
function textOf(documents: readonly IncomingDocument[], path: string): string {
  const content = documents.find(one => one.path.includes(path))?.content;
  if (content?.kind !== 'page') return `no page: ${content?.kind ?? 'nothing'}`;
  return content.pieces.map(one => (typeof one === 'string' ? one : `{${one.label}|${one.source}}`)).join('');
}
const zip = (files: Zippable) => zipSync(files);

test('a vault of Obsidian: names become links, pictures are found, settings stay out', async () => {
  const { documents, left } = await opened(obsidianVault);
  const link = (path: string) => `peerloom:${idOf(documents, path)}`;
  expect(documents.map(({ path }) => path)).toEqual(
    ['Home', 'Lake', 'Trips/Summer', 'Trips/Лето'].map(name => `Vault/${name}.md`),
  );
  expect(textOf(documents, 'Home')).toContain(
    `See [Lake](${link('Lake')}), [the summer](${link('Summer')}) and [Lake > Shore](${link('Lake')}#shore).`,
  );
  expect(textOf(documents, 'Home')).toContain(
    '{Pasted image 20260304|Vault/files/Pasted image 20260304.png}',
  );
  expect(textOf(documents, 'Summer')).toContain('{carte|Vault/files/Map of the lake.png}');
  expect(documents[0]?.flaws).toEqual([{ type: 'lost-links', count: 1 }]);
  expect(left).toEqual({ 'Vault/.obsidian/app.json': 'hidden', 'Vault/files/Unused.png': 'unused-picture' });
});

test('an export of Notion: a zip in a zip, ids in names, and each table once', async () => {
  const { documents, left, parcel } = await opened([brought('Export.zip', notionExport())]);
  expect(documents.map(({ title }) => title)).toEqual(['', '', 'Tasks']);
  expect(textOf(documents, 'Trip 1a')).toContain(`[Packing list](peerloom:${idOf(documents, 'Packing')})`);
  expect(textOf(documents, 'Trip 1a')).toContain(`[Tasks](peerloom:${idOf(documents, 'Tasks')})`);
  expect(textOf(documents, 'Packing')).toContain(`[Trip](peerloom:${idOf(documents, 'Trip 1a')})`);
  expect(textOf(documents, 'Trip 1a')).toContain('{map.png|Trip/map.png}');
  expect((await parcel.picture('Trip/map.png'))?.size).toBe(greyDot.length);
  expect(Object.values(left)).toEqual(['twin-table']);
});

test('pictures in the text itself are pictures', async () => {
  const address = `data:image/png;base64,${redDotData}`;
  const { documents, parcel } = await opened([brought('a.md', `# A\n\n![dot](${address})\n`)]);
  expect(textOf(documents, 'a.md')).toBe(`# A\n\n{dot|${address}}\n`);
  const picture = await parcel.picture(address);
  expect([picture?.type, picture?.size]).toEqual(['image/png', atob(redDotData).length]);
});

test('what Peerloom exported as JSON comes back, with its votes and bookings', async () => {
  const id = 'ab'.repeat(16);
  const space = {
    peerloom: 'space',
    version: 1,
    name: 'Harbour',
    documents: [
      {
        kind: 'page',
        title: 'Plan',
        text: `# Plan\n\n![x](peerloom:${id}) [Boat](peerloom:${'cd'.repeat(16)})`,
      },
      {
        kind: 'board',
        title: 'Boat',
        columns: [
          { title: 'To do', cards: [{ title: 'Paint', note: 'Red', tags: ['sea'], people: ['Ana'] }] },
        ],
      },
      {
        kind: 'poll',
        title: 'When?',
        by: 'votes',
        several: true,
        answers: [{ title: 'Fri', votes: ['Ana', 'Bo'] }],
      },
      {
        kind: 'bookings',
        title: 'Van',
        bookings: [{ title: 'Seat', kind: 'seats', places: 3, confirmed: [{ place: 2, name: 'Bo' }] }],
      },
      { kind: 'future', title: 'Later' },
    ],
    pictures: { [id]: `data:image/png;base64,${redDotData}` },
  };
  const { documents, left } = await opened([brought('Harbour.json', JSON.stringify(space))]);
  expect(documents.map(({ content, title }) => `${content.kind} ${title}`)).toEqual([
    'page Plan',
    'board Boat',
    'poll When?',
    'bookings Van',
  ]);
  const [plan, boat, poll, sheet] = documents;
  expect(textOf([plan!], '')).toBe(
    `# Plan\n\n{x|data:image/png;base64,${redDotData}} [Boat](peerloom:${boat!.documentId})`,
  );
  expect(poll?.content).toMatchObject({ voters: [{ name: 'Ana' }, { name: 'Bo' }] });
  expect(sheet?.content).toMatchObject({ slots: [{ requests: [{ name: 'Bo', place: 2 }] }] });
  expect(left).toEqual({ 'Harbour.json': 'newer-version' });
});

test('more votes than a poll has guests come back as text', async () => {
  const votes = Array.from({ length: 251 }, (_, n) => `N${String(n)}`);
  const poll = {
    peerloom: 'document',
    version: 1,
    kind: 'poll',
    title: 'When?',
    answers: [{ title: 'Fri', votes }],
  };
  const { documents } = await opened([brought('When.json', JSON.stringify(poll))]);
  expect(documents[0]?.flaws).toEqual([{ type: 'as-text', what: 'votes' }]);
  expect(textOf([documents[1]!], '')).toBe(`# When?: votes\n\n- Fri: ${votes.join(', ')}\n`);
});

describe('hostile files', () => {
  test('each is named with its reason, and the others come in', { tags: 'rest' }, async () => {
    const broken = zip({ 'a.md': strToU8('words '.repeat(100)) });
    broken.fill(0xff, 36, 42);
    const nested = [1, 2, 3, 4].reduce(inner => zip({ 'in.zip': inner }), zip({ 'deep.md': strToU8('x') }));
    const { documents, left } = await opened([
      brought('good.md', 'Good'),
      brought('picture.md', greyDot),
      brought('cut.zip', zip({ 'a.md': strToU8('a') }).slice(0, 60)),
      brought('damaged.zip', broken),
      brought('nested.zip', nested),
      brought('no.zip', strToU8('no zip at all')),
      brought('long.txt', 'x'.repeat(pageLengthMax + 1)),
      brought('page.html', '<p>'),
      brought('letter.docx', 'x'),
      brought('sums.xlsx', 'x'),
      brought('other.json', '{"a":1}'),
      brought('broken.json', '{'),
      brought('newer.json', '{"peerloom":"space","version":2}'),
      brought('film.mp4', 'x'),
      { path: 'gone.md', file: undefined },
    ]);
    expect(documents.map(({ path }) => path)).toEqual(['good.md']);
    expect(left).toEqual({
      'picture.md': 'unused-picture',
      'cut.zip': 'broken-archive',
      'a.md': 'damaged',
      'in.zip': 'nested-archive',
      'no.zip': 'broken-archive',
      'long.txt': 'too-long',
      'page.html': 'web-page',
      'letter.docx': 'damaged',
      'sums.xlsx': 'damaged',
      'other.json': 'foreign-data',
      'broken.json': 'damaged',
      'newer.json': 'newer-version',
      'film.mp4': 'other-program',
      'gone.md': 'unreadable',
    });
  });

  test('an archive that would fill the memory is not unpacked', async () => {
    const bomb = zip({ 'a.md': new Uint8Array(1024) });
    // It says that its file has almost four gigabytes.
    const entry = bomb.findLastIndex(
      (_, at) => bomb[at] === 0x50 && bomb[at + 2] === 1 && bomb[at + 3] === 2,
    );
    new DataView(bomb.buffer).setUint32(entry + 24, 0xfffffff0, true);
    expect((await opened([brought('bomb.zip', bomb)])).left).toEqual({ 'bomb.zip': 'huge-archive' });
  });

  test('a name that leads out of its folder, or is one of JavaScript’s, is only a name', async () => {
    const { documents } = await opened([
      brought('a.zip', zip({ '../../../etc/Plan.md': strToU8('One'), 'constructor.md': strToU8('Two') })),
    ]);
    expect(documents.map(({ path }) => path)).toEqual(['constructor.md', 'etc/Plan.md']);
  });
});

test('pictures without any text are a page', async () => {
  const { documents, left } = await opened([
    brought('Lake/10.png', greyDot),
    brought('Lake/9.png', greyDot),
    brought('Lake/.DS_Store', 'x'),
  ]);
  expect(documents.map(({ title }) => title)).toEqual(['Lake']);
  expect(textOf(documents, 'Lake')).toBe('{9|Lake/9.png}\n\n{10|Lake/10.png}\n\n');
  expect(left).toEqual({ 'Lake/.DS_Store': 'hidden' });
});

test('two files of the same name are two documents', async () => {
  const { documents } = await opened([
    brought('a.zip', zip({ 'Plan.md': strToU8('One') })),
    brought('b.zip', zip({ 'Plan.md': strToU8('Two') })),
  ]);
  expect(documents.map(({ path }) => path)).toEqual(['b/Plan.md', 'Plan.md']);
});

test('the encoding that the user picks for one file applies to the others in that import', async () => {
  const asked: string[] = [];
  const bytes = Uint8Array.from([0xcf, 0xf0, 0xe8, 0xe2, 0xe5, 0xf2, 0x2c, 0x20, 0xcc, 0xe8, 0xf0]);
  const { documents } = await opened([brought('a.txt', bytes), brought('b.txt', bytes)], {
    ask: path => {
      asked.push(path);
      return Promise.resolve('windows-1251');
    },
  });
  expect(asked).toEqual(['a.txt']);
  expect(textOf(documents, 'b.txt')).toBe('Привет, Мир');
});

test('a page finds its picture when both are chosen as single files, without their folders', async () => {
  const { documents, left } = await opened([
    brought('Trip.md', '# Trip\n\n![map](images/Map.png)\n'),
    brought('Map.png', greyDot),
  ]);
  expect(textOf(documents, 'Trip.md')).toContain('{map|Map.png}');
  expect(left).toEqual({});
});
