/**
 * Separates words and numbers that several devices changed at once (ERASE6): 150 and 180 must
 * not read "180150". Merge repair finds those by comparing concurrent batches, which are about to be deleted.
 */
import { keys } from '../../base/stored-keys.ts';
import type { DocumentId } from '../../base/ids.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import { idAt } from '../../crdt/text/id-range.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { Documents } from '../../replica/documents/documents.ts';
import { idsIn } from '../pages/moves.ts';
import { positionOfCharacter } from '../tables/labels.ts';
import type { Change } from './operations.ts';
import type { Batch } from '../../sync/batch.ts';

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

/**
 * The changes of one text that each author knew at their last edit, for those edits that nobody has built on.
 * `delivered` is in causal order. Changes without a batch come from a digest, and are known to all.
 */
export function viewsOf(
  changes: readonly Change[],
  batchOf: ReadonlyMap<Change, Batch>,
  delivered: readonly Batch[],
): Change[][] {
  const edits = changes.filter(({ type }) => type === 'text');
  const latest = new Map(
    edits.flatMap(change => batchOf.get(change) ?? []).map(batch => [batch.replicaId, batch]),
  );
  const pasts: ReadonlySet<string>[] = [];
  for (const tip of [...latest.values()].sort(
    (a, b) => delivered.lastIndexOf(b) - delivered.lastIndexOf(a),
  )) {
    if (pasts.some(past => past.has(tip.id))) continue;
    const past = new Set([tip.id]);
    for (const { id, previous, dependencies } of delivered.toReversed())
      if (past.has(id)) for (const earlier of dependencies.concat(previous ?? [])) past.add(earlier);
    pasts.push(past);
  }
  const viewOf = (past: ReadonlySet<string>): Change[] =>
    edits.filter(change => {
      const batch = batchOf.get(change);
      return batch === undefined || past.has(batch.id);
    });
  return pasts.length === 0 ? [edits] : pasts.map(viewOf);
}

interface Sides {
  /** The text as each side left it. */
  readonly views: readonly Text[];
  /** All sides together. It is edited. */
  readonly merged: Documents;
  readonly catalogueId: DocumentId;
}

/** Leaves all versions in the text, and points to them in Review. `carried`: what the new generation lacked of the text. */
export function separateVersions(
  { views, merged, catalogueId }: Sides,
  documentId: DocumentId,
  carried: readonly Change[],
): void {
  const text = merged.text(documentId);
  const ops = carried.flatMap(change => (change.type === 'text' ? change.ops : []));
  const typed = ops
    .filter(op => op.type === 'insert')
    .filter(({ id, text: { length } }) =>
      views.some(view => positionOfCharacter(view, idAt(id, length - 1)) === undefined),
    )
    .flatMap(({ id, text: { length } }) => Array.from({ length }, (_, n) => idAt(id, n)));
  const hasReplaced = ops.some(({ type }) => type === 'delete');
  for (const { from, text: word } of wordsWith(text, typed).sort((a, b) => b.from - a.from)) {
    const ids = idsIn(text, from, from + word.length);
    const written = [...new Set(views.flatMap(view => wordsWith(view, ids).map(one => one.text)))];
    if (word.length >= wordUnitsMax || written.length === 0 || written.includes(word)) continue;
    // Only a number is written again whole. The rest of a word may be what the erasure is to remove.
    const isNumber = written.every(one => /^[\p{N}.,:]+$/u.test(one));
    const glued = [written, written.toReversed()].find(parts => hasReplaced && parts.join('') === word);
    const versions = isNumber ? written : glued;
    if (versions === undefined) continue;
    merged.edit(documentId, [{ from, to: from + word.length, insert: versions.join(' ') }], 0);
    const { id } = text.relativePosition(from, 1);
    if (versions.length > 1 && id !== null)
      merged.transact(catalogueId, catalogue => {
        catalogue
          .map(keys.review)
          .set(`${documentId} rivals ${opKey(id)}`, ['rivals', documentId, null, null, '', null, null]);
      });
  }
}
