/**
 * Dispatches an editor's transactions to its page. An edit of a table or list also writes the CRDT marks that
 * identify rows and columns, so that concurrent edits merge by cell. All other edits go straight to
 * src/space/codemirror/binding.ts.
 */
import { Transaction, type EditorState, type Extension } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { opKey, type OpId } from '../../crdt/context.ts';
import { reportTo } from '../../space/codemirror/binding.ts';
import { changesForPage, heldOf, pagePosition, shownPosition } from '../../space/codemirror/held-changes.ts';
import { widgetMoved } from '../../space/codemirror/remote-cursors.ts';
import { undoOf } from '../../space/codemirror/undo.ts';
import { markOverwritten } from '../../space/pages/conflicts.ts';
import { cellKey, labelsOf, pipesOf, positionOfCharacter } from '../../space/tables/labels.ts';
import { tableOrders, type TableOrder } from '../../space/tables/order.ts';
import type { PageSession } from '../session/document-session.ts';
import { editMarkdown, editTable, mayTouchTable, changesMarks } from '../../workspace/editing/tables.ts';
import { revertEdit } from '../../workspace/merge/tables/undo.ts';
import { caretCell, cellAt, ordersField, setOrders } from './preview/tables.ts';
import { overwrittenBy } from './shown.ts';
import { isBlankRow, textOfCell, type Cell } from './table-cells.ts';
import { leaveTable, structural } from './table-edits.ts';
import { moveTarget, noteMoveSource, recordMoveTarget } from './transfer/record-moves.ts';
import { writeListShortcut } from './list-shortcut.ts';
import { CaretAnchor } from './caret-anchor.ts';

/**
 * False if the transaction has nothing to do with the structure of a table or list, moves no line, and
 * overwrites no word that has competing versions (unresolved concurrent replacements).
 */
export function writeStructure(page: PageSession, transaction: Transaction): boolean {
  const command = transaction.annotation(structural);
  const overwritten = overwrittenBy(transaction);
  const isMove = transaction.annotation(moveTarget) === true;
  const isOrdinary = command === undefined && overwritten.length === 0 && !isMove;
  noteMoveSource(page.crdt(), transaction);
  if (isOrdinary && (!transaction.docChanged || transaction.isUserEvent('input.type.cell'))) return false;
  const changes = changesForPage(transaction);
  const isApart =
    command !== undefined ||
    isMove ||
    ['input.paste', 'input.replace'].some(event => transaction.isUserEvent(event));
  const isStructural = mayTouchTable(page.crdt(), changes) || changesMarks(page.crdt(), changes);
  if (isOrdinary && !transaction.isUserEvent('input.replace') && !isStructural) return false;
  page.transact(edit => {
    if (isApart) edit.closeGroup();
    markOverwritten(edit, overwritten);
    if (command === undefined) editMarkdown(edit, changes);
    else {
      const { from, placement } = command;
      const shift = pagePosition(transaction.startState, from + 1) - from - 1;
      editTable(
        edit,
        from + shift,
        changes,
        placement && { ...placement, item: placement.item + shift, target: placement.target + shift },
      );
    }
    if (isMove) recordMoveTarget(edit, changes);
    // Replacing an empty row by one's own (`claimRow` in table-edits.ts) is undone with the key that caused
    // it.
    if (isApart && !transaction.isUserEvent('input.table.claim')) edit.closeGroup();
  }, true);
  return true;
}

const ordersOf = (page: PageSession, state: EditorState): TableOrder[] =>
  tableOrders(page.crdt()).map(order => ({ ...order, from: shownPosition(heldOf(state), order.from) }));

/**
 * Whether the display order of a table may have changed. A local edit may change it if it inserts or deletes
 * a pipe or a line break. Any remote edit may, since the page was ahead of the editor if several arrived at
 * once.
 */
function mayReorder(transaction: Transaction): boolean {
  const { changes, startState, docChanged, reconfigured } = transaction;
  let found = reconfigured || (docChanged && transaction.annotation(Transaction.remote) === true);
  changes.iterChanges((from, to, _from, _to, inserted) => {
    found ||= /[|\n]/.test(startState.sliceDoc(from, to) + inserted.toString());
  });
  return found;
}

/** The cell that the person last put the caret into. */
interface CaretHome {
  readonly pipe: OpId;
  readonly cell: Cell;
  readonly isBlankRow: boolean;
}

function homeOf(page: PageSession, state: EditorState): CaretHome | undefined {
  const cell = state.readOnly ? undefined : caretCell(state);
  const start = cell && textOfCell(state.doc, cell)?.start;
  if (cell === undefined || start === undefined) return undefined;
  const text = page.crdt();
  const { id } = text.relativePosition(Math.min(pagePosition(state, start), text.length), -1);
  return id === null ? undefined : { pipe: id, cell, isBlankRow: isBlankRow(state.doc, cell) };
}

/**
 * Others have deleted the characters of the caret's cell. The caret goes to the cell that replaces it. If
 * there is none it leaves the table, so that the next keystrokes do not land in someone else's cell.
 */
function followCell(page: PageSession, view: EditorView, home: CaretHome): void {
  const { state } = view;
  const text = page.crdt();
  const here = caretCell(state);
  if (positionOfCharacter(text, home.pipe)?.isShown !== false) return;
  const label = labelsOf(text).byId.get(opKey(home.pipe));
  const copy = label && pipesOf(text).find(pipe => pipe.isShown && cellKey(pipe) === cellKey(label));
  const isClaimed = home.isBlankRow && here !== undefined && here.table.rows >= home.cell.table.rows;
  const cell = copy
    ? cellAt(state, shownPosition(heldOf(state), copy.at + 1))
    : isClaimed && { ...home.cell, table: here.table };
  const anchor = cell ? textOfCell(state.doc, cell)?.to : undefined;
  if (anchor !== undefined) view.dispatch({ selection: { anchor } });
  else if (here !== undefined) view.dispatch({ ...leaveTable(true)(state, here), scrollIntoView: false });
}

/** The `dispatchTransactions` of a page's editor. */
export function dispatchTo(
  page: PageSession,
): (transactions: readonly Transaction[], view: EditorView) => void {
  let labels = labelsOf(page.crdt());
  let home: CaretHome | undefined;
  const anchor = new CaretAnchor(page);
  /** The new order is drawn in the same update as the text that it belongs to. */
  const reordering = (transactions: readonly Transaction[]): Transaction[] => {
    const before = labels;
    labels = labelsOf(page.crdt());
    if (labels.moves.size + before.moves.size === 0) return [];
    if (labels === before && !transactions.some(mayReorder)) return [];
    const state = transactions.at(-1)?.state;
    const shown = state?.field(ordersField, false);
    if (state === undefined || shown === undefined) return [];
    const orders = ordersOf(page, state);
    if (JSON.stringify(orders) === JSON.stringify(shown)) return [];
    return [
      state.update({
        effects: [setOrders.of(orders), widgetMoved.of(null)],
        annotations: Transaction.remote.of(true),
      }),
    ];
  };
  const report = reportTo(page, {
    write: transaction =>
      writeListShortcut(page, transaction) || anchor.write(transaction) || writeStructure(page, transaction),
    append: reordering,
  });
  return (transactions, view) => {
    report(transactions, view);
    for (const transaction of transactions) anchor.note(transaction);
    const edits = transactions.filter(({ docChanged, selection }) => docChanged || selection !== undefined);
    if (edits.some(one => one.annotation(Transaction.remote) !== true)) home = homeOf(page, view.state);
    else if (edits.length > 0)
      // Runs after the automatic repair of merged tables (workspace/merge/tables/tidying.ts), which takes one microtask.
      queueMicrotask(() =>
        queueMicrotask(() => {
          if (!view.dom.isConnected) return;
          if (home !== undefined) followCell(page, view, home);
          anchor.follow(view);
          home &&= homeOf(page, view.state);
        }),
      );
  };
}

/** The extensions for undo, and for the tables' initial display order. */
export const tablesOf = (page: PageSession): Extension => [
  undoOf(page, which => page.transact(edit => revertEdit(edit, which), true)),
  ordersField.init(state => ordersOf(page, state)),
];
