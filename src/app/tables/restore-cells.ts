/**
 * The Review panel's Restore button for displaced text, which was written into a table cell while someone
 * else deleted that cell. It brings back the row and column, and puts the text where it was written.
 */
import { opKey, type OpId } from '../../crdt/context.ts';
import type { KnownText } from '../../crdt/text/deleted-text.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { TextTransaction } from '../../crdt/undo/text-transaction.ts';
import {
  LabelWriter,
  cellKey,
  closingColumn,
  delimiterRow,
  headRow,
  positionOfCharacter,
  type CellLabel,
  type Pipe,
} from '../../space/tables/labels.ts';
import type { ReviewEntry } from '../../workspace/model/review.ts';
import type { PageSession } from '../session/document-session.ts';
import type { DocumentsSession } from '../session/space-session.ts';
import {
  compareIds,
  displacedIn,
  reviewDisplaced,
  displacedTextOf,
} from '../../workspace/merge/tables/displaced-text.ts';
import { recordRestores } from '../../workspace/merge/tables/duplicates.ts';
import { LabelledTables, isClosing } from '../../workspace/merge/tables/labelled-tables.ts';
import { labelTables } from '../../workspace/merge/tables/labelling.ts';
import { tidyText, type Displaced } from '../../workspace/merge/tables/tidy.ts';
import { cellByCell } from '../../workspace/merge/tables/undo.ts';

type DeletedWith = (id: OpId) => readonly KnownText[];

/** Restores the deleted cells that `cell` needs around it, with what they held. */
function reviveCells(transaction: TextTransaction, cell: CellLabel, deletedWith: DeletedWith): void {
  const { text } = transaction;
  const reading = new LabelledTables(text);
  if (!reading.isTrusted(cell.table)) return;
  const pipes = reading.tables.get(cell.table) ?? [];
  const shown = reading.shown(cell.table);
  const current = ({ id }: Pipe): OpId => text.extras?.restores.current(id) ?? id;
  // A table that is deleted altogether comes back as it was then.
  const corner = shown.length === 0 ? pipes.find(pipe => pipe.row === headRow && isClosing(pipe)) : undefined;
  const former = new Set(
    corner && [current(corner), ...deletedWith(current(corner)).map(({ id }) => id)].map(opKey),
  );
  const wanted = [cell, ...shown, ...pipes.filter(({ id }) => former.has(opKey(id)))];
  const rows = new Set([delimiterRow, ...wanted.map(({ row }) => row)]);
  const columns = new Set(wanted.map(({ column }) => column));
  const present = new Set(shown.map(cellKey));
  const pieces: KnownText[] = [];
  for (const pipe of pipes) {
    if (!rows.has(pipe.row) || !columns.has(pipe.column) || present.has(cellKey(pipe))) continue;
    present.add(cellKey(pipe));
    const id = current(pipe);
    const next = isClosing(pipe) ? undefined : pipes.find(other => compareIds(text, other.id, id) > 0);
    const content = (next ? deletedWith(id) : []).filter(
      piece =>
        piece.text !== '\n' &&
        compareIds(text, id, piece.id) < 0 &&
        compareIds(text, piece.id, next?.id ?? id) < 0,
    );
    // Erasing the history turns deleted dashes into blanks. The table's repair (tidy.ts) writes new ones.
    if (pipe.row !== delimiterRow || isClosing(pipe) || content.some(piece => piece.text === '-'))
      pieces.push({ id, text: '|' }, ...content);
  }
  transaction.restore(cellByCell(text, pieces));
  recordRestores(transaction);
}

/** Adds the row or column of `cell`, if it was made where the table stood before it moved. Tidying adds its other cells. */
function addMissing(transaction: TextTransaction, cell: CellLabel): void {
  for (const axis of ['row', 'column'] as const) {
    const reading = new LabelledTables(transaction.text);
    const shown = reading.shown(cell.table);
    const closing = axis === 'row' ? shown.at(-1) : shown.find(isClosing);
    if (
      !reading.isTrusted(cell.table) ||
      closing === undefined ||
      shown.some(pipe => pipe[axis] === cell[axis])
    )
      continue;
    const writer = new LabelWriter(transaction);
    if (axis === 'row') {
      transaction.replace(closing.at + 1, closing.at + 1, '\n|');
      writer.cell(transaction.idAt(closing.at + 2), { ...cell, column: closingColumn });
    } else {
      transaction.insertBefore(closing.at, '|  ');
      writer.cell(transaction.idAt(closing.at), { ...cell, row: headRow });
    }
  }
}

/** What the entries hold, by the cells of the table as it is now. */
function displacedAtHome(text: Text, parts: readonly ReviewEntry[]): Displaced[] {
  const reading = new LabelledTables(text);
  return displacedIn(text, parts).map(one => ({
    ...one,
    cell: { ...one.cell, table: reading.homeOf(one.cell.table) },
  }));
}

/** `wasShown`: the cell already exists again, so the text must not run into what it holds. */
function restoreText(transaction: TextTransaction, displaced: Displaced, wasShown: boolean): void {
  const { text } = transaction;
  const { cell, pieces } = displaced;
  const reading = new LabelledTables(text);
  const home = reading.shown(cell.table).find(pipe => cellKey(pipe) === cellKey(cell));
  if (home === undefined) {
    transaction.replace(text.length, text.length, `\n\n${displacedTextOf(displaced)}`);
    return;
  }
  let end = reading.endOf(home);
  const isInPlace = pieces.every(({ id }) => {
    const at = positionOfCharacter(text, id)?.at ?? 0;
    return home.at < at && at < end;
  });
  if (isInPlace && !wasShown) transaction.restore([...pieces]);
  else {
    // Inside the padding.
    if (reading.markdown[end - 1] === ' ') end--;
    if (reading.textOf(home) !== '') transaction.replace(end, end++, ' ');
    for (const piece of pieces) {
      transaction.restore([{ ...piece, place: transaction.idAt(end - 1) }]);
      end += piece.text.length;
    }
  }
  recordRestores(transaction);
}

/** Tombstones have no text, so the rest of a row comes from the log. This reads back as far as its deletion. */
async function readDeletions(page: PageSession, parts: readonly ReviewEntry[]): Promise<void> {
  const { history } = page;
  const cells = new Set(displacedAtHome(page.crdt(), parts).map(({ cell }) => cellKey(cell)));
  const deleted = [...new LabelledTables(page.crdt()).tables.values()]
    .flat()
    .filter(pipe => !pipe.isShown && cells.has(cellKey(pipe)));
  await history.read();
  while (history.start > 0 && deleted.some(({ id }) => history.deletedWith(id).length === 0))
    await history.read('more');
}

export async function restoreDisplaced(
  session: DocumentsSession,
  { target: { documentId }, parts = [] }: ReviewEntry,
): Promise<void> {
  if (documentId === undefined) return;
  const page = session.pageOf(documentId);
  await readDeletions(page, parts);
  const deletedWith: DeletedWith = id => page.history.deletedWith(id);
  const left: Displaced[] = [];
  page.transact(transaction =>
    transaction.untracked(() => {
      const { text } = transaction;
      const cells = displacedAtHome(text, parts).map(({ cell }) => cell);
      const shown = new LabelledTables(text).shown(cells[0]?.table ?? '');
      labelTables(
        transaction,
        shown.slice(0, 1).map(({ at }) => ({ from: at, to: at })),
      );
      for (const cell of cells) reviveCells(transaction, cell, deletedWith);
      for (const cell of cells) addMissing(transaction, cell);
      left.push(...tidyText(transaction, 'moved'));
      for (const one of displacedAtHome(text, parts))
        restoreText(
          transaction,
          one,
          shown.some(pipe => cellKey(pipe) === cellKey(one.cell)),
        );
    }),
  );
  reviewDisplaced(session, documentId, left);
}
