/** What a program sees of a table whose rows the app has moved. */
import { expect, onTestFinished, test } from 'vitest';
import { opKey } from '../crdt/context.ts';
import { options } from '../space/erasure/spaces.testing.ts';
import type { SpaceText } from '../space/space-text.ts';
import { LabelWriter, headRow } from '../space/tables/labels.ts';
import { TestNetwork } from '../space/testing.ts';
import { openWorkspace } from './index.ts';

const stored = '| A |\n| - |\n| one |\n| two |';
const drawn = '| A |\n| - |\n| two |\n| one |';

function moveFirstRow({ session }: SpaceText): void {
  session.transact(transaction => {
    const writer = new LabelWriter(transaction);
    for (const [row, words] of Object.entries({ [headRow]: '| A', one: '| one', two: '| two' }))
      writer.cell(transaction.idAt(stored.indexOf(words)), { table: 't', row, column: 'a' });
    writer.move({ table: 't', axis: 'row', item: 'one', side: 'after', target: 'two' });
  });
}

function addVersion({ session, edits }: SpaceText, kept: string, other: string): void {
  const ends = [0, kept.length - 1].map(n =>
    opKey(session.crdt().relativePosition(session.text().indexOf(kept) + n, 1).id!),
  );
  edits.documents.valuesOf(edits.catalogueId).transact(
    catalogue =>
      void catalogue.map('review').set(session.documentId, [
        'versions',
        session.documentId,
        ...ends,
        '',
        [
          [null, kept],
          [null, other],
        ],
      ]),
  );
}

test('an export has the drawn order, and it or the stored text can be edited and written back', async () => {
  const network = new TestNetwork();
  onTestFinished(() => network.close());
  const page = (await openWorkspace(await network.open('Ana', options))).create('page', 'Costs');
  page.text.set(stored);
  moveFirstRow(page.text);
  expect([page.text.toString(), page.toMarkdown()]).toEqual([stored, drawn]);
  page.text.set(`${stored}\n| three |`);
  expect(page.toMarkdown()).toBe(`${drawn}\n| three |`);
  page.text.set(`${page.toMarkdown()}\n| four |`);
  expect(page.toMarkdown()).toBe(`${drawn}\n| three |\n| four |`);
});

test.each([
  ['Bus 350 return', '350', '380'],
  ['| A |\n| - |\n| **350** |', '350', ''],
  ['[Bus](www.a.org)', 'www.a.org', 'www.b.org'],
])('writing an export of %j back leaves its conflicting value as it is', async (start, kept, other) => {
  const network = new TestNetwork();
  onTestFinished(() => network.close());
  const page = (await openWorkspace(await network.open('Ana', options))).create('page', 'Trip');
  page.text.set(start);
  addVersion(page.text, kept, other);
  const exported = page.toMarkdown();
  expect(exported).toContain(`${kept} / ${other}`);
  for (const night of '12') page.text.set(`${night}\n\n${page.toMarkdown()}\n\n${night}`);
  expect([page.text.toString(), page.toMarkdown()]).toEqual(
    [start, exported].map(text => `2\n\n1\n\n${text}\n\n1\n\n2`),
  );
});

test.each([
  ['a line below', /$/, '\n\nChecked', true],
  ['a line above', /^/, 'Checked\n\n', true],
  ['a last row', /$/, '\n| three |', true],
  ['another heading', /A/, 'Amount', true],
  ['a first row', /(?=\| two)/, '| zero |\n', false],
] as const)(
  'an export that is written back with %s keeps the versions in a moved row',
  async (_, place, added, competes) => {
    const network = new TestNetwork();
    onTestFinished(() => network.close());
    const page = (await openWorkspace(await network.open('Ana', options))).create('page', 'Costs');
    page.text.set(stored);
    moveFirstRow(page.text);
    addVersion(page.text, 'one', 'six');
    const wanted = drawn.replace('one', 'one / six').replace(place, added);
    page.text.set(page.toMarkdown().replace(place, added));
    expect(page.toMarkdown()).toBe(wanted);
    expect(page.text.toString().includes('six')).toBe(!competes);
  },
);
