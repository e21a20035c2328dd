/**
 * Which changes a replica has, in 32 bytes. They are equal on two replicas if and only if both have the same
 * changes.
 *
 * A hash of the texts would cost their whole length each time, and could not tell two histories of one text
 * apart. But each log is a chain: a batch names the hash of the one before it, so the hash of the last one
 * stands for the whole log (Merkle 1987; Haber and Stornetta 1991). We hash the last batch of each log, in
 * the order of the replicas' ids.
 *
 * With thousands of logs we hash the batches that no other builds on. There are few of them once somebody has
 * written.
 *
 * The root in heartbeats (`write-queue.ts`) does the same for what the disk holds. While a disk is full or
 * slow, a screen shows more than that, and two screens that differ must not show the same fingerprint.
 */
import { utf8 } from '../../base/bytes.ts';
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import { clockSentMax } from '../../base/limits.ts';
import type { Crypto } from '../../base/ports.ts';
import type { BatchLog } from '../../sync/batch-log.ts';

export function fingerprintOf(
  crypto: Crypto,
  log: Pick<BatchLog, 'clock' | 'frontier'> & {
    tailOf(name: ReplicaId): { readonly id: BatchId } | undefined;
  },
): Uint8Array {
  if (log.clock.size > clockSentMax)
    return crypto.sha256(utf8(`peerloom fingerprint 2\n${[...log.frontier].sort().join('\n')}`));
  const ends = [...log.clock.keys()]
    .sort()
    .map(replicaId => `${replicaId}:${log.tailOf(replicaId)?.id ?? ''}`);
  return crypto.sha256(utf8(`peerloom fingerprint 1\n${ends.join('\n')}`));
}
