/** Review and History for tables, on two real replicas. */
import { EditorState } from '@codemirror/state';
import { expect, test, vi } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { ordered, tableOrders } from '../../space/tables/order.ts';
import { asMarkdown } from '../documents/page/content.ts';
import { writeStructure } from '../editor/table-binding.ts';
import { tableIn } from '../editor/table-cells.ts';
import {
  deleteColumn,
  deleteRow,
  deleteTable,
  moveColumn,
  moveRow,
  type TableEdit,
} from '../editor/table-edits.ts';
import { entriesFor } from '../merge/own-entries.ts';
import type { ContentSession } from '../session/space-session.ts';
import { twoDevices } from '../testing/two-devices.ts';
import { restoreDisplaced } from './restore-cells.ts';
import { revertEdit } from '../../workspace/merge/tables/undo.ts';

const id = 'e'.repeat(32) as DocumentId;
const costs = 'Costs\n\n| Item | Cost |\n| --- | --: |\n| Nets | 120 |\n| Rope | 15 |\n\nEnd';

function shared() {
  const devices = twoDevices();
  devices.ana.pageOf(id).insertUntracked(0, costs);
  devices.meet();
  return devices;
}

function run(session: ContentSession, edit: TableEdit, row = 1, column = 1): void {
  const page = session.pageOf(id);
  const doc = page.text();
  const state = EditorState.create({ doc });
  const table = tableIn(
    state.doc,
    { from: doc.indexOf('|'), to: doc.lastIndexOf('|') + 1 },
    tableOrders(page.crdt())[0],
  );
  writeStructure(page, state.update(edit(state, { table, row, column })!));
}

const overtype = (session: ContentSession, insert: string): void =>
  session.pageOf(id).edit([{ from: costs.indexOf('120'), to: costs.indexOf('120') + 3, insert }]);

test.each(Object.entries({ row: deleteRow, column: deleteColumn, table: deleteTable }))(
  '[TABLE5] Review quotes words in a deleted %s, and two people who restore them get it back once',
  async (_name, deletion) => {
    const { ana, bo, meet } = shared();
    run(ana, deletion);
    const deleted = asMarkdown(ana, id);
    overtype(bo, '150 paid');
    meet();
    for (const session of [ana, bo]) {
      expect(asMarkdown(session, id)).toBe(deleted);
      expect(entriesFor(session)).toMatchObject([{ text: '150 paid', author: bo.deviceId }]);
      await restoreDisplaced(session, entriesFor(session)[0]!);
    }
    meet();
    meet();
    expect([asMarkdown(bo, id), entriesFor(ana)]).toEqual([costs.replace('120', '150 paid'), []]);
  },
);

test('[TABLE5] Restore reads further back if the deletion is older than the recent history', async () => {
  const { ana, bo, meet } = shared();
  run(ana, deleteRow);
  overtype(bo, '150');
  meet();
  const { history } = ana.pageOf(id);
  await history.read();
  vi.spyOn(history, 'start', 'get').mockReturnValue(9000);
  const unknown = vi.spyOn(history, 'deletedWith').mockReturnValue([]);
  vi.spyOn(history, 'read').mockImplementation(async extent => {
    if (extent === 'more') unknown.mockRestore();
  });
  await restoreDisplaced(ana, entriesFor(ana)[0]!);
  expect(asMarkdown(ana, id)).toBe(costs.replace('120', '150'));
});

test('one conflicting value is stored, and the export has both, also after a move and the loser’s undo', () => {
  const { ana, bo, meet } = shared();
  overtype(ana, '150');
  overtype(bo, '180');
  meet();
  const stored = ana.pageOf(id).text();
  expect(stored).toMatch(/\| Nets \| 1[58]0 \|/);
  (stored.includes('150') ? bo : ana).pageOf(id).transact(edit => revertEdit(edit, 'undo'));
  run(ana, moveRow(1));
  meet();
  expect(asMarkdown(bo, id)).toMatch(/\| Rope \| 15 \|\n\| Nets \| (150 \/ 180|180 \/ 150) \|/);
});

test('History draws and restores the order that a table had', async () => {
  const { ana, meet } = shared();
  const { history } = ana.pageOf(id);
  run(ana, moveRow(1));
  run(ana, moveColumn(-1));
  meet();
  const moved = asMarkdown(ana, id);
  await history.read();
  const count = history.moments().length;
  run(ana, deleteRow);
  run(ana, moveColumn(-1));
  meet();
  expect(ordered(history.textAt(count), history.tableOrdersAt(count))).toBe(moved);
  for (const [moment, text] of [
    [count, moved],
    [1, costs],
  ] as const) {
    history.restore(moment);
    meet();
    expect(asMarkdown(ana, id)).toBe(text);
  }
});
