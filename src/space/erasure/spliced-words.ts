/**
 * Separates words and numbers that this device and the new generation both changed (ERASE6): 150 and 180 must
 * not read "180150". Merge repair finds those by comparing concurrent batches, which are about to be deleted.
 */
import type { DocumentId } from '../../base/ids.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import { idAt } from '../../crdt/text/id-range.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { Documents } from '../../replica/documents/documents.ts';
import { idsIn } from '../pages/moves.ts';
import { positionOfCharacter } from '../tables/labels.ts';
import type { Change } from './operations.ts';

interface Word {
  readonly from: number;
  readonly text: string;
}

/** Scripts without spaces have no words to keep whole. */
const wordPattern =
  /(?:(?![\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}])[\p{L}\p{M}\p{N}]|(?<=\p{N})[.,:](?=\p{N}))+/gu;
const wordUnitsMax = 64;

/** The words of `text` that show any of these characters. */
function wordsWith(text: Text, ids: readonly OpId[]): Word[] {
  const words = new Map<number, Word>();
  let last: Word | undefined;
  for (const { at, isShown } of ids.flatMap(id => positionOfCharacter(text, id) ?? [])) {
    if (!isShown || (last && last.from <= at && at < last.from + last.text.length)) continue;
    const start = Math.max(0, at - wordUnitsMax);
    last = [...text.slice(start, at + wordUnitsMax).matchAll(wordPattern)]
      .map(({ index, 0: word }) => ({ from: start + index, text: word }))
      .find(({ from, text: word }) => from <= at && at < from + word.length);
    if (last) words.set(last.from, last);
  }
  return [...words.values()];
}

interface Sides {
  /** What this device saw at its last edit of the text. */
  readonly mine: Documents;
  /** The new generation without what is carried. */
  readonly theirs: Documents;
  /** Both together. It is edited. */
  readonly merged: Documents;
  readonly catalogueId: DocumentId;
}

/** Leaves both versions in the text, and points to them in Review. `own`: this device's carried changes of the text. */
export function separateVersions(
  { mine, theirs, merged, catalogueId }: Sides,
  documentId: DocumentId,
  own: readonly Change[],
): void {
  const text = merged.text(documentId);
  const typed = own
    .flatMap(change => (change.type === 'text' ? change.ops : []))
    .flatMap(op =>
      op.type === 'insert' ? Array.from({ length: op.text.length }, (_, n) => idAt(op.id, n)) : [],
    );
  const hasReplaced = own.some(
    change => change.type === 'text' && change.ops.some(({ type }) => type === 'delete'),
  );
  for (const { from, text: word } of wordsWith(text, typed).sort((a, b) => b.from - a.from)) {
    const ids = idsIn(text, from, from + word.length);
    const versionsOf = (side: Documents): string[] =>
      wordsWith(side.text(documentId), ids).map(one => one.text);
    const [ours, others] = [versionsOf(mine), versionsOf(theirs)];
    if (word.length >= wordUnitsMax || ours.includes(word) || others.includes(word)) continue;
    // Only a number is written again whole. The rest of a word may be what the erasure is to remove.
    const isNumber = [...others, ...ours].every(one => /^[\p{N}.,:]+$/u.test(one)) && others.length > 0;
    const glued = [
      [...others, ...ours],
      [...ours, ...others],
    ].find(parts => hasReplaced && parts.join('') === word);
    const versions = isNumber ? [...new Set([...others, ...ours])] : glued;
    if (versions === undefined) continue;
    merged.edit(documentId, [{ from, to: from + word.length, insert: versions.join(' ') }], 0);
    const { id } = text.relativePosition(from, 1);
    if (versions.length > 1 && id !== null)
      merged.transact(catalogueId, catalogue => {
        catalogue
          .map('review')
          .set(`${documentId} rivals ${opKey(id)}`, ['rivals', documentId, null, null, '', null, null]);
      });
  }
}
