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
