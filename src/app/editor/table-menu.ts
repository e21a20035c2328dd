/** The menus of a table's rows and columns. Alt+F10 and a right click open both as one. */
import type { EditorState, Extension } from '@codemirror/state';
import { ViewPlugin, keymap, type Command } from '@codemirror/view';
import { toggleMenu, type Choice } from './caret-menu.ts';
import { cellKeys, editTable } from './preview/cell-editor.ts';
import { caretCell } from './preview/tables.ts';
import { runsRightToLeft } from './right-to-left.ts';
import {
  addColumn,
  addRow,
  deleteColumn,
  deleteRow,
  deleteTable,
  moveColumn,
  moveRow,
  type TableEdit,
} from './table-edits.ts';
import { labels, type ActionId } from './strings.ts';

type Edits = (isMirrored: boolean) => Readonly<Partial<Record<ActionId, TableEdit>>>;

const rowEdits: Edits = () => ({
  addRowAbove: addRow(0),
  addRowBelow: addRow(1),
  moveRowUp: moveRow(-1),
  moveRowDown: moveRow(1),
  deleteRow,
});
const columnEdits: Edits = isMirrored => ({
  addColumnLeft: addColumn(isMirrored ? 1 : 0),
  addColumnRight: addColumn(isMirrored ? 0 : 1),
  moveColumnLeft: moveColumn(isMirrored ? 1 : -1),
  moveColumnRight: moveColumn(isMirrored ? -1 : 1),
  deleteColumn,
});

const menuOf = (name: string, edits: Edits) => ({
  name,
  choices(state: EditorState, typed: string): Choice[] {
    const cell = caretCell(state);
    if (cell === undefined || typed !== '') return [];
    const isMirrored = runsRightToLeft(state.sliceDoc(cell.table.from, cell.table.to));
    return (Object.entries({ ...edits(isMirrored), deleteTable }) as [ActionId, TableEdit][])
      .filter(([, edit]) => edit(state, cell) !== undefined)
      .map(([id, edit]) => ({ id, label: labels[id], run: view => editTable(view, edit) }));
  },
});

export const rowMenu = menuOf(labels.row, rowEdits);
export const columnMenu = menuOf(labels.column, columnEdits);
const wholeMenu = menuOf(labels.table, isMirrored => ({
  ...rowEdits(isMirrored),
  ...columnEdits(isMirrored),
}));

const open: Command = view => {
  toggleMenu(view, wholeMenu);
  return true;
};

const rightClicks = ViewPlugin.define(view => {
  const listener = (event: MouseEvent): void => {
    // Copying, and a long press to paste, need the browser's menu.
    const isWanted = event.button === 2 && !event.shiftKey && view.state.selection.main.empty;
    if (!isWanted || (event.target as Element).closest('[data-open]') === null) return;
    event.preventDefault();
    open(view);
  };
  view.contentDOM.addEventListener('contextmenu', listener);
  return { destroy: () => view.contentDOM.removeEventListener('contextmenu', listener) };
});

export const tableMenu: Extension = [
  rightClicks,
  keymap.of(['Alt-F10', 'Shift-F10', 'ContextMenu'].map(key => ({ key, run: open, scope: cellKeys }))),
];
