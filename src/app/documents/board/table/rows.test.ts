import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DocumentId } from '../../../../base/ids.ts';
import { addCard, beginTable, boardTree, moveCard, setCardValue } from '../../../../workspace/model/board.ts';
import { addField, newFieldId } from '../../../../workspace/model/board-fields.ts';
import { Directory } from '../../../../workspace/model/people.ts';
import { twoDevices } from '../../../testing/two-devices.ts';
import { editingOf, type Editing } from '../../editing.ts';
import { items } from '../items.ts';
import type { TableField } from '../table-field.ts';
import { ExactSum } from './exact-sum.ts';
import { cellsOfText } from './ranges.ts';
import { Rows, type Query } from './rows.ts';
import { ShownFields } from './shown-fields.ts';

const { ana } = twoDevices();

function table(columns: readonly string[], titles: readonly string[] = []) {
  const editing = editingOf(
    ana,
    crypto.randomUUID().replaceAll('-', '') as DocumentId,
    items,
  ) as unknown as Editing;
  const { document } = editing.values;
  const tree = document.tree(boardTree);
  editing.values.transact(() => {
    beginTable(document, columns);
    addField(document, { id: newFieldId(), name: 'Count', type: 'number' });
    for (const title of titles) addCard(document, tree.children()[0]!, title);
  });
  const fields = new ShownFields(editing).read(new Directory());
  return { editing, document, tree, fields, count: fields.at(-1)! };
}

test('rows that follow edits are those that a fresh reading gives, in every order and filter', async () => {
  const step = fc.record({
    action: fc.constantFrom(
      'add',
      'add',
      'set',
      'set',
      'move',
      'delete',
      'archive',
      'undo',
      'column',
      'read',
      'view',
    ),
    at: fc.nat(),
    value: fc.constantFrom(0.1, 0.2, -3, 7, 7, 'many', null),
  });
  await fc.assert(
    fc.property(
      fc.array(step, { minLength: 20, maxLength: 60 }),
      fc.nat(2),
      fc.boolean(),
      fc.boolean(),
      (steps, firstOrder, startsFiltered, isNewestFirst) => {
        const { editing, document, tree, fields, count } = table(['One', 'Two']);
        const queryOf = (order: number, isFiltered: boolean): Query => ({
          fields,
          isNewestFirst,
          view: {
            sort: order === 0 ? undefined : { field: count.id, isDescending: order === 2 },
            filters: isFiltered ? [{ field: count.id, type: 'number', test: 'between', from: 0 }] : [],
          },
        });
        let query = queryOf(firstOrder, startsFiltered);
        const rows = new Rows();
        const stateOf = (some: Rows) => {
          some.update(document, query);
          return [some.shown.map(({ key }) => key), some.total, some.sumOf(count)];
        };
        for (const { action, at, value } of steps) {
          const cards = [...tree.walk()].filter(({ depth }) => depth > 0);
          const [card, column] = [cards[at % cards.length]?.id, tree.children()[at % tree.countIn('root')]];
          if (action === 'read') expect(stateOf(rows)).toEqual(stateOf(new Rows()));
          else if (action === 'view') query = queryOf(at % 3, at % 2 === 0);
          else if (action === 'undo') editing.revert('undo');
          else if (column === undefined) continue;
          else if (action === 'add') editing.add(() => addCard(document, column, 'Row'));
          else if (action === 'column') editing.remove(at % 3 === 0 ? [column] : []);
          else if (card === undefined) continue;
          else if (action === 'set') editing.apply(setCardValue(card, count.stored!.key, value));
          else if (action === 'move') editing.apply(moveCard(card, column, at % 4));
          else if (action === 'archive') editing.apply(setCardValue(card, 'archived', at % 2 === 0));
          else editing.remove([card]);
        }
        expect(stateOf(rows)).toEqual(stateOf(new Rows()));
      },
    ),
    { numRuns: 40 },
  );
});

test('an edit reads as many cells among 2,000 rows as among 100', () => {
  const readsOfEdit = (size: number): number => {
    const { editing, document, fields, count } = table(['Rows'], Array.from({ length: size }, String));
    let reads = 0;
    const counted = fields.map((field): TableField => ({
      ...field,
      read: card => (reads++, field.read(card)),
    }));
    const query = {
      fields: counted,
      isNewestFirst: false,
      view: { sort: { field: count.id, isDescending: true }, filters: [] },
    };
    const rows = new Rows();
    rows.update(document, query);
    const edited = rows.shown[50]!;
    editing.apply(setCardValue(edited.id, count.stored!.key, 3));
    reads = 0;
    rows.update(document, query);
    expect(rows.indexOf(edited.key)).toBe(0);
    return reads;
  };
  expect(readsOfEdit(2000)).toBe(readsOfEdit(100));
});

test('texts sort by the numbers in them, and empty cells come last', () => {
  const { document, fields } = table(['Rows'], ['Plot 10', '', 'plot 9', 'Öde', 'Zaun']);
  const rows = new Rows();
  rows.update(document, {
    fields,
    isNewestFirst: false,
    view: { sort: { field: 'title', isDescending: false }, filters: [] },
  });
  expect(rows.shown.map(({ id }) => fields[0]!.read(id))).toEqual([
    'Öde',
    'plot 9',
    'Plot 10',
    'Zaun',
    undefined,
  ]);
});

test.for([
  [[0.1, 0.2], '0.3'],
  [[999_999_999_999_999, 0.001], '999999999999999.001'],
  [[1e21, 1e-7, -1e21], '0.0000001'],
  [[0.5, -2], '-1.5'],
  [[], '0'],
] as const)('the sum of %j is exactly %s', ([numbers, wanted]) => {
  const sum = new ExactSum();
  for (const number of numbers) sum.add(number);
  expect(sum.toString()).toBe(wanted);
});

test.for([
  [
    'a\tb\r\n\t\r\nc\t"d\ne"\r\n',
    [
      ['a', 'b'],
      ['', ''],
      ['c', 'd\ne'],
    ],
  ],
  ['"Gull" needs paint\tx\ny', [['"Gull" needs paint', 'x'], ['y']]],
  ["'=1+1", [['=1+1']]],
  ['', [['']]],
] as const)('%j is pasted cell by cell', ([text, cells]) => {
  expect(cellsOfText(text)).toEqual(cells);
});
