/** What a program sees of a table whose rows the app has moved. */
import { expect, onTestFinished, test } from 'vitest';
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
