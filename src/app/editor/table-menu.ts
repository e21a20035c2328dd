/** The menus of a table's rows and columns. Alt+F10 and a right click open both as one. */
import { StateEffect, StateField, Transaction, type EditorState, type Extension } from '@codemirror/state';
import { EditorView, ViewPlugin, keymap, showPanel, type Command } from '@codemirror/view';
import { load } from '../chunks.ts';
import { toggleMenu, type Choice } from './caret-menu.ts';
import { cellKeys, editTable, focusCaret, revert } from './preview/cell-editor.ts';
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
import { contentStrings } from './content-strings.ts';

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

/** A phone has no key for undo, and a whole table is easily deleted by a slip in the menu. */
function deleteWithUndo(view: EditorView): void {
  editTable(view, deleteTable);
  const notice = Object.assign(document.createElement('div'), {
    className: 'cm-undo-notice',
    role: 'status',
  });
  const button = Object.assign(document.createElement('button'), {
    type: 'button',
    textContent: labels.undo,
  });
  button.addEventListener('click', () => {
    revert(view, 'historyUndo');
    focusCaret(view);
  });
  notice.append(contentStrings.tableDeleted, button);
  view.dispatch({ effects: setNotice.of(notice) });
  setTimeout(() => notice.isConnected && view.dispatch({ effects: setNotice.of(undefined) }), noticeMs);
}

const setNotice = StateEffect.define<HTMLElement | undefined>();
const noticeMs = 20_000;

/** It stays at most until the person's next edit, after which undo would revert that one. */
const undoNotice = StateField.define<HTMLElement | undefined>({
  create: () => undefined,
  update(notice, transaction) {
    const isEdited =
      transaction.isUserEvent('input') ||
      (transaction.docChanged && transaction.annotation(Transaction.remote) !== true);
    for (const effect of transaction.effects) if (effect.is(setNotice)) return effect.value;
    return isEdited ? undefined : notice;
  },
  provide: field => showPanel.from(field, dom => (dom ? () => ({ dom, top: true }) : null)),
});

const wholeTable = (['exportTable', 'convertTable'] as const).map((id): Choice => ({
  id,
  label: labels[id],
  run: view => void load.pageTable().then(actions => actions[id](view)),
}));

const menuOf = (name: string, edits: Edits) => ({
  name,
  choices(state: EditorState, typed: string): Choice[] {
    const cell = caretCell(state);
    if (cell === undefined || typed !== '') return [];
    const isMirrored = runsRightToLeft(state.sliceDoc(cell.table.from, cell.table.to));
    const changes = (Object.entries({ ...edits(isMirrored), deleteTable }) as [ActionId, TableEdit][])
      .filter(([, edit]) => edit(state, cell) !== undefined)
      .map(([id, edit]): Choice => ({
        id,
        label: labels[id],
        run: view => (edit === deleteTable ? deleteWithUndo(view) : editTable(view, edit)),
      }));
    return changes.toSpliced(-1, 0, ...wholeTable);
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

const theme = EditorView.theme({
  '.cm-panels:has(.cm-undo-notice)': { borderColor: 'var(--line)' },
  '.cm-undo-notice': {
    display: 'flex',
    alignItems: 'center',
    justifyContent: 'center',
    background: 'var(--thread-soft)',
    color: 'var(--ink)',
    font: '400 14px/20px var(--ui)',
  },
  '.cm-undo-notice button': {
    minHeight: '44px',
    padding: '0 12px',
    border: '0',
    background: 'none',
    color: 'var(--thread)',
    font: '600 14px/20px var(--ui)',
    cursor: 'pointer',
  },
});

export const tableMenu: Extension = [
  rightClicks,
  undoNotice,
  theme,
  keymap.of(['Alt-F10', 'Shift-F10', 'ContextMenu'].map(key => ({ key, run: open, scope: cellKeys }))),
];
