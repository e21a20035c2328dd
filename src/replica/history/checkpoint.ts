/**
 * A checkpoint is the snapshot of a long log (PACK6). Beside the documents it has all that the log keeps
 * in memory, so a replica syncs from it at once. It is not replayed: the device has verified these
 * batches itself, and the record has a checksum.
 */
import { decode, readSome, Writer, type Reader } from '../../base/codec.ts';
import { batchIdBytes, idBytes, type BatchId, type DocumentId, type ReplicaId } from '../../base/ids.ts';
import { counterMax } from '../../base/limits.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import { decodeBatch, type Batch } from '../../sync/batch.ts';
import type { Branch } from '../../sync/branches.ts';
import { decodeSpaceState } from '../disk/decode-snapshot.ts';
import { encodeSpaceState, type SpaceState } from '../disk/snapshot.ts';
import type { Wiring } from '../wiring.ts';
import type { BatchIndex } from './batch-index.ts';
import { noForks, readForks, writeForks } from './checkpoint-forks.ts';
import { checkpointVersion } from './history.ts';
import type { Segments } from './segments.ts';
import { concatBytes } from '../../base/bytes.ts';

/** The key of the segments among the caches. No document has this id. */
const segmentsCacheId = 'f'.repeat(32) as DocumentId;

/** What a checkpoint has beyond a snapshot. */
export interface CheckpointExtras {
  readonly index: BatchIndex;
  readonly segments: Segments;
  /** `longLogBatches`, or less in a simulation. */
  readonly unit: number;
  /**
   * The packs (compressed runs of batches) with branches that the log has, by `shortKeyOf`. A clock
   * cannot say that opening may skip them.
   */
  packsOfBranches(): string[];
  /** The batches that are read at every opening, in the order of delivery. */
  readonly records: Batch[];
  /** What a user of a document has derived from it, such as the merged state of a `Y.Doc`. */
  readonly caches: Map<DocumentId, Uint8Array>;
}

/** Access records, names, certificates that close a log, and whatever a later version may add. */
export const isRecord = ({ body }: Batch): boolean =>
  body.type === 'certificate' ? body.closes !== undefined : body.type !== 'operations';

const versionWithBlocks = 4;
/** Version 5 had the same form, with node keys that were not renamed (SYNC55). Its log is replayed instead. */
const versionWithForks = 8;
/** A reader's: version 4, after the hash of its floor. */
const versionWithFloor = 7;
const keyBytes = 17;

export const isCheckpoint = ([version = 0]: Uint8Array): boolean =>
  [checkpointVersion, versionWithBlocks, versionWithForks, versionWithFloor].includes(version);

function writeKeys(writer: Writer, keys: readonly string[]): void {
  writer.varUint(keys.length);
  for (const key of keys) writer.id(key);
}

const readKeys = (reader: Reader): string[] => readSome(reader, reader.left, () => reader.id(keyBytes));

/** The log index of the first fingerprint that a checkpoint has. */
function firstStored({ index, unit }: CheckpointExtras, log: BatchLog): number {
  const branches = [...log.forked.keys()].flatMap(author => log.branchesOf(author));
  const forkIndexes = branches.flatMap(({ parent, logIndexes }) => (parent ? (logIndexes.at(0) ?? []) : []));
  return Math.min(Math.max(index.knownFrom, index.size - 4 * unit), ...forkIndexes);
}

function writeUnknown(writer: Writer, index: BatchIndex, knownFrom: number, records: readonly Batch[]): void {
  writer.varUint(1).bytes(new Uint8Array(keyBytes)).varUint(knownFrom);
  const closed = records
    .flatMap(({ body }) => (body.type === 'certificate' ? (body.closes ?? []) : []))
    .map(id => ({ id, logIndex: index.logIndexOf(id) ?? Infinity }))
    .filter(({ logIndex }) => logIndex < knownFrom);
  writer.varUint(closed.length);
  for (const { id, logIndex } of closed) writer.id(id).varUint(logIndex);
}

function readUnknown(reader: Reader) {
  let knownFrom = 0;
  readSome(reader, reader.left, () => {
    reader.skip(keyBytes);
    knownFrom += reader.varUint(counterMax);
  });
  const closed = readSome(reader, reader.left, () => ({
    id: reader.id(batchIdBytes) as BatchId,
    logIndex: reader.varUint(knownFrom - 1),
  }));
  return { knownFrom, closed };
}

export function encodeCheckpoint(state: SpaceState, extras: CheckpointExtras, log: BatchLog): Uint8Array {
  const { index, segments, records, caches } = extras;
  const version = log.forked.size > 0 ? versionWithForks : versionWithBlocks;
  const writer = log.floor
    ? new Writer().byte(versionWithFloor).id(log.floor.hash)
    : new Writer().byte(version);
  if (version === versionWithForks) writeKeys(writer, extras.packsOfBranches());
  const knownFrom = firstStored(extras, log);
  writeUnknown(writer, index, knownFrom, records);
  if (version === versionWithForks) writeForks(writer, log);
  const encoded = encodeSpaceState(state);
  const head = writer.varUint(encoded.length).finish();
  writer.varUint(index.logs.length);
  for (const { replicaId, incarnation } of index.logs) writer.id(replicaId).varUint(incarnation);
  index.write(writer, knownFrom);
  writer.varUint(records.length);
  for (const { bytes } of records) writer.varBytes(bytes);
  writer
    .varUint(caches.size + 1)
    .id(segmentsCacheId)
    .varBytes(segments.encode());
  for (const [documentId, bytes] of caches) writer.id(documentId).varBytes(bytes);
  return concatBytes(head, encoded, writer.finish());
}

/**
 * Fills an empty replica and empty `extras`. Undefined if the checkpoint is malformed: both must then be thrown
 * away. The caller must check that its batches count under the replica's key.
 */
export function restoreCheckpoint(
  wiring: Wiring,
  bytes: Uint8Array,
  extras: CheckpointExtras,
): SpaceState | undefined {
  const { config, log, delivery, devices, writeQueue } = wiring;
  const { index } = extras;
  const read = decode(bytes, reader => readCheckpoint(wiring, reader, extras));
  if (!read.ok) return undefined;
  const { state, ends, stems, forks } = read.value;
  // Only a fingerprint tells the batches of two branches apart.
  if (forks.branches.some(({ logIndexes }) => (logIndexes.at(0) ?? Infinity) < index.knownFrom))
    return undefined;
  delivery.documents.restoreLazily(state.documents);

  for (const record of extras.records) config.gate?.note(record);
  const tails = new Map(state.logs.map(({ replicaId, id, nextCounter }) => [replicaId, { id, nextCounter }]));
  for (const { name, logIndexes } of stems) log.resume(name, logIndexes, tails.get(name));
  for (const { name, logIndexes, parent } of forks.branches)
    log.resume(name, logIndexes, tails.get(name), parent);
  for (const { replicaId: name, id, deviceKey } of ends) {
    const { author, base, logIndexes } = log.branchNamed(name) as Branch;
    index.pin(id, logIndexes.at(-1) as number);
    devices.certify(author, deviceKey);
    devices.branched(author, name, base);
  }
  for (const heads of [log.frontier, writeQueue.heads]) {
    heads.clear();
    for (const id of state.frontier) heads.add(id);
  }
  log.delivered.useStoredIndex(extras.index);
  log.delivered.putBack(extras.records);
  for (const record of extras.records) index.learn(record);
  if (forks.branches.length > 0)
    log.pasts.restore(
      forks.steps.map(({ logIndex, past }) => ({
        logIndex,
        past: new Set(past.flatMap(name => log.branchNamed(name) ?? [])),
      })),
    );
  for (const record of extras.records) {
    log.closedLogs.note(record);
    wiring.admission.found(record);
  }
  writeQueue.holdsAll(log.clock);
  wiring.hybridClock.observe(state.stamp, config.clock.wallMs());
  wiring.commits.snapshots.resumed(log.clock);
  delivery.documents.goOnAt(log.tailOf(config.replicaId)?.nextCounter ?? 0);
  return state;
}

/** As `CheckpointExtras.packsOfBranches`. */
export function packsOfBranchesIn(checkpoint: Uint8Array): string[] {
  let keys: string[] = [];
  decode(checkpoint, reader => {
    if (reader.byte() === versionWithForks) keys = readKeys(reader);
  });
  return keys;
}

function readCheckpoint(
  { config, log }: Wiring,
  reader: Reader,
  { index, segments, records, caches }: CheckpointExtras,
) {
  // Copies, since a view would keep the whole record in memory.
  const part = (): Uint8Array => reader.varBytes(reader.left).slice();
  const version = reader.byte();
  const floor = version === versionWithFloor ? reader.id(idBytes) : undefined;
  if (floor !== log.floor?.hash || (floor === undefined && config.gate?.isAboveFloor === true))
    reader.fail('another floor');
  if (version === versionWithForks) readKeys(reader);
  const { knownFrom, closed } =
    version >= versionWithBlocks ? readUnknown(reader) : { knownFrom: 0, closed: [] };
  const forks = version === versionWithForks ? readForks(reader) : noForks;
  const state = decodeSpaceState(part());
  if (!state.ok) reader.fail(state.reason);
  // The index has only the batches above a floor.
  const ends = state.value.logs
    .map(end => ({ ...end, count: end.count - (log.floor?.clock.get(end.replicaId) ?? 0) }))
    .filter(({ count }) => count > 0);
  const counts = new Map(ends.map(({ replicaId, count }) => [replicaId, count]));
  const logs = readSome(reader, reader.left, () => {
    const replicaId = reader.id(idBytes) as ReplicaId;
    const count = forks.branches
      .filter(({ author }) => author === replicaId)
      .reduce((sum, { logIndexes }) => sum + logIndexes.length, counts.get(replicaId) ?? 0);
    return { replicaId, incarnation: reader.varUint(counterMax), count };
  });
  const stems = index.read(reader, logs, knownFrom).map((logIndexes, at) => {
    const { replicaId: name, count } = logs[at] as (typeof logs)[number];
    if (logIndexes.length !== count) reader.fail('the index does not match the logs');
    // A stem is delivered before any of its branches.
    if (count !== counts.get(name)) logIndexes.cut(counts.get(name) ?? 0);
    return { name, logIndexes };
  });
  for (const { id, logIndex } of closed) index.pin(id, logIndex);
  const names = new Set(
    [...stems, ...forks.branches].flatMap(({ name, logIndexes }) => (logIndexes.length > 0 ? name : [])),
  );
  if (ends.length !== names.size || !ends.every(({ replicaId }) => names.delete(replicaId)))
    reader.fail('the index does not match the logs');
  for (const bytes of readSome(reader, reader.left, part)) {
    const record = decodeBatch(config.crypto, bytes);
    records.push(record.ok ? record.value : reader.fail(record.reason));
  }
  readSome(reader, reader.left, () => caches.set(reader.id(idBytes) as DocumentId, part()));
  segments.restore(caches.get(segmentsCacheId));
  caches.delete(segmentsCacheId);
  return { state: state.value, ends, stems, forks };
}
