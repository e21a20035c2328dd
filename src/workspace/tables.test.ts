/** What a program sees of a table whose rows the app has moved. */
import { expect, onTestFinished, test } from 'vitest';
import { opKey } from '../crdt/context.ts';
import { options } from '../space/erasure/spaces.testing.ts';
import { LabelWriter, headRow } from '../space/tables/labels.ts';
import { TestNetwork } from '../space/testing.ts';
import { openWorkspace } from './index.ts';

const stored = '| A |\n| - |\n| one |\n| two |';
const drawn = '| A |\n| - |\n| two |\n| one |';

test('an export has the drawn order, and it or the stored text can be edited and written back', async () => {
  const network = new TestNetwork();
  onTestFinished(() => network.close());
  const page = (await openWorkspace(await network.open('Ana', options))).create('page', 'Costs');
  page.text.set(stored);
  page.text.session.transact(transaction => {
    const writer = new LabelWriter(transaction);
    for (const [row, words] of Object.entries({ [headRow]: '| A', one: '| one', two: '| two' }))
      writer.cell(transaction.idAt(stored.indexOf(words)), { table: 't', row, column: 'a' });
    writer.move({ table: 't', axis: 'row', item: 'one', side: 'after', target: 'two' });
  });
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
])('writing an export of %j back leaves its competing value as it is', async (start, kept, other) => {
  const network = new TestNetwork();
  onTestFinished(() => network.close());
  const page = (await openWorkspace(await network.open('Ana', options))).create('page', 'Trip');
  const { session, edits } = page.text;
  page.text.set(start);
  const ends = [0, kept.length - 1].map(n =>
    opKey(session.crdt().relativePosition(start.indexOf(kept) + n, 1).id!),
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
  const exported = page.toMarkdown();
  expect(exported).toContain(`${kept} / ${other}`);
  for (const night of '12') page.text.set(`${night}\n\n${page.toMarkdown()}\n\n${night}`);
  expect([page.text.toString(), page.toMarkdown()]).toEqual(
    [start, exported].map(text => `2\n\n1\n\n${text}\n\n1\n\n2`),
  );
});
