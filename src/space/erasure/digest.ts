/**
 * Streams the old part of a long log into the form that erasing it (conversion.ts) needs: its operations,
 * with consecutive keystrokes joined. A million keystrokes are then some ten thousand operations, and the
 * batches themselves are never all in memory.
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { HybridLogicalClock, type HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import type { Batch } from '../../sync/batch.ts';
import type { LogTail } from '../../sync/branches.ts';
import type { StoredIndex } from '../../sync/delivery-order.ts';
import { generationOf } from '../../sync/generation.ts';
import { Numbers } from '../../sync/numbers.ts';
import { rangesOf } from '../../sync/packs/key.ts';
import { countersOf } from '../../sync/spot.ts';
import { LogReader, detached } from '../reading/log-reader.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { type DiskLog, readLog } from './disk-log.ts';
import { apply, changesIn, joined, streamOf, type Change } from './operations.ts';

/**
 * The first `storedIndex.size` batches of a replica's log. All of them count, are stored, and will be erased.
 */
export interface Digest {
  readonly storedIndex: StoredIndex;
  readonly logs: ReadonlyMap<ReplicaId, { readonly logIndexes: Numbers; tail: LogTail }>;
  /** Those that were not refused. Each document's are in causal order. */
  readonly changes: readonly Change[];
  /** The batches that are no edits. */
  readonly records: readonly Batch[];
  readonly stamp: HybridTime;
}

/**
 * The disk without the packs (compressed runs of batches) that the digest stands for. Undefined if every
 * batch must be read instead: the log is short or damaged, or a fork is known, which renames operations.
 * `progress`: from 0 to 1.
 */
export async function readDigest(
  { platform, driver, replica, keys }: SpaceRuntime,
  generation: number,
  progress: (share: number) => void,
): Promise<{ readonly digest: Digest; readonly rest: DiskLog } | undefined> {
  if (replica.history === undefined || replica.forkedDevices.size > 0) return undefined;
  const reader = await LogReader.open(driver, replica);
  const { log } = reader;
  const size = [...log.clock.keys()]
    .map(name => log.logIndexIn(name, 0))
    .filter(logIndex => generationOf(log.at(logIndex)) >= generation)
    .reduce((least, logIndex) => Math.min(least, logIndex), replica.history.summary.count);
  const isWithin = (key: string): boolean =>
    rangesOf(key).every(
      ({ replicaId, from, count }) => from > 0 && log.logIndexIn(replicaId, from + count - 1) < size,
    );
  const boundaries = boundariesIn(await readLog(platform, keys, isWithin), generation);
  if (boundaries === undefined) return undefined;

  const documents = replica.historyPort.newDocuments();
  const logs = new Map<ReplicaId, { logIndexes: Numbers; tail: LogTail }>();
  const changes: Change[] = [];
  const records: Batch[] = [];
  const stamps = new HybridLogicalClock();
  const wallMs = platform.clock.wallMs();
  /** By pack: how many of its batches were read. */
  const counts = new Map<string | undefined, number>();
  let done = 0;
  for await (const some of reader.stream(0, size)) {
    // Single keystrokes take much memory, so none are kept beyond one read.
    const unjoined = new Map<DocumentId, Change[]>();
    for (const { batch, logIndex } of some) {
      const { logIndexes = new Numbers(), tail } = logs.get(batch.replicaId) ?? {};
      logIndexes.push(logIndex);
      logs.set(batch.replicaId, {
        logIndexes,
        tail: { id: batch.id, nextCounter: (tail?.nextCounter ?? 0) + countersOf(batch) },
      });
      counts.set(batch.pack?.key, (counts.get(batch.pack?.key) ?? 0) + 1);
      stamps.observe(batch.stamp, wallMs);
      if (batch.body.type !== 'operations') records.push(detached(batch));
      for (const change of changesIn(batch, { log, documents })) {
        if (!apply(documents, change)) continue;
        const waiting = unjoined.get(change.carried.documentId) ?? [];
        unjoined.set(change.carried.documentId, waiting);
        waiting.push(change);
        if (boundaries.has(endOf(change))) changes.push(...joined(waiting.splice(0)));
      }
    }
    for (const waiting of unjoined.values()) changes.push(...joined(waiting));
    done += some.length;
    progress(done / size);
  }
  if (done < size || log.forked.size > 0) return undefined;

  // Sequence numbers do not prove what a pack holds: another tab may have stored a branch that this one has
  // not seen.
  const isDigested = (key: string): boolean =>
    isWithin(key) && counts.get(key) === rangesOf(key).reduce((sum, { count }) => sum + count, 0);
  const rest = await readLog(platform, keys, isDigested);
  if (boundariesIn(rest, generation)?.size !== boundaries.size) return undefined;
  const storedIndex: StoredIndex = {
    size,
    at: logIndex => log.at(logIndex),
    logIndexOf: (id, batch) =>
      [log.delivered.logIndexOf(id, batch)].find((logIndex = size) => logIndex < size),
  };
  return { digest: { storedIndex, logs, changes, records, stamp: stamps.last }, rest };
}

const endOf = (change: Change): string => `${streamOf(change)} ${String(change.end)}`;

/**
 * Where the changes of the new generation end. Nothing is joined across these, so a change is either wholly known
 * there, or not at all. Undefined if that generation knows of a fork.
 */
function boundariesIn({ all }: DiskLog, generation: number): Set<string> | undefined {
  const current = all
    .filter(batch => generationOf(batch) >= generation)
    .flatMap(batch => [...changesIn(batch)]);
  return current.some(({ carried }) => carried.forebears.length > 0)
    ? undefined
    : new Set(current.map(endOf));
}
