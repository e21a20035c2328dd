/**
 * Keeps keys that are meant for the text around a table that is drawn as a widget from taking its Markdown
 * apart.
 */
import { EditorState, Transaction, type Extension } from '@codemirror/state';
import { fromPage } from '../../../space/codemirror/binding.ts';
import { onComposition } from '../markup/composed.ts';
import { keepTyping } from '../markup/typing-state.ts';
import { pipesIn, type Table } from '../table-cells.ts';
import { drawnTables } from './tables.ts';

const isOwnKey = (transaction: Transaction): boolean =>
  transaction.annotation(Transaction.userEvent) !== undefined &&
  transaction.annotation(fromPage) !== true &&
  !transaction.isUserEvent('input.table') &&
  !transaction.isUserEvent('input.type.cell');

/** A selection that reaches into a table from outside takes all of it, or none. */
const wholeTables = EditorState.transactionFilter.of(transaction => {
  const { selection, startState, changes } = transaction;
  if (selection === undefined || selection.main.empty) return transaction;
  let { anchor, head } = selection.main;
  for (const table of drawnTables(startState)) {
    const from = changes.mapPos(table.from, 1);
    const to = changes.mapPos(table.to, -1);
    const isInside = (at: number): boolean => from <= at && at <= to;
    if (isInside(anchor) === isInside(head)) continue;
    const previous = startState.selection.main.head;
    const isShrinking =
      changes.empty && head !== previous && isInside(previous) && !transaction.isUserEvent('select.pointer');
    if (isInside(anchor)) anchor = head < anchor ? to : from;
    // A triple click selects a line with its break, and so ends where the table begins.
    else if (head === from && anchor < head && transaction.isUserEvent('select.pointer')) head = from - 1;
    else if (anchor < head) head = isShrinking && head < previous ? from - 1 : to;
    else head = isShrinking && head > previous ? to + 1 : from;
  }
  const isSame = anchor === selection.main.anchor && head === selection.main.head;
  return isSame ? transaction : [transaction, { selection: { anchor, head }, sequential: true }];
});

function effectOn({ changes, startState }: Transaction, table: Table): 'none' | 'replaces' | 'breaks' {
  let effect: ReturnType<typeof effectOn> = 'none';
  changes.iterChangedRanges((from, to) => {
    if (from <= table.from && table.to <= to) effect = 'replaces';
    else if (from < table.to && table.from < to) {
      const deleted = startState.sliceDoc(Math.max(from, table.from), Math.min(to, table.to));
      if (deleted.includes('\n') || pipesIn(deleted).length > 0) effect = 'breaks';
    }
  });
  return effect;
}

/** Deleting a word or moving a line stops at a table. */
const intactRows = EditorState.changeFilter.of(
  transaction =>
    !isOwnKey(transaction) ||
    drawnTables(transaction.startState).every(table => effectOn(transaction, table) !== 'breaks'),
);

/**
 * Markdown reads text directly below a table as a row, and a list item or a quote directly above it would
 * swallow it. So a blank line stays between them. A typed pipe does begin a row.
 */
const blankLines = EditorState.transactionFilter.of(transaction => {
  if (!transaction.docChanged || !isOwnKey(transaction)) return transaction;
  const { startState, changes, newDoc } = transaction;
  const breaks: { from: number; insert: string }[] = [];
  /** `beside`: the two characters next to the table, the nearer one first. */
  const missing = (beside: string): string =>
    /^\n*$/.test(beside) ? '' : beside.startsWith('\n') ? '\n' : '\n\n';
  for (const table of drawnTables(startState)) {
    if (effectOn(transaction, table) !== 'none') continue;
    const from = changes.mapPos(table.from, 1);
    const to = changes.mapPos(table.to, -1);
    const above = newDoc
      .sliceString(Math.max(0, from - 4), from)
      .replaceAll('\r', '')
      .slice(-2);
    const below = newDoc
      .sliceString(to, to + 4)
      .replaceAll('\r', '')
      .slice(0, 2);
    if (table.from > 0 && changes.touchesRange(table.from - 1) !== false)
      breaks.push({ from, insert: missing(above.slice(1) + above.slice(0, 1)) });
    if (
      changes.touchesRange(table.to + 1) !== false &&
      !(below === '\n|' && transaction.isUserEvent('input'))
    )
      breaks.push({ from: to, insert: missing(below) });
  }
  const added = breaks.filter(({ insert }) => insert !== '');
  if (added.length === 0) return transaction;
  const { head, empty } = transaction.newSelection.main;
  // A caret that a deletion has left at the table's end stays with the text below.
  const isAtEnd =
    empty && added.some(({ from }) => from === head) && newDoc.sliceString(head - 1, head) === '|';
  const anchor = added.reduce((at, { from, insert }) => at + (from <= head ? insert.length : 0), head);
  return [transaction, { changes: added, selection: isAtEnd ? { anchor } : undefined, sequential: true }];
});

/** The blank line below a table is added before a word is composed, since that word must not move. */
const roomToCompose = onComposition('compositionstart', view => {
  const { from, to } = view.state.selection.main;
  if (drawnTables(view.state).some(table => table.to + 1 === from))
    view.dispatch({
      changes: { from: from - 1, insert: '\n' },
      selection: { anchor: from + 1, head: to + 1 },
      effects: keepTyping(view.state, from + 1),
    });
});

export const tableEdges: Extension = [wholeTables, intactRows, blankLines, roomToCompose];
