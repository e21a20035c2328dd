/** Reads a replica's log for a backup, and finds out whether damage has left it incomplete. */
import type { ReplicaId } from '../../base/ids.ts';
import type { SpaceKeys } from '../../base/space-keys.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Replica } from '../../replica/replica.ts';
import { type Backup, encodeBackupHead, encodeBackupItems } from '../../sync/backup.ts';
import { type Batch, isPack, isSigned } from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { Item } from '../../sync/packs/items.ts';
import { LogReader, UnreadableLog } from '../reading/log-reader.ts';
import type { Watched } from '../until.ts';
import { encryptBlob } from './encrypted-backup.ts';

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

export interface LogSource {
  readonly driver: Watched;
  readonly replica: Replica;
  readonly keys: SpaceKeys;
}

/** What the disk has beyond `since`, in memory. Rejects with `UnreadableLog`. */
export async function copyLog(source: LogSource, since: ReadonlyVectorClock = new Map()): Promise<LogCopy> {
  const batches: Uint8Array[] = [];
  const { head, missing } = await streamLog(source, since, items => batches.push(...items));
  return { backup: { ...head, batches }, missing };
}

/**
 * Like `copyLog`, as an encrypted file. A browser keeps the parts of a `Blob` outside the page, and on disk
 * if they are large. `progress` gets the share that is done, from 0 to 1.
 */
export async function encryptLog(
  source: LogSource,
  since: ReadonlyVectorClock,
  progress?: (share: number) => void,
  extras?: Uint8Array,
) {
  const parts: Blob[] = [];
  let count = 0;
  let hasPacks = false;
  const { head, missing } = await streamLog(source, since, (items, share) => {
    parts.push(new Blob([encodeBackupItems(items)]));
    count += items.length;
    hasPacks ||= items.some(isPack);
    progress?.(share);
  });
  if (extras !== undefined) parts.push(new Blob([encodeBackupItems([extras])]));
  const plain = new Blob([encodeBackupHead(head, count), ...parts]);
  return {
    file: await encryptBlob(nobleCrypto, source.keys.storage, plain, hasPacks),
    clock: head.clock,
    missing,
  };
}

async function streamLog(
  { driver, replica, keys }: LogSource,
  since: ReadonlyVectorClock,
  write: (items: readonly Uint8Array[], share: number) => void,
): Promise<{ readonly head: Omit<Backup, 'batches'>; readonly missing: number }> {
  requireMoved(replica);
  const reader = await LogReader.open(driver, replica);
  const { log } = reader;
  const { gate, history } = replica;
  const clock = new Map(replica.durableClock);
  const from = log.firstBeyond(since);
  const to = log.firstBeyond(clock);
  // A device can follow an access list before that is in its stored log. Without the list, no batch of the
  // file would count.
  const stored = new Set([...(history?.records ?? replica.storedBeyond(new Map()))].map(({ id }) => id));
  const unlogged = gate?.records.filter(record => !gate.isLogged(record, stored)) ?? [];
  const writtenPacks = new Set<string>();
  const isWritten = (batch: Batch): boolean =>
    batch.body.type !== 'record' && writtenPacks.has(batch.pack?.key ?? '');
  let unread = Math.max(0, to - from);
  for await (const some of reader.stream(from, to)) {
    unread -= some.length;
    const batches = some
      .map(({ batch }) => batch)
      .filter(batch => batch.sequence >= (since.get(log.nameOf(batch)) ?? 0) && !isWritten(batch));
    // An unsigned batch brings its whole pack, which may reach into the next reads.
    for (const batch of batches) if (batch.pack && !isSigned(batch)) writtenPacks.add(batch.pack.key);
    const items = history?.itemsOf(batches).flatMap(withRecords) ?? batches;
    write(
      items.map(({ bytes }) => bytes),
      1 - unread / (to - from),
    );
  }
  write(
    unlogged.map(({ batch }) => batch.bytes),
    1,
  );
  // Until a snapshot is proven, the clock is its claim, and nothing counts as lost.
  const missing = Math.max(unread, replica.status().lost) + replica.undeliveredCount || replica.lacks(clock);
  // A file of selected changes has served its purpose if its receiver reaches the clock.
  if (missing > 0 && since.size === 0) clock.set(missingEntry, missing);
  return { head: { spaceId: keys.spaceId, since, clock }, missing };
}

/** Records are repeated outside their packs, since access lists are read before anything else. */
const withRecords = (item: Item): (Item | Batch)[] => [
  item,
  ...(isPack(item.bytes) ? item.batches.filter(({ body }) => body.type === 'record') : []),
];

/**
 * A file that is written before the move to the new generation would hold erased history, and its link would
 * refuse it (ERASE3).
 */
export function requireMoved({
  gate,
}: {
  readonly gate?: { readonly isBehind?: boolean } | undefined;
}): void {
  if (gate?.isBehind === true)
    throw new UnreadableLog('history is being erased, and this device has yet to get the new copy');
}
