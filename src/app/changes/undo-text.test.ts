/** Undoing Bo's edits of a page on which repairs and tables have been at work. */
import { expect, test } from 'vitest';
import type { Replica } from '../../replica/replica.ts';
import { LogReader } from '../../space/reading/log-reader.ts';
import { exportedMarkdown } from '../../space/pages/shown-markdown.ts';
import { Origins } from '../../workspace/changes/origins.ts';
import { LogReplay } from '../../workspace/changes/replay-log.ts';
import type { SpaceLayout } from '../../workspace/changes/space-layout.ts';
import { EditorState } from '@codemirror/state';
import { language } from '../editor/markdown.ts';
import { writeStructure } from '../editor/table-binding.ts';
import { cellIn, tableIn } from '../editor/table-cells.ts';
import * as tables from '../editor/table-edits.ts';
import type { PageSession } from '../session/document-session.ts';
import { twoDevices } from '../testing/two-devices.ts';
import { undoText } from './undo-text.ts';

type Action = (page: PageSession) => void;

const replace =
  (old: string, typed: string): Action =>
  page =>
    page.replace(page.text().indexOf(old), page.text().indexOf(old) + old.length, typed);
const append =
  (typed: string): Action =>
  page =>
    page.replace(page.text().length, page.text().length, typed);
const inTable =
  (edit: tables.TableEdit): Action =>
  page => {
    const state = EditorState.create({ doc: page.text(), extensions: language });
    const cell = cellIn(
      state.doc,
      tableIn(state.doc, { from: 0, to: state.doc.length }),
      page.text().indexOf('1'),
    );
    expect(writeStructure(page, state.update(edit(state, cell)!))).toBe(true);
  };

/** The page after the undo, which a second one must not change. */
async function undone(
  text: string,
  byBo: Action,
  byAna: Action,
  when: 'meanwhile' | 'afterwards',
): Promise<string> {
  const { ana, bo, meet } = twoDevices();
  const id = ana.firstPage;
  append(text)(ana.pageOf(id));
  meet();
  byBo(bo.pageOf(id));
  if (when === 'afterwards') meet();
  byAna(ana.pageOf(id));
  meet();
  const undo = async (): Promise<string> => {
    const layout = { subjectOf: one => (one === id ? id : undefined) } as SpaceLayout;
    const request = { type: 'undo', devices: [bo.deviceId], sinceMs: 0, keepsComments: false } as const;
    const replay = new LogReplay(
      new LogReader(ana.replica as Replica),
      layout,
      new Origins(ana.replica, request, []),
    );
    await replay.run();
    const step = replay.texts.get(id)?.finish().undoing;
    if (step !== undefined) {
      const followUp = undoText(ana, [bo.deviceId], id, step.edit);
      ana.pageOf(id).transact(step.separate);
      followUp();
    }
    meet();
    return exportedMarkdown(bo, id);
  };
  const once = await undo();
  expect(await undo()).toBe(once);
  return once;
}

// If theirs had lost, it is not in the text, and stays in Review.
test('[WHO5] undoing a person’s value brings back the concurrent value that had lost to it', async () => {
  for (const [bos, anas] of [
    ['150', '180'],
    ['220', '125'],
    ['125', '220'],
  ] as const)
    expect(await undone('Pay 120 now', replace('120', bos), replace('120', anas), 'meanwhile')).toBeOneOf([
      `Pay ${anas} now`,
      `Pay ${anas} / ${bos} now`,
    ]);
});

test('[WHO5] what others wrote on a defaced page keeps its own line', { tags: 'rest' }, async () => {
  expect(await undone('Essay', append('\nJunk\n'), append('Mine'), 'afterwards')).toBe('Essay\nMine');
  expect(
    await undone('# Essay\nText', replace('# Essay\nText', 'Junk'), append('\nMine'), 'afterwards'),
  ).toBe('\nMine\n# Essay\nText');
});

test('[WHO7] a passage that someone has put back already is not doubled', { tags: 'rest' }, async () => {
  expect(await undone('A good day', replace('good', 'vile'), replace('vile', 'good'), 'afterwards')).toBe(
    'A good day',
  );
});

test.for(
  Object.entries({
    deleteRow: tables.deleteRow,
    deleteColumn: tables.deleteColumn,
    moveRow: tables.moveRow(1),
    addColumn: tables.addColumn(1),
  }),
)('[WHO5] a table is as before %s', { tags: 'rest' }, async ([, edit]) => {
  const table = '| A | B |\n| --- | --- |\n| 1 | 2 |\n| 3 | 4 |';
  expect(await undone(table, inTable(edit), replace('4', '5'), 'afterwards')).toBe(table.replace('4', '5'));
});
