/**
 * Completes the Review entry for text that was typed into a table cell while someone else deleted the cell.
 * The table's repair reports only the typed letters: of "120" corrected to "125", Review would quote "5". The
 * weave (the lines with their deleted characters; weave.ts) still has the rest of the word, so that is added
 * from there.
 */
import type { DocumentId } from '../../../base/ids.ts';
import { opKey } from '../../../crdt/context.ts';
import { readReview } from '../../model/review.ts';
import type { MergeSession } from '../session.ts';
import { displacedIn, reviewDisplaced } from '../tables/displaced-text.ts';
import { after, areConcurrent, charactersOf, isBlank, isIn, split, splitCells, type Char } from './weave.ts';

/** The letters around `typed` that its author saw, and that were deleted only with their cell's `pipe`. */
function restOfWord(cell: readonly Char[], pipe: Char, typed: Char): Char[] {
  const deletions = pipe.deletedBy.filter(edit => areConcurrent(edit, typed.insertedBy));
  const seen = cell.filter(char => isIn(after(typed.insertedBy), char));
  const word = split(seen, isBlank).find(({ chars }) => chars.includes(typed))?.chars ?? [];
  return word.filter(char => !char.isShown && char.deletedBy.every(edit => deletions.includes(edit)));
}

export function quoteWholeWords(session: MergeSession, documentId: DocumentId, chars: readonly Char[]): void {
  const entries = readReview(session.catalogue.document).filter(
    ({ type, target }) => type === 'cell' && target.documentId === documentId,
  );
  if (entries.length === 0) return;
  const text = session.pageOf(documentId).crdt();
  const positions = new Map(
    splitCells(chars).flatMap(part => part.chars.map(char => [opKey(char.id), { ...part, char }] as const)),
  );
  for (const entry of entries)
    for (const { cell, pieces } of displacedIn(text, [entry])) {
      const rest = [pieces[0], pieces.at(-1)].flatMap(piece => {
        const position = piece && positions.get(opKey(piece.id));
        return position?.lead ? restOfWord(position.chars, position.lead, position.char) : [];
      });
      reviewDisplaced(session, documentId, [{ cell, pieces: charactersOf(rest) }], () => entry.author);
    }
}
