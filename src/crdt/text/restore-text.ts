/**
 * Brings deleted text back: as new characters where the old ones were, with an operation that says
 * which is which (`restores.ts`).
 */
import { assert } from '../../base/assert.ts';
import { opId } from '../context.ts';
import type { OpId } from '../context.ts';
import { planRestore } from './deleted-text.ts';
import type { KnownText } from './deleted-text.ts';
import { insertBefore, insertBehind } from './gap.ts';
import { idAt, joinRanges } from './id-range.ts';
import type { LocalEdits } from './local-edits.ts';
import { insertOp } from './messages.ts';
import type { IdRange, InsertOp, RestoreOp } from './messages.ts';
import { comparePoints, indexOfPoint, pointOf } from './points.ts';
import type { Restores } from './restores.ts';
import type { RunTree } from './run-tree.ts';
import { notePairs, splitsPair } from './surrogates.ts';

/** Inserts are split at this length, so that they fit into a batch. */
const restoredUnitsMax = 64 * 1024;

/**
 * Inserts the part of `deleted` that is not shown. The caller must apply the returned restore.
 * The inserts are in the order of the text. `undefined` if nothing is left to do.
 */
export function restoreText(
  tree: RunTree,
  author: LocalEdits,
  restores: Restores | undefined,
  deleted: readonly KnownText[],
): { readonly inserts: readonly InsertOp[]; readonly restore: RestoreOp } | undefined {
  const { replicaId } = author.agent;
  const inserts: InsertOp[] = [];
  const ranges: IdRange[] = [];
  // Decided before anything is inserted: restored text must not count as typed in between.
  const plan = planRestore(tree, restores, deleted).map(restoration => {
    const [first] = restoration.ranges;
    assert(first !== undefined, 'something is restored');
    const behind = isParted(tree, restoration.behind, first.target) ? restoration.behind : undefined;
    return { ...restoration, before: first.target, behind };
  });
  let last: OpId | undefined;
  for (const restoration of plan) {
    ranges.push(...restoration.ranges);
    // A piece that moves up to `behind` never passes the piece before it.
    last = restoration.place ?? (restoration.behind && laterOf(tree, restoration.behind, last));
    for (const text of pieces(restoration.text)) {
      const counter = author.draw(text.length);
      notePairs(author.agent, counter, text);
      const place =
        last === undefined
          ? insertBefore(tree, author.agent, counter, text, restoration.before)
          : insertBehind(tree, author.agent, counter, text, last);
      const id = opId(replicaId, counter);
      inserts.push(insertOp(id, place.parent, place.side, text));
      last = idAt(id, text.length - 1);
    }
  }
  if (inserts.length === 0) return undefined;
  const id = opId(replicaId, author.draw(1));
  return { inserts, restore: { type: 'restore', id, ranges: joinRanges(ranges) } };
}

/** Whether something was typed between characters that stood together. */
function isParted(tree: RunTree, kept: OpId | undefined, next: OpId): boolean {
  if (kept === undefined) return false;
  const [from, to] = [pointOf(tree, { id: kept, assoc: -1 }), pointOf(tree, { id: next, assoc: 1 })];
  return indexOfPoint(tree, from) < indexOfPoint(tree, to);
}

/** The character that comes later in the text. */
function laterOf(tree: RunTree, a: OpId, b: OpId | undefined): OpId {
  if (b === undefined) return a;
  const after = (id: OpId) => pointOf(tree, { id, assoc: -1 });
  return comparePoints(tree, after(a), after(b)) < 0 ? b : a;
}

/** Splits long text, but never inside a surrogate pair. */
function pieces(text: string): readonly string[] {
  const cut: string[] = [];
  for (let at = 0; at < text.length;) {
    let end = Math.min(text.length, at + restoredUnitsMax);
    if (splitsPair(text, end)) end--;
    cut.push(text.slice(at, end));
    at = end;
  }
  return cut;
}
