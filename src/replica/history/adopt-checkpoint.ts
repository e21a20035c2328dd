/**
 * Makes a checkpoint (a signed state of the space, without its history) for a joiner, and continues a
 * joiner's log with one (START1). The batches that it covers get log indexes like any others, but are
 * **unverified**: neither memory nor disk has them yet. So the joiner syncs and writes as usual, on the same
 * links.
 */
import { assert } from '../../base/assert.ts';
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import { namedBy, type Batch } from '../../sync/batch.ts';
import { Numbers, span } from '../../sync/numbers.ts';
import { counterAfter } from '../../sync/spot.ts';
import type { Wiring } from '../wiring.ts';
import type { BatchIndex } from './batch-index.ts';
import { sizeClassOf, sizeClasses } from './index-format.ts';
import { type CheckpointExtras, isRecord } from './checkpoint.ts';
import type { SharedCheckpoint } from './shared-checkpoint.ts';

/** The log indexes `from <= logIndex < to`. */
export interface UnverifiedRange {
  readonly from: number;
  readonly to: number;
  /** For each log of the checkpoint of which the joiner had the beginning: how much, and its last batch. */
  readonly held: ReadonlyMap<ReplicaId, { readonly count: number; readonly id: BatchId }>;
}

/** A checkpoint of all that is delivered. Undefined if a log has forked, or an own edit is not stored yet. */
export function shareCheckpoint(
  { log, commits, delivery, writeQueue }: Wiring,
  { index, records }: CheckpointExtras,
): SharedCheckpoint | undefined {
  if (log.forked.size > 0 || delivery.documents.hasPending || writeQueue.ownUnstored > 0) return undefined;
  const state = commits.snapshots.stateOf(delivery.documents);
  if (state === undefined) return undefined;
  const { unstored } = writeQueue;
  const names = [...log.clock.keys()];
  assert(
    index.logs.every(({ replicaId }, at) => names[at] === replicaId),
    'clock and index list the logs in one order',
  );
  const order = new Uint16Array(log.delivered.length);
  order.set(index.order);
  order.set(
    unstored.map(batch => sizeClasses * names.indexOf(batch.replicaId) + sizeClassOf(batch)),
    index.size,
  );
  const incarnations = names.map(name => log.at(log.logIndexIn(name, 0)).incarnation);
  return { state, incarnations, order, records: [...records, ...unstored.filter(isRecord)] };
}

/**
 * Returns why it cannot be adopted, or a function that does so, to be called in the same turn. The disk must have
 * every delivered batch, and nothing may be pending.
 */
export function planAdoption(
  wiring: Wiring,
  shared: SharedCheckpoint,
  extras: CheckpointExtras,
): string | (() => UnverifiedRange) {
  const { log, delivery, config } = wiring;
  if (config.gate?.isAboveFloor === true) return 'a reader starts from the floor';
  if (!log.delivered.isWhole || log.forked.size > 0) return 'the log is too far along';
  const held = new Map<ReplicaId, { count: number; id: BatchId }>();
  for (const end of shared.state.logs) {
    const count = Math.min(end.count, log.clock.get(end.replicaId) ?? 0);
    if (count === 0) continue;
    const { id } = log.delivered.at(log.logIndexIn(end.replicaId, count - 1)) as Batch;
    const isSame =
      count < end.count
        ? end.replicaId !== config.replicaId
        : id === end.id && counterAfter(id, log.delivered) === end.nextCounter;
    if (!isSame) return 'it contradicts the log';
    held.set(end.replicaId, { count, id });
  }
  const documents = delivery.newDocuments();
  const refusal = documents.restore(shared.state.documents);
  if (refusal !== undefined) return refusal;
  const ownEnd = shared.state.logs.find(({ replicaId }) => replicaId === config.replicaId)?.nextCounter ?? 0;
  if (
    [...documents.textIds()].some(
      id => (documents.text(id).tree.agents.get(config.replicaId)?.end ?? 0) > ownEnd,
    )
  )
    return 'it has words in our name';
  return () => {
    const from = log.delivered.length;
    const later = log.delivered
      .inMemory()
      .filter(({ replicaId, sequence }) => sequence >= (held.get(replicaId)?.count ?? 0));
    const records = shared.records.filter(
      ({ replicaId, sequence }) => sequence >= (held.get(replicaId)?.count ?? 0),
    );
    extendLog(wiring, shared, extras.index);
    const heads = new Set([...shared.state.frontier, ...later.map(({ id }) => id)]);
    for (const id of later.flatMap(namedBy)) heads.delete(id);
    for (const set of [log.frontier, wiring.writeQueue.heads]) {
      set.clear();
      for (const id of heads) set.add(id);
    }
    log.delivered.putBack(records);
    for (const record of records) {
      extras.records.push(record);
      config.gate?.note(record);
      log.closedLogs.note(record);
      wiring.admission.found(record);
    }
    wiring.writeQueue.holdsAll(log.clock);
    wiring.hybridClock.observe(shared.state.stamp, config.clock.wallMs());
    delivery.replaceDocuments(documents, later);
    return { from, to: log.delivered.length, held };
  };
}

function extendLog(
  { log, devices, config, inbox }: Wiring,
  { state, order, incarnations }: SharedCheckpoint,
  index: BatchIndex,
): void {
  const { logs } = state;
  const heldCounts = Uint32Array.from(logs, ({ replicaId }) => log.clock.get(replicaId) ?? 0);
  const logIndexes = logs.map(({ count }) => new Uint32Array(count));
  const entries = fillLogIndexes(order, heldCounts, logIndexes, index.size);
  index.addUnknown(
    entries,
    logs.map(({ replicaId }, at) => ({ replicaId, incarnation: incarnations[at] as number })),
  );
  for (const [at, { replicaId, count, id, nextCounter, deviceKey }] of logs.entries()) {
    const heldCount = heldCounts[at] as number;
    if (heldCount >= count) continue;
    const ofLog = logIndexes[at] as Uint32Array<ArrayBuffer>;
    ofLog.set(span(0, heldCount).map(sequence => log.logIndexIn(replicaId, sequence)));
    log.resume(replicaId, new Numbers(ofLog, count), { id, nextCounter });
    index.pin(id, ofLog[count - 1] as number);
    devices.certify(replicaId, deviceKey);
    config.gate?.certify(replicaId, deviceKey);
    inbox.certified(replicaId);
  }
  log.delivered.extendToStoredIndex();
}

/** Gives each batch that is not held the next log index from `first` on. Returns the entries of those. */
function fillLogIndexes(
  order: Uint16Array,
  heldCounts: Uint32Array,
  logIndexes: readonly Uint32Array[],
  first: number,
): Uint16Array {
  const entries = new Uint16Array(order.length);
  const sequences = new Uint32Array(logIndexes.length);
  let added = 0;
  for (const entry of order) {
    const log = (entry / sizeClasses) | 0;
    const sequence = sequences[log] as number;
    sequences[log] = sequence + 1;
    if (sequence < (heldCounts[log] as number)) continue;
    (logIndexes[log] as Uint32Array)[sequence] = first + added;
    entries[added++] = entry;
  }
  return entries.subarray(0, added);
}
