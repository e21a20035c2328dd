/**
 * Applies to a moved line what others did concurrently at its old position. A move deletes the line and
 * inserts a copy, so their edits stay behind. moved-text.ts plans the repair, as one `Followed` for each old
 * position:
 *
 * - `carries`: text that others inserted there, which moves to the copy;
 * - `surplus`: characters to delete, such as the copies of what others deleted;
 * - `emptied`: lines to remove if nothing is left on them.
 *
 * This works with character ids, since each step shifts the positions of the others.
 */
import { idAt } from '../../../crdt/text/id-range.ts';
import type { TextTransaction } from '../../../crdt/undo/text-transaction.ts';
import { pipesOf, positionOfCharacter } from '../../../space/tables/labels.ts';
import { lineAt } from '../../../space/tables/syntax.ts';
import type { MergePage } from '../session.ts';
import { recordRestores } from '../tables/duplicates.ts';
import type { Carry, Followed } from './moved-text.ts';
import { deleteCharacters, isShown, restoredAs } from '../characters.ts';
import { LabelledTables } from '../tables/labelled-tables.ts';
import { labelGone } from '../tables/labelling.ts';

/** A position in each line that this repair will edit. */
export const positionsOf = ({ surplus, carries }: Followed): number[] => [
  ...[...surplus, ...carries.flatMap(({ chars }) => chars)].map(({ at }) => at),
  // Text that goes behind a line break lands in the next line.
  ...carries.map(({ anchor, side }) => anchor.at + Number(side === 'behind' && anchor.isShown)),
];

function targetOf({ text }: TextTransaction, { anchor, side, end }: Carry): number {
  const id = anchor.isShown ? restoredAs(text, anchor.id) : anchor.id;
  const { at = 0, isShown = false } = positionOfCharacter(text, id) ?? {};
  if (side === 'before' || side === 'behind') return at + Number(side === 'behind' && isShown);
  const line = lineAt(text.toString(), at);
  const endAt = (end && positionOfCharacter(text, end)?.at) ?? line.to;
  if (side === 'line-start') return line.from;
  if (side === 'line-below') return Math.min(line.to + 1, text.length);
  return at < endAt && endAt < line.to ? endAt : line.to;
}

/**
 * Moves the text by deleting it and restoring it at the target. A restore inserts copies of deleted
 * characters and records which is which. So the author's caret and undo follow, and if several devices do
 * this at once, only one copy stays.
 */
function carry(edit: TextTransaction, one: Carry): void {
  const { text } = edit;
  const pieces = deleteCharacters(edit, one.chars);
  let place = text.relativePosition(targetOf(edit, one), -1).id;
  // A restore inserts after a character, and the start of the text has none.
  if (place === null) {
    edit.replace(0, 0, pieces.map(piece => piece.text).join(''));
    return;
  }
  for (const piece of pieces) {
    edit.restore([{ ...piece, place }]);
    place = restoredAs(text, idAt(piece.id, piece.text.length - 1));
  }
}

function deleteEmptyLines(edit: TextTransaction, followed: readonly Followed[]): void {
  const chars = followed.flatMap(({ emptied }) => emptied);
  const markdown = edit.text.toString();
  const authors = new Map(chars.map(({ id }) => [positionOfCharacter(edit.text, id)?.at ?? 0, id.replicaId]));
  for (const [at, author] of [...authors].sort(([a], [b]) => b - a)) {
    if (lineAt(markdown, at).text !== '' || edit.text.length === 0) continue;
    // A line takes the break that was written with it. After Enter and a paste, that is the one before it.
    const isOwn = (side: 1 | -1): boolean => edit.text.relativePosition(at, side).id?.replicaId === author;
    const from = Math.min(at - Number(isOwn(-1) && !isOwn(1)), edit.text.length - 1);
    edit.replace(from, from + 1);
  }
}

export function writeMoves(page: MergePage, followed: readonly Followed[]): void {
  const surplus = followed.flatMap(one => one.surplus);
  page.transact(edit =>
    edit.untracked(() => {
      const pipes = pipesOf(edit.text).filter(pipe => pipe.isShown);
      // From the end, so that what goes to one position keeps its order.
      for (const one of followed.flatMap(({ carries }) => carries).reverse()) carry(edit, one);
      deleteCharacters(edit, surplus);
      deleteEmptyLines(edit, followed);
      labelGone(
        edit,
        pipes.filter(({ id }) => !isShown(edit.text, id)),
      );
      const tables = new LabelledTables(edit.text);
      recordRestores(edit, table => tables.homeOf(table));
    }),
  );
}
