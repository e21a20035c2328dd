/**
 * Handles keys at a position where someone else has written since the caret was put there. The user meant the
 * position as it was, so Enter leaves the other's text on its line, and a first letter neither overwrites nor
 * joins that text.
 */
import { EditorState, Prec, StateField, Transaction, type Extension } from '@codemirror/state';
import { keymap, type Command } from '@codemirror/view';
import { beginsLine } from '../../workspace/merge/markup/layout.ts';
import { keepTyping } from './markup/typing-state.ts';

interface SharedPosition {
  /** The text from the caret up to here has come from others. */
  readonly arrivedTo: number;
  /** Where the selection began, if others have deleted all of it and the person has pressed no key since. */
  readonly deletedFrom?: number | undefined;
}

const isRemote = (transaction: Transaction): boolean => transaction.annotation(Transaction.remote) === true;

function deletesSelection({ changes, startState }: Transaction): boolean {
  const { main } = startState.selection;
  let isDeleted = false;
  changes.iterChangedRanges((from, to) => {
    isDeleted ||= !main.empty && from <= main.from && main.to <= to;
  });
  return isDeleted;
}

const positionField = StateField.define<SharedPosition>({
  create: ({ selection }) => ({ arrivedTo: selection.main.to }),
  update(before, transaction) {
    const { changes, docChanged, newSelection, startState } = transaction;
    const arrivedTo = changes.mapPos(before.arrivedTo, 1);
    if (isRemote(transaction)) {
      const from = deletesSelection(transaction) ? startState.selection.main.from : before.deletedFrom;
      return { arrivedTo, deletedFrom: from === undefined ? undefined : changes.mapPos(from, -1) };
    }
    if (!docChanged && newSelection.eq(startState.selection)) return before;
    const typesOn =
      before.arrivedTo > startState.selection.main.to &&
      ['input.type', 'delete.backward'].some(event => transaction.isUserEvent(event));
    return { arrivedTo: typesOn ? arrivedTo : newSelection.main.to };
  },
});

/** CodeMirror would select the replacement instead, and the next keystroke would delete it. */
const collapseDeletedSelection = EditorState.transactionFilter.of(transaction => {
  if (!isRemote(transaction) || !deletesSelection(transaction)) return transaction;
  const anchor = transaction.changes.mapPos(transaction.startState.selection.main.to, 1);
  return [transaction, { selection: { anchor }, sequential: true }];
});

const isWordUnit = (unit: string): boolean => /[\p{L}\p{N}]/u.test(unit);

/**
 * Keeps a first letter apart from what others have just written over the same placeholder, on the same empty
 * line or in the same empty cell. The repair after a merge does that only if the first keystrokes were
 * concurrent.
 */
const separateFirstLetter = EditorState.transactionFilter.of(transaction => {
  if (!transaction.isUserEvent('input.type') || transaction.isUserEvent('input.type.compose'))
    return transaction;
  const { startState: state, newDoc, newSelection } = transaction;
  const { arrivedTo, deletedFrom = Infinity } = state.field(positionField);
  const { head, empty } = state.selection.main;
  const end = newSelection.main.head;
  if (!empty || end <= head || !isWordUnit(newDoc.sliceString(head, head + 1))) return transaction;
  const before = state.sliceDoc(Math.max(0, head - 2), head);
  if (deletedFrom < head && !beginsLine(state.doc, head))
    return [transaction, { changes: { from: head, insert: ' ' }, sequential: true }];
  const wasEmpty =
    arrivedTo > head &&
    (before === '| ' || beginsLine(state.doc, head)) &&
    /^(?:$|\n| ?\|)/.test(state.sliceDoc(arrivedTo, arrivedTo + 2));
  return wasEmpty && isWordUnit(state.sliceDoc(head, head + 1))
    ? [transaction, { changes: { from: end, insert: ' ' }, selection: { anchor: end }, sequential: true }]
    : transaction;
});

/** Moves a caret that was at the end of its line there again, and leaves the key to the usual bindings. */
const pastArrivedText: Command = view => {
  const { state } = view;
  const { head, empty } = state.selection.main;
  const { to } = state.doc.lineAt(head);
  if (empty && head < to && to <= state.field(positionField).arrivedTo)
    view.dispatch({ selection: { anchor: to }, effects: keepTyping(state, to) });
  return false;
};

export const sharedPosition: Extension = [
  positionField,
  collapseDeletedSelection,
  separateFirstLetter,
  Prec.high(keymap.of([{ key: 'Enter', run: pastArrivedText, shift: pastArrivedText }])),
];
