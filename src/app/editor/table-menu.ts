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

type Edits = (isMirrored: boolean) => Readonly<Record<string, TableEdit>>;

const rowEdits: Edits = () => ({
  'Add row above': addRow(0),
  'Add row below': addRow(1),
  'Move row up': moveRow(-1),
  'Move row down': moveRow(1),
  'Delete row': deleteRow,
});
const columnEdits: Edits = isMirrored => ({
  'Add column left': addColumn(isMirrored ? 1 : 0),
  'Add column right': addColumn(isMirrored ? 0 : 1),
  'Move column left': moveColumn(isMirrored ? 1 : -1),
  'Move column right': moveColumn(isMirrored ? -1 : 1),
  'Delete column': deleteColumn,
});

const menuOf = (name: string, edits: Edits) => ({
  name,
  choices(state: EditorState, typed: string): Choice[] {
    const cell = caretCell(state);
    if (cell === undefined || typed !== '') return [];
    const isMirrored = runsRightToLeft(state.sliceDoc(cell.table.from, cell.table.to));
    return Object.entries({ ...edits(isMirrored), 'Delete table': deleteTable })
      .filter(([, edit]) => edit(state, cell) !== undefined)
      .map(([label, edit]) => ({ label, run: view => editTable(view, edit) }));
  },
});

export const rowMenu = menuOf('Row', rowEdits);
export const columnMenu = menuOf('Column', columnEdits);
const wholeMenu = menuOf('Table', isMirrored => ({ ...rowEdits(isMirrored), ...columnEdits(isMirrored) }));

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
