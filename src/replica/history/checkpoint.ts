/**
 * A checkpoint is the snapshot of a long log (PACK6). Beside the documents it has all that the log keeps
 * in memory, so a replica syncs from it at once. It is not replayed: the device has verified these
 * batches itself, and the record has a checksum.
 */
import { decode, readSome, Writer, type Reader } from '../../base/codec.ts';
import { batchIdBytes, idBytes, type BatchId, type DocumentId, type ReplicaId } from '../../base/ids.ts';
import { counterMax } from '../../base/limits.ts';
import { decodeBatch, type Batch } from '../../sync/batch.ts';
import type { Numbers } from '../../sync/numbers.ts';
import { decodeSpaceState } from '../disk/decode-snapshot.ts';
import { encodeSpaceState, type LogEnd, type SpaceState } from '../disk/snapshot.ts';
import type { Parts } from '../parts.ts';
import { blockKeyBytes, type BatchIndex } from './batch-index.ts';
import { checkpointVersion } from './history.ts';

/** What a checkpoint has beyond a snapshot. */
export interface CheckpointExtras {
  readonly index: BatchIndex;
  /** The batches that are read at every opening, in the order of delivery. */
  readonly records: Batch[];
  /** What a user of a document has derived from it, such as the merged state of a `Y.Doc`. */
  readonly caches: Map<DocumentId, Uint8Array>;
}

/** Locks, names, seals, and whatever a later version may add. */
export const isRecord = ({ body }: Batch): boolean =>
  body.type === 'certificate' ? body.seals !== undefined : body.type !== 'operations';

const versionWithBlocks = 4;
const blockBatchesMax = 2 ** 16;

export const isCheckpoint = ([version]: Uint8Array): boolean =>
  version === checkpointVersion || version === versionWithBlocks;

function writeBlocks(writer: Writer, index: BatchIndex, records: readonly Batch[]): void {
  writer.varUint(index.blocks.length);
  for (const { key, from, to } of index.blocks) writer.id(key).varUint(to - from);
  const sealed = records
    .flatMap(({ body }) => (body.type === 'certificate' ? (body.seals ?? []) : []))
    .map(id => ({ id, place: index.placeOf(id) ?? Infinity }))
    .filter(({ place }) => place < index.blocksEnd);
  writer.varUint(sealed.length);
  for (const { id, place } of sealed) writer.id(id).varUint(place);
}

function readBlocks(reader: Reader, index: BatchIndex): void {
  readSome(reader, reader.left, () =>
    index.addBlock(reader.id(blockKeyBytes), reader.varUint(blockBatchesMax)),
  );
  readSome(reader, reader.left, () =>
    index.pinned.set(reader.id(batchIdBytes) as BatchId, reader.varUint(index.blocksEnd - 1)),
  );
}

export function encodeCheckpoint(
  state: Omit<SpaceState, 'ids'>,
  { index, records, caches }: CheckpointExtras,
): Uint8Array {
  const writer = new Writer().byte(index.blocks.length > 0 ? versionWithBlocks : checkpointVersion);
  if (index.blocks.length > 0) writeBlocks(writer, index, records);
  writer.varBytes(encodeSpaceState({ ...state, ids: new Uint8Array() })).varUint(index.logs.length);
  for (const { replicaId, incarnation } of index.logs) writer.id(replicaId).varUint(incarnation);
  index.write(writer);
  writer.varUint(records.length);
  for (const { bytes } of records) writer.varBytes(bytes);
  writer.varUint(caches.size);
  for (const [documentId, bytes] of caches) writer.id(documentId).varBytes(bytes);
  return writer.finish();
}

/**
 * Fills an empty replica and empty `extras`, and returns the logs. Undefined if the checkpoint is
 * malformed, from another key, or of erased logs: both must then be thrown away.
 */
export function restoreCheckpoint(
  parts: Parts,
  bytes: Uint8Array,
  extras: CheckpointExtras,
): readonly LogEnd[] | undefined {
  const { config, log, delivery, devices, writeQueue } = parts;
  const read = decode(bytes, reader => readCheckpoint(parts, reader, extras));
  if (!read.ok) return undefined;
  const { state, places, counts } = read.value;
  if (String(state.keyHash) !== String(config.gate?.keyHash)) return undefined;
  if (config.gate?.hasErased(extras.index.logs, counts) === true) return undefined;
  if (delivery.documents.restore(state.documents) !== undefined) return undefined;

  for (const record of extras.records) config.gate?.note(record);
  for (const { replicaId, id, nextCounter, deviceKey } of state.logs) {
    log.resume(replicaId, places.get(replicaId) as Numbers, { id, nextCounter });
    extras.index.pinned.set(id, places.get(replicaId)?.at(-1) as number);
    devices.certify(replicaId, deviceKey);
  }
  for (const id of state.frontier) for (const heads of [log.frontier, writeQueue.heads]) heads.add(id);
  log.delivered.useShelf(extras.index);
  log.delivered.putBack(extras.records);
  for (const record of extras.records) {
    log.seals.note(record);
    parts.admission.found(record);
  }
  writeQueue.holdsAll(log.clock);
  parts.stamps.observe(state.stamp, config.clock.wallMs());
  parts.commits.snapshots.resumed(log.clock);
  delivery.documents.goOnAt(log.tailOf(config.replicaId)?.nextCounter ?? 0);
  return state.logs;
}

function readCheckpoint({ config }: Parts, reader: Reader, { index, records, caches }: CheckpointExtras) {
  // Copies, since a view would keep the whole record in memory.
  const part = (): Uint8Array => reader.varBytes(reader.left).slice();
  if (reader.byte() === versionWithBlocks) readBlocks(reader, index);
  const state = decodeSpaceState(part());
  if (!state.ok) reader.fail(state.reason);
  const ends = state.value.logs;
  const counts = new Map(ends.map(({ replicaId, count }) => [replicaId, count]));
  const logs = readSome(reader, reader.left, () => {
    const replicaId = reader.id(idBytes) as ReplicaId;
    return { replicaId, incarnation: reader.varUint(counterMax), count: counts.get(replicaId) ?? 0 };
  });
  const places = new Map(index.read(reader, logs).map((numbers, at) => [logs[at]?.replicaId, numbers]));
  if (ends.length !== logs.length || ends.some(end => places.get(end.replicaId)?.length !== end.count))
    reader.fail('the index does not match the logs');
  for (const bytes of readSome(reader, reader.left, part)) {
    const record = decodeBatch(config.crypto, bytes);
    records.push(record.ok ? record.value : reader.fail(record.reason));
  }
  readSome(reader, reader.left, () => caches.set(reader.id(idBytes) as DocumentId, part()));
  return { state: state.value, places, counts };
}
