/**
 * Reconciles forks during an erasure. A fork renames the operations after it. The **base** is the erasing
 * admin's rewritten log, with which the new generation of logs begins. If only one of the base and a disk
 * knows of the fork, the same text would be there under two names. So the disk's batches are read as the base
 * has read them.
 */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { Batch } from '../../sync/batch.ts';
import { virtualReplicaOf } from '../../sync/branches.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { decodeCarried } from '../../sync/access/carried.ts';
import { pathOf } from '../../crdt/document/messages.ts';
import type { ORSetOp } from '../../crdt/sets/messages.ts';
import { setKind } from '../../crdt/document/kinds.ts';
import { isErasedName } from '../../replica/documents/erased-names.ts';
import { isSame } from './contents.ts';
import { editsOf } from './offer.ts';
import { streamOf, type Change } from './operations.ts';

/** An empty rival for each batch at which the new generation knows a branch to begin. They are never stored. */
export function rivalsFor(batches: readonly Batch[], isOld: (batch: Batch) => boolean): Batch[] {
  const names = new Set<ReplicaId>();
  for (const { body } of batches.filter(batch => !isOld(batch)))
    for (const { author, forebears } of body.type === 'operations'
      ? body.sections.flatMap(decodeCarried)
      : [])
      if (forebears.length > 0) for (const name of [author, ...forebears]) names.add(name);
  return batches.flatMap(batch => {
    const branch = names.has(batch.replicaId) && virtualReplicaOf(nobleCrypto, batch.replicaId, batch.id);
    if (branch === false || !names.has(branch) || batch.sequence === 0) return [];
    return { ...batch, id: branch.repeat(2) as BatchId, body: { type: 'unknown', kind: 0xffff } as const };
  });
}

/** Whether `current` knows no fork, and has a branch of `old` under the name of its log. */
export function ignoresForks(
  current: readonly Change[],
  old: readonly Change[],
  ends: ReadonlyMap<string, number>,
): boolean {
  const overlaps = (change: Change): boolean => {
    const { carried } = change;
    const start = change.type === 'document' ? change.batch.firstCounter : carried.firstCounter;
    return carried.forebears.some(
      author => start < (ends.get(streamOf({ ...change, carried: { ...carried, author } })) ?? 0),
    );
  };
  return current.every(({ carried }) => carried.forebears.length === 0) && old.some(overlaps);
}

type ValuesChange = Extract<Change, { type: 'document' }>;

/** What blanking leaves as it is. It turns a deleted counter's decrements into increments. */
const shapeOf = (change: Change): string =>
  JSON.stringify([
    change.end,
    editsOf([change]).map(({ container, ops }) => [
      container.kind,
      ops.map(op => [op.type === 'decrement' ? 'increment' : op.type, 'stamp' in op && op.stamp]),
    ]),
  ]);
const additionsOf = (change: Change) =>
  editsOf([change]).flatMap(({ container, ops }) =>
    container.kind === setKind.code ? (ops as readonly ORSetOp[]).filter(op => op.type === 'add') : [],
  );

/** Blanking may replace a key by its erased name, and an erased name by another. */
function hasSamePaths(known: Change, change: Change): boolean {
  const [blanked = [], written = []] = [known, change].map(one =>
    editsOf([one]).flatMap(({ container }) => pathOf(container)),
  );
  return blanked.every((key, at) => [key, written[at] ?? ''].some(isErasedName) || key === written[at]);
}

/** Whether `known`, which may be blanked, is `change`. */
function isCopyOf(known: Change, change: Change): boolean {
  const added = additionsOf(change);
  const isBlank = (value: unknown): boolean => typeof value === 'string' && value.startsWith('\0');
  return (
    shapeOf(known) === shapeOf(change) &&
    hasSamePaths(known, change) &&
    additionsOf(known).every(({ value }, at) => isBlank(value) || isSame(value, added[at]?.value))
  );
}

/**
 * If the base knows only one copy of a profile, the other has used the same ids for other edits. `clashing`: those
 * of `old` to named values, with all that follows them. `side`: `old` as that copy has seen it.
 */
export function clashesWith(current: readonly Change[], old: readonly Change[]) {
  const ofValues = (change: Change): change is ValuesChange => change.type === 'document';
  const startOf = (change: ValuesChange): string =>
    `${streamOf(change)} ${String(change.batch.firstCounter)}`;
  const known = new Map(current.filter(ofValues).map(change => [startOf(change), change]));
  const ends = new Map<string, number>();
  for (const change of known.values())
    ends.set(streamOf(change), Math.max(change.end, ends.get(streamOf(change)) ?? 0));
  const clashing = new Set<Change>();
  /** By stream: the first counter that clashes. */
  const forks = new Map<string, number>();
  for (const change of old.filter(ofValues)) {
    const stream = streamOf(change);
    const { firstCounter } = change.batch;
    const twin = known.get(startOf(change));
    if (firstCounter < (ends.get(stream) ?? 0) ? twin && isCopyOf(twin, change) : !forks.has(stream))
      continue;
    clashing.add(change);
    forks.set(stream, Math.min(firstCounter, forks.get(stream) ?? Infinity));
  }
  // A disk may have the edits of both copies.
  const isOverlaid = (change: Change): boolean =>
    ofValues(change) &&
    change.end > (forks.get(streamOf(change)) ?? Infinity) &&
    [...clashing].some(
      other =>
        ofValues(other) &&
        streamOf(other) === streamOf(change) &&
        other.batch.firstCounter < change.end &&
        change.batch.firstCounter < other.end,
    );
  return {
    clashing,
    side: clashing.size === 0 ? old : old.filter(change => clashing.has(change) || !isOverlaid(change)),
  };
}
