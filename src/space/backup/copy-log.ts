/** Reads a replica's log for a backup, and finds out whether damage has left it incomplete. */
import type { ReplicaId } from '../../base/ids.ts';
import type { SpaceKeys } from '../../base/space-keys.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Backup } from '../../sync/backup.ts';
import type { Watched } from '../until.ts';
import { readWholeLog, requireMoved } from './whole-log.ts';

/**
 * In the clock of an incomplete file, this entry counts the missing batches. No log has that id, so no
 * import reaches the clock, and every version reports the file as incomplete.
 */
export const missingEntry = '0'.repeat(32) as ReplicaId;

export interface LogCopy {
  readonly backup: Backup;
  /** Batches that the disk had, and that the copy lacks. Unless 0, it must not replace another copy. */
  readonly missing: number;
}

/** What the disk has beyond `since`. Rejects with `UnreadableLog`. */
export async function copyLog(
  {
    driver,
    replica,
    keys,
  }: { readonly driver: Watched; readonly replica: Replica; readonly keys: SpaceKeys },
  since: ReadonlyVectorClock = new Map(),
): Promise<LogCopy> {
  requireMoved(replica);
  await readWholeLog(driver, replica);
  const clock = new Map(replica.durableClock);
  // Until a snapshot is proven, the clock is its claim, and nothing counts as lost.
  const missing = replica.status().lost + replica.undeliveredCount || replica.lacks(clock);
  // A file of selected changes has served its purpose if its receiver reaches the clock.
  if (missing > 0 && since.size === 0) clock.set(missingEntry, missing);
  const batches = [...replica.batchesBeyond(since)];
  // A device can follow a lock before its disk has it in the log. Without the lock, no batch of the file would count.
  const { gate } = replica;
  const stored = new Set(
    [...replica.storedBeyond(new Map())].flatMap(({ id, body }) => (body.type === 'record' ? id : [])),
  );
  const unlogged = gate?.records.filter(record => !gate.isLogged(record, stored)) ?? [];
  batches.push(...unlogged.map(({ batch }) => batch.bytes));
  return { backup: { spaceId: keys.spaceId, since, clock, batches }, missing };
}
