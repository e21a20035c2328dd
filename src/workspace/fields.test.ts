import { afterEach, beforeEach, expect, test } from 'vitest';
import type { DocumentId } from '../base/ids.ts';
import { eraseAndSync, options, secret } from '../space/erasure/spaces.testing.ts';
import { filesOfTrash } from '../space/erasure/files-of-trash.ts';
import { soon } from '../space/spaces.testing.ts';
import { TestNetwork } from '../space/testing.ts';
import { openWorkspace, type BoardHandle } from './index.ts';
import { fieldsTree } from './model/board-fields.ts';
import { fieldTypes } from './model/cells.ts';
import { restoreNode } from './model/edits.ts';

let network: TestNetwork;
beforeEach(() => void (network = new TestNetwork()));
afterEach(() => network.close());

const valuesOf = (board: BoardHandle) => {
  const { fields, columns } = board.toJSON();
  return columns.flatMap(({ cards }) => cards.map(({ values }) => fields.map(({ id }) => values[id])));
};

async function sightings() {
  const space = await network.open('Ana', options);
  const board = (await openWorkspace(space)).create('board', 'Sightings', { table: true });
  return { space, board };
}

test('a program adds, fills, renames, orders and deletes fields', async () => {
  const { board } = await sightings();
  const count = board.addField('Count', { type: 'number' });
  board.addField('When', { type: 'date', time: true, prefill: true });
  board.addField('Site', { type: 'choice', choices: ['Sluice'] });
  board.addField('Ringed', { type: 'checkbox' });
  board.addField('Observer', { type: 'person' });
  board.addCard('Rows', {
    title: 'Curlew',
    values: { [count]: -5, When: '2027-01-08T15:27', Site: '=Sluice', Ringed: true, Observer: 'Tom' },
  });
  board.updateField('title', { name: 'Species' });
  expect(board.toCSV()).toBe(
    `Species,Count,When,Site,Ringed,Observer\r\nCurlew,-5,2027-01-08 15:27,"'=Sluice",yes,Tom\r\n`,
  );
  const { columns } = board.toJSON();
  board.updateField('Count', { name: 'Birds' });
  board.moveField('Birds', 2);
  expect(board.toJSON().fields.map(({ name }) => name)).toEqual([
    'When',
    'Site',
    'Birds',
    'Ringed',
    'Observer',
  ]);
  expect(board.toJSON().columns).toBe(columns);
  board.deleteField('When');
  board.updateCard('Curlew', { values: { Site: null, Ringed: false } });
  expect(valuesOf(board)).toEqual([[undefined, -5, undefined, 'Tom']]);
});

test('any changes of type keep every value, and one that does not fit reads as text', async () => {
  const { board } = await sightings();
  const photo = { name: 'ring.jpg', address: `peerloom:${'ab'.repeat(16)}` };
  const samples = {
    text: '01067',
    number: 1.234,
    choice: 'no',
    checkbox: true,
    date: '2027-01-08',
    person: 'Tom',
    file: photo,
  };
  const values = Object.fromEntries(fieldTypes.map(type => [board.addField(type, { type }), samples[type]]));
  board.addCard('Rows', { title: 'Curlew', values });
  for (const type of fieldTypes) {
    for (const id of Object.keys(values)) board.updateField(id, { type });
    if (type === 'number')
      expect(valuesOf(board)).toEqual([['01067', 1.234, 'no', 'yes', '2027-01-08', 'Tom', photo]]);
    board.updateCard('Curlew', board.toJSON().columns[0]!.cards[0]!);
  }
  for (const type of fieldTypes) board.updateField(type, { type });
  expect(valuesOf(board)).toEqual([Object.values(samples)]);
});

test('bad values and changes of built-in fields are refused by name, and change nothing', async () => {
  const { board } = await sightings();
  board.addField('Count', { type: 'number' });
  board.addField('When', { type: 'date' });
  const before = board.toJSON();
  const add = (values: object) => () => board.addCard('Rows', { title: 'Curlew', values: { ...values } });
  expect(add({ Count: '7' })).toThrow('the value of "Count" must be a finite number, or null; got "7"');
  expect(add({ When: '2027-02-30' })).toThrow('must be a date such as');
  expect(add({ Colour: 'red' })).toThrow('no field has the id or title "Colour"');
  expect(() => board.addField('Sum', { type: 'formula' as 'text' })).toThrow('type must be one of');
  expect(() => board.deleteField('Due')).toThrow('"Due" is built in');
  expect(() => board.updateField('done', { type: 'text' })).toThrow('its type stays checkbox');
  expect(board.toJSON()).toBe(before);
});

test('[ERASE22] the files in deleted fields and in deleted rows are those of the trash', async () => {
  const { board, space } = await sightings();
  const files = await Promise.all(['a', 'b', 'c'].map(name => space.files.add(new Blob([name]), { name })));
  const [a, b, c] = files.map(({ name, address }) => ({ name, address }));
  for (const name of ['Kept', 'Gone']) board.addField(name, { type: 'file' });
  board.addCard('Rows', { title: 'Curlew', values: { Kept: a!, Gone: b! } });
  board.deleteCard(board.addCard('Rows', { title: 'Dunlin', values: { Kept: c! } }));
  board.deleteField('Gone');
  const { replica, spaceId } = space.runtime;
  expect(filesOfTrash(replica.erasurePort.documents, spaceId).sort()).toEqual(
    files
      .slice(1)
      .map(({ id }) => id)
      .sort(),
  );
});

test(
  '[ERASE2] [ERASE25] erasing takes a deleted field’s values, unless an absent member has restored it',
  { ...soon, tags: 'rest' },
  async () => {
    const { board, space } = await sightings();
    const bos = await network.open('Bo', options);
    for (const name of ['Restored', secret, 'Kept']) board.addField(name);
    board.addCard('Rows', {
      title: 'Curlew',
      values: { Restored: 'left leg', [secret]: secret, Kept: secret },
    });
    board.updateCard('Curlew', { values: { Kept: 'Sluice' } });
    for (const name of ['Restored', secret]) board.deleteField(name);
    await network.sync(space, bos);
    network.partition(['Bo']);
    bos.runtime.documents.valuesOf(board.id as DocumentId).transact(document => {
      const tree = document.tree(fieldsTree);
      restoreNode(tree, tree.children('trash')[0]!, false);
    });
    await bos.token();
    await eraseAndSync(network, space, bos);
    expect(valuesOf(board)).toEqual([['left leg', 'Sluice']]);
  },
);
