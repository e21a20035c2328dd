/**
 * A checkpoint (the state of a long log) that a writer signs, so that a joiner can start before it has the
 * history (START1). Unlike a device's own, it has no fingerprints of batch ids, whose hash key is private,
 * and it is a claim until the joiner has replayed the history. docs/protocols/packs.md has the bytes.
 */
import type { Crypto } from '../../base/ports.ts';
import { concatBytes, fromHex, utf8 } from '../../base/bytes.ts';
import { type Decoded, Reader, Writer, decode, readSome } from '../../base/codec.ts';
import { type SpaceId, replicaIdOf } from '../../base/ids.ts';
import { counterMax, transferBytesTarget } from '../../base/limits.ts';
import { isWeakKey } from '../../base/weak-keys.ts';
import type { VectorClock } from '../../clocks/vector-clock.ts';
import { signatureBytes, decodeBatch, type Batch } from '../../sync/batch.ts';
import { span } from '../../sync/numbers.ts';
import { inflate, writeColumn } from '../../sync/packs/columns.ts';
import { decodeSpaceState } from '../disk/decode-snapshot.ts';
import { type LogEnd, type SpaceState, encodeSpaceState } from '../disk/snapshot.ts';
import { writeOrder } from './batch-index.ts';
import { sizeClasses } from './index-format.ts';
import { isRecord } from './checkpoint.ts';
import { checkpointMessage } from './history.ts';

/**
 * A version that saves documents differently needs another number, or joiners would reject its checkpoints as
 * false.
 */
export const sharedCheckpointVersion = 6;
/** A joiner allocates twelve bytes for each. */
const batchesMax = 2 ** 23;
/** An entry of the order has sixteen bits. */
const logsMax = 2 ** 16 / sizeClasses;
const pieceBytes = transferBytesTarget;
/** A joiner holds it whole. */
const bytesMax = 6 * 1024 * 1024;
/** Tabs take the lowest free tab index. */
const tabIndexesTried = 64;

export interface SharedCheckpoint {
  /** Its logs are in the order of their first batches, and its writer has signed it. */
  readonly state: SpaceState;
  /** For each log. */
  readonly incarnations: readonly number[];
  /** For each batch in the signer's order of delivery, its entry in a `BatchIndex`. */
  readonly order: Uint16Array;
  /** As in `CheckpointExtras`. */
  readonly records: readonly Batch[];
}

export const signerOf = ({ state }: SharedCheckpoint): Uint8Array =>
  (state.logs.find(({ replicaId }) => replicaId === state.writer) as LogEnd).deviceKey;

export const clockOfShared = ({ state }: SharedCheckpoint): VectorClock =>
  new Map(state.logs.map(({ replicaId, count }) => [replicaId, count]));

/** What the signature is over, which follows `unsigned`. */
export const checkpointDigest = (crypto: Crypto, spaceId: SpaceId, unsigned: Uint8Array): Uint8Array =>
  concatBytes(utf8('peerloom/checkpoint/v1'), fromHex(spaceId), crypto.sha256(unsigned));

/** Without the signature. Undefined if the space is too large for one. */
export function encodeShared({
  state,
  incarnations,
  order,
  records,
}: SharedCheckpoint): Uint8Array | undefined {
  if (order.length > batchesMax || state.logs.length > logsMax) return undefined;
  const writer = new Writer().byte(sharedCheckpointVersion).varBytes(encodeSpaceState(state));
  for (const incarnation of incarnations) writer.varUint(incarnation);
  writeColumn(writer, writeOrder(new Writer(), order).finish());
  writer.varUint(records.length);
  for (const { bytes } of records) writer.varBytes(bytes);
  return writer.length + signatureBytes > bytesMax ? undefined : writer.finish();
}

/** Checks everything but the signatures and the documents. */
export function decodeShared(crypto: Crypto, spaceId: SpaceId, bytes: Uint8Array): Decoded<SharedCheckpoint> {
  return decode(bytes, (reader: Reader) => {
    if (reader.byte() !== sharedCheckpointVersion) reader.fail('unknown version');
    const read = decodeSpaceState(reader.varBytes(reader.left));
    const state = read.ok ? read.value : reader.fail(read.reason);
    const { logs, frontier, writer } = state;
    const counts = new Map(logs.map(({ replicaId, count }) => [replicaId, count]));
    const ends = new Set(logs.map(({ id }) => id));
    if (logs.length > logsMax || counts.size < logs.length || ends.size < logs.length)
      reader.fail('repeated logs, or too many');
    if (!counts.has(writer) || !frontier.every(id => ends.has(id))) reader.fail('names a log that it lacks');
    // Batches are verified with these keys, and then stored for good.
    const incarnations = logs.map(({ replicaId, deviceKey }) => {
      const incarnation = reader.varUint(counterMax);
      const isOwner = span(0, tabIndexesTried).some(
        tabIndex => replicaIdOf(crypto, deviceKey, spaceId, tabIndex, incarnation) === replicaId,
      );
      return isOwner && !isWeakKey(deviceKey) ? incarnation : reader.fail('a log has another key');
    });
    const length = reader.varUint(3 * batchesMax);
    const ranges = inflate(reader.varBytes(reader.left), length) ?? reader.fail('damaged order');
    const order = readOrder(new Reader(ranges), logs);
    const records = readSome(reader, reader.left, () => {
      const record = decodeBatch(crypto, reader.varBytes(reader.left).slice());
      if (!record.ok) reader.fail(record.reason);
      const isWithin =
        record.value.spaceId === spaceId && record.value.sequence < (counts.get(record.value.replicaId) ?? 0);
      return isWithin && isRecord(record.value) ? record.value : reader.fail('a record is out of place');
    });
    reader.bytes(signatureBytes);
    return { state, incarnations, order, records };
  });
}

function readOrder(reader: Reader, logs: readonly LogEnd[]): Uint16Array {
  const left = logs.map(({ count }) => count || reader.fail('an empty log'));
  const size = left.reduce((sum, count) => sum + count, 0);
  if (size > batchesMax) reader.fail('too many batches');
  const order = new Uint16Array(size);
  for (let logIndex = 0; logIndex < size;) {
    const head = reader.varUint(2 * sizeClasses * logs.length - 1);
    const log = Math.floor((head >> 1) / sizeClasses);
    const count = head % 2 === 0 ? 1 : reader.varUint(size);
    if (count > (left[log] as number)) reader.fail('the order does not match the logs');
    left[log] = (left[log] as number) - count;
    if (count === 1) order[logIndex++] = head >> 1;
    else order.fill(head >> 1, logIndex, (logIndex += count));
  }
  reader.end();
  return order;
}

/** Splits it for sending. Each piece has its own number and the total. */
export function inPieces(signed: Uint8Array): Uint8Array[] {
  const count = Math.ceil(signed.length / pieceBytes);
  return span(0, count).map(n =>
    concatBytes(
      Uint8Array.of(checkpointMessage, n, count),
      signed.subarray(n * pieceBytes, (n + 1) * pieceBytes),
    ),
  );
}

/** Adds a piece to those before it. Returns the whole once that was the last. */
export function addPiece(pieces: Uint8Array[], piece: Uint8Array): Uint8Array | undefined {
  const [, number, count = 0] = piece;
  if (number === 0) pieces.length = 0;
  const bytes = piece.subarray(3);
  const total = pieces.reduce((sum, { length }) => sum + length, bytes.length);
  if (number !== pieces.length || number >= count || total > bytesMax) return undefined;
  return pieces.push(bytes) === count ? concatBytes(...pieces.splice(0)) : undefined;
}
