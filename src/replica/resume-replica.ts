/** Opens a replica from the snapshot of a short log. A new space does not load this. */
import { replicaIdOf } from '../base/ids.ts';
import type { DamagedRecord, StoredBatch, StoredSpace } from '../storage/store.ts';
import type { ReplicaConfig } from './config.ts';
import { decodeSpaceState, hasPrefixOf } from './disk/decode-snapshot.ts';
import { ResumedLog } from './disk/resumed-log.ts';
import { SnapshotProof } from './disk/snapshot-proof.ts';
import type { SpaceState } from './disk/snapshot.ts';
import { decodeStored } from './disk/stored-batches.ts';
import type { Wiring } from './wiring.ts';
import { Replica } from './replica.ts';

/** Records in one read: about five milliseconds to read and hash. */
const readRecords = 100;

/**
 * Opens the replica from a snapshot: people can write while the log is read. Undefined if there is
 * no snapshot, or if anything about it or the disk is wrong. Then everything is loaded, and
 * `openReplica` sorts it out.
 */
export function resumeReplica(
  config: Omit<ReplicaConfig, 'replicaId' | 'incarnation'>,
  stored: StoredSpace,
  incarnationMin = 0,
): Replica | undefined {
  const { crypto, device, keys, tabIndex, gate } = config;
  const { snapshot } = stored;
  if (snapshot === undefined || stored.damaged.length > 0) return undefined;
  const state = decodeSpaceState(snapshot.state);
  const { batches, refused } = decodeStored(config, stored.batches);
  if (!state.ok || refused.length > 0) return undefined;
  const { keyHash, ids, logs } = state.value;
  if (String(keyHash) !== String(gate?.keyHash)) return undefined;
  const counting = gate?.open(batches, id => hasPrefixOf(ids, id), logs) ?? batches;
  const resumed = ResumedLog.of(state.value, snapshot, counting);
  if (resumed === undefined) return undefined;
  const idOf = (incarnation: number) =>
    replicaIdOf(crypto, device.deviceKey, keys.spaceId, tabIndex, incarnation);
  // The writer of the snapshot knew which of this tab's logs may continue.
  const { writer, incarnation: last } = state.value;
  const least = gate?.incarnationOf(incarnationMin) ?? incarnationMin;
  const from = idOf(last) === writer ? Math.max(last, least) : least;
  const incarnation = lastBegun(from, later => stored.heads.some(row => row.replicaId === idOf(later)));
  const replicaId = idOf(incarnation);
  const head = stored.heads.find(row => row.replicaId === replicaId);
  if (head?.batchId !== resumed.tailOf(replicaId)?.id) return undefined;
  const replica = new Replica({ ...config, replicaId, incarnation }, stored, wiring =>
    restore(wiring, stored, state.value, resumed),
  );
  return replica.inspect(({ loader }) => loader.snapshotProof) && replica;
}

/** How many incarnations a disk may lose in a row while it has an older snapshot. */
const begunAhead = 32;

/**
 * A later log of this tab index may have replaced and closed the log of the snapshot's writer, after the
 * snapshot was made.
 */
function lastBegun(from: number, isBegun: (incarnation: number) => boolean): number {
  for (let incarnation = from + begunAhead; incarnation > from; incarnation--)
    if (isBegun(incarnation)) return incarnation;
  return from;
}

/**
 * The batches in `stored` come on top of the snapshot. No proof begins if the saved documents
 * cannot be read.
 */
function restore(wiring: Wiring, stored: StoredSpace, state: SpaceState, resumed: ResumedLog): void {
  const { config, output, ownLog, devices, writeQueue, hybridClock, delivery, commits } = wiring;
  const { documents } = delivery;
  wiring.loader.resumed = resumed;
  if (documents.restore(state.documents) !== undefined) return;
  for (const { replicaId, deviceKey } of state.logs) devices.certify(replicaId, deviceKey);
  hybridClock.observe(state.stamp, config.clock.wallMs());
  ownLog.load(stored.heads);
  for (const batch of resumed.since) delivery.loaded(batch);
  documents.goOnAt(resumed.tailOf(config.replicaId)?.nextCounter ?? 0);
  writeQueue.holdsAll(resumed.covered);
  devices.load(resumed.clock, stored.outbox);
  commits.scrubber.found(stored.damaged);
  wiring.loader.snapshotProof = new SnapshotProof(
    {
      newToken: output.newToken,
      rest: token => output.emit({ type: 'rest', token }),
      ask: (token, after) => output.emit({ type: 'scrub', token, after, recordsMax: readRecords }),
      load: (batches, damaged) => reread(wiring, batches, damaged, resumed),
      read: () => finishReading(wiring, resumed),
      delivered: () => wiring.log.delivered,
      newDocuments: () => delivery.newDocuments(),
      refuted: () => {
        output.refusals.add('snapshot refuted');
        commits.snapshots.drop(config.clock.monotonicMs());
        wiring.askToReopen();
      },
      proven: () => output.emit({ type: 'status-changed' }),
    },
    resumed.snapshot,
    state.documents,
  );
  output.drain();
}

/**
 * Reads the log behind a snapshot. It leaves out what has come since this replica opened: the
 * author or the next opening brings that.
 */
function reread(
  wiring: Wiring,
  stored: readonly StoredBatch[],
  damaged: readonly DamagedRecord[],
  resumed: ResumedLog,
): void {
  const { config, output, log, writeQueue } = wiring;
  const { gate } = config;
  const batches = wiring.loader.decode(stored).filter(batch => {
    const isCovered = batch.sequence < (resumed.covered.get(batch.replicaId) ?? 0);
    if (gate === undefined || !isCovered) return isCovered;
    // A removed device may have another batch under a number that counts.
    const counts = resumed.has(batch.id);
    if (counts) gate.note(batch);
    else gate.setAside(batch);
    return counts;
  });
  log.load(batches, batch => writeQueue.holds(batch));
  for (const { kind } of damaged) output.refusals.add(`stored ${kind} damaged`);
  output.emit({ type: 'status-changed' });
}

/** The log has everything that was on the disk. False if it contradicts the snapshot. */
function finishReading(wiring: Wiring, resumed: ResumedLog): boolean {
  const { output, log, delivery, commits } = wiring;
  if (delivery.isOutdated || !resumed.isBorneOutBy(log)) return false;
  wiring.loader.resumed = undefined;
  for (const batch of resumed.own) log.append(batch, () => undefined);
  commits.snapshots.resumed(resumed.snapshot);
  wiring.logRead();
  output.emit({ type: 'status-changed' });
  return true;
}
