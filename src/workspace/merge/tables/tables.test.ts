/**
 * Table commands, keys and undo on bare texts, with any order of delivery. It is much cheaper than real
 * editors, so it reaches races of four and five edits.
 */
import { EditorState } from '@codemirror/state';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { TextOp } from '../../../crdt/text/messages.ts';
import { decodeTextState, encodeTextState } from '../../../crdt/text/state-codec.ts';
import { Text } from '../../../crdt/text/text.ts';
import { TextTransaction } from '../../../crdt/undo/text-transaction.ts';
import { TextUndo } from '../../../crdt/undo/text-undo.ts';
import { changesBetween } from '../../../replica/documents/changes-between.ts';
import { sequentialChanges } from '../../../space/codemirror/text-changes.ts';
import { ordered, tableOrders } from '../../../space/tables/order.ts';
import { tablesIn, textsIn } from '../../../space/tables/syntax.ts';
import { isBlankRow, tableIn, textOfCell } from '../../../app/editor/table-cells.ts';
import * as edits from '../../../app/editor/table-edits.ts';
import { stamp } from '../../../app/testing/plain-page.ts';
import { replica } from '../../../app/testing/plain-status.ts';
import { editMarkdown, editTable } from '../../editing/tables.ts';
import { LabelledTables } from './labelled-tables.ts';
import { tidyText } from './tidy.ts';
import { revertEdit } from './undo.ts';

const commands = {
  rowAbove: edits.addRow(0),
  rowBelow: edits.addRow(1),
  columnLeft: edits.addColumn(0),
  columnRight: edits.addColumn(1),
  up: edits.moveRow(-1),
  down: edits.moveRow(1),
  left: edits.moveColumn(-1),
  right: edits.moveColumn(1),
  deleteRow: edits.deleteRow,
  deleteColumn: edits.deleteColumn,
  deleteTable: edits.deleteTable,
};
const lettersIn = (text: string): string[] => text.match(/\p{L}/gu) ?? [];
const gridOf = (markdown: string) =>
  (tablesIn(markdown)[0] ?? []).toSpliced(1, 1).map(line => textsIn(line.text));

class Device {
  readonly text: Text;
  readonly undo: TextUndo;
  readonly log = new Set<readonly TextOp[]>();
  review = '';

  constructor(number: number) {
    this.text = new Text(replica(number), { next: 0 }, { stamp });
    this.undo = new TextUndo(this.text);
  }
  get shown(): string {
    return ordered(this.text.toString(), tableOrders(this.text));
  }
  transact(edit: (transaction: TextTransaction) => void): void {
    const transaction = new TextTransaction(this.text, this.undo, 0);
    edit(transaction);
    if (transaction.ops.length > 0) this.log.add(transaction.ops);
  }
  tidy(): void {
    this.transact(transaction => {
      for (const { pieces } of tidyText(transaction)) this.review += pieces.map(({ text }) => text).join('');
    });
  }
  receive(batches: Iterable<readonly TextOp[]>, most = Infinity): void {
    for (const ops of [...batches].filter(one => !this.log.has(one)).slice(0, most)) {
      if (!this.text.apply(ops).ok) throw new Error('refused');
      this.log.add(ops);
    }
    this.tidy();
  }
  run(edit: edits.TableEdit, row: number, column: number): void {
    const state = EditorState.create({ doc: this.text.toString() });
    const [lines] = tablesIn(this.text.toString());
    if (lines === undefined) return;
    const table = tableIn(
      state.doc,
      { from: lines[0]!.from, to: lines.at(-1)!.to },
      tableOrders(this.text)[0],
    );
    const done = state.update(
      edit(state, { table, row: row % table.rows, column: column % table.columns }) ?? {},
    );
    const command = done.annotation(edits.structural);
    const changes = sequentialChanges(done.changes, state.doc, done.newDoc);
    this.transact(one =>
      command ? editTable(one, command.from, changes, command.placement) : editMarkdown(one, changes),
    );
  }
  type(insert: string, row: number, column: number): void {
    this.run(
      (state, cell) => (isBlankRow(state.doc, cell) ? edits.claimRow(state, cell) : undefined),
      row,
      column,
    );
    this.run(({ doc }, cell) => ({ changes: { from: textOfCell(doc, cell)!.to, insert } }), row, column);
  }
}

function devicesOn(markdown: string, count: number) {
  const devices = Array.from({ length: count }, (_, n) => new Device(n + 1));
  devices[0]!.log.add(devices[0]!.text.localInsert(0, markdown));
  /** All devices tidy the same state at once, which is the worst case. */
  const settle = (): void => {
    for (let round = 0; round < 12; round++) {
      const all = new Set(devices.flatMap(({ log }) => [...log]));
      for (const device of devices) device.receive(all);
      if (devices.every(({ log }) => log.size === all.size)) return;
    }
    throw new Error('tidying does not come to rest');
  };
  settle();
  return { devices, settle };
}

const table = '| A | B | C |\n| --- | --- | --- |\n| a | b | c |\n| d | e | f |\n|  |  |  |';
const anyStep = fc.tuple(
  fc.nat(2),
  fc.oneof(
    fc.constantFrom(...Object.keys(commands), 'below'),
    fc.constantFrom('type', 'type', 'undo', 'undo', 'redo', 'receive', 'receive'),
  ),
  fc.nat(5),
  fc.nat(5),
);

test(
  '[TABLE1] [TABLE3] [TABLE4] [TABLE5] [TABLE7] every letter stays once in its row and column, or is in Review',
  { tags: 'rest' },
  async () => {
    const starts = fc.constantFrom(table, `T\n\n${table}\n\nE`);
    await fc.assert(
      fc.property(starts, fc.noBias(fc.array(anyStep, { maxLength: 40, size: 'max' })), (start, steps) => {
        const { devices, settle } = devicesOn(start, 3);
        const authors = new Map<string, Device | undefined>(
          lettersIn(start).map(letter => [letter, undefined]),
        );
        const deleted = new Set<string>();
        /** For two letters: whether they share a row, and a column. That must never change. */
        const relations = new Map<string, unknown>();
        const look = (device: Device): void => {
          const { shown } = device;
          const grid = gridOf(shown);
          const reading = new LabelledTables(device.text);
          const faults = [...reading.tables.keys()]
            .filter(one => !reading.isTrusted(one))
            .map(() => 'untrusted');
          if (shown.split('|').length - 1 !== (grid[0] ? (grid.length + 1) * (grid[0].length + 1) : 0))
            faults.push('ragged');
          if (new Set(lettersIn(shown)).size < lettersIn(shown).length) faults.push('doubled');
          const places = grid.flatMap((cells, row) =>
            cells.flatMap((cell, column) => lettersIn(cell).map(letter => ({ letter, row, column }))),
          );
          const relate = (key: string, relation: unknown): void => {
            if ((relations.get(key) ?? relation) !== relation) faults.push(`moved ${key}`);
            relations.set(key, relation);
          };
          for (const letter of lettersIn(shown))
            relate(
              letter,
              places.some(one => one.letter === letter),
            );
          for (const a of places)
            for (const b of places)
              if (a.letter < b.letter)
                relate(a.letter + b.letter, Number(a.row === b.row) + 2 * Number(a.column === b.column));
          if (faults.length > 0) throw new Error(`${faults.join()} in\n${shown}`);
        };
        look(devices[0]!);
        for (const [n, [who, name, row, column]] of steps.entries()) {
          const device = devices[who]!;
          const before = device.shown;
          const letter = String.fromCharCode(0x410 + n);
          device.undo.closeGroup();
          if (name === 'receive') device.receive(devices[row % 3]!.log, column || Infinity);
          else if (name === 'type') device.type(letter, row, column);
          else if (name === 'below')
            device.run(({ doc }) => ({ changes: { from: doc.length, insert: `\n\n${letter}` } }), 0, 0);
          else if (name === 'undo' || name === 'redo') device.transact(one => revertEdit(one, name));
          else device.run(commands[name as keyof typeof commands], row, column);
          const after = device.text.toString();
          if (after.includes(letter)) authors.set(letter, device);
          for (const gone of name === 'receive'
            ? []
            : lettersIn(before).filter(one => !after.includes(one))) {
            if (name === 'undo' && !deleted.has(gone))
              expect(authors.get(gone) === device, `undo took ${gone}`).toBe(true);
            deleted.add(gone);
          }
          device.tidy();
          look(device);
        }
        settle();
        devices.forEach(look);
        expect(new Set(devices.map(({ shown }) => shown)).size).toBe(1);
        const kept = devices.map(({ shown, review }) => shown + review).join();
        expect([...authors.keys()].filter(letter => !deleted.has(letter) && !kept.includes(letter))).toEqual(
          [],
        );
      }),
      { numRuns: 40 },
    );
  },
);

test(
  '[TABLE2] commands do to a moved table what they do to a grid, also after saving it',
  { tags: 'rest' },
  async () => {
    const anyCommand = fc.constantFrom(...(Object.keys(commands).slice(0, -1) as (keyof typeof commands)[]));
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(anyCommand, fc.nat(5), fc.nat(5)), { maxLength: 20, size: 'max' }),
        steps => {
          const [device] = devicesOn(table, 1).devices as [Device];
          for (const [n, [name, y, x]] of steps.entries()) {
            const grid = gridOf(device.shown);
            const width = grid[0]!.length;
            const row = y % grid.length;
            const column = x % width;
            const swap = (items: unknown[], at: number, first: number) =>
              at >= first && items.splice(at, 2, ...items.slice(at, at + 2).toReversed());
            grid[row]![column]! += String(n);
            device.type(String(n), row, column);
            if (name === 'up' || name === 'down') swap(grid, row - Number(name === 'up'), 1);
            if (name === 'rowBelow' || (name === 'rowAbove' && row > 0))
              grid.splice(row + Number(name === 'rowBelow'), 0, Array<string>(width).fill(''));
            if (name === 'deleteRow' && row > 0) grid.splice(row, 1);
            for (const cells of grid) {
              if (name === 'left' || name === 'right') swap(cells, column - Number(name === 'left'), 0);
              if (name.startsWith('column')) cells.splice(column + Number(name === 'columnRight'), 0, '');
              if (name === 'deleteColumn' && width > 1) cells.splice(column, 1);
            }
            device.run(commands[name], row, column);
            expect(gridOf(device.shown)).toEqual(grid);
          }
          const saved = decodeTextState(encodeTextState(device.text), {
            replicaId: replica(9),
            counter: { next: 0 },
          });
          expect(saved.ok && tableOrders(saved.value)).toEqual(tableOrders(device.text));
        },
      ),
      { numRuns: 30 },
    );
  },
);

test('[TABLE8] two people who fill one empty row get a row each', () => {
  const { devices, settle } = devicesOn(table, 2);
  for (const [n, device] of devices.entries())
    for (const [column, value] of [
      ['Ana', 'Cake', '2'],
      ['Bo', 'Salad', '2'],
    ][n]!.entries())
      device.type(value, 3, column);
  settle();
  expect(gridOf(devices[0]!.shown).slice(3).sort()).toEqual([
    ['Ana', 'Cake', '2'],
    ['Bo', 'Salad', '2'],
  ]);
});

test.each([
  ['joins two cells', ' | e', ' e'],
  ['splits the table', '\n| d', '\n\nSo\n\n| d'],
  ['types behind a row', 'f |', 'f | g'],
  ['removes the dashes', '\n| --- | --- | --- |', ''],
])('[TABLE6] no automatic repair runs after someone %s in the Markdown source', (_name, old, insert) => {
  const { devices, settle } = devicesOn(table, 2);
  devices[0]!.run(commands.down, 1, 0);
  devices[0]!.transact(one => editMarkdown(one, changesBetween(table, table.replace(old, insert))));
  settle();
  expect(devices[1]!.text.toString()).toBe(table.replace(old, insert));
});
