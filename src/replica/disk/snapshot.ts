/**
 * The state of a space as a snapshot has it. It holds the documents and what a new batch needs of
 * the log: where each log ends, the frontier, the latest stamp, and whose each log is. Opening
 * reads this and what has come since, so it costs the size of the space and not of its history. The
 * log is read after that and has the last word (`snapshot-proof.ts`). docs/protocols/store.md
 * describes the bytes.
 *
 * The snapshot also has the first eight bytes of every batch id. A batch that came since may depend
 * on any of these; one that depends on anything else must not be applied.
 */
import { toHex } from '../../base/bytes.ts';
import { decode, Writer, type Decoded } from '../../base/codec.ts';
import { batchIdBytes, idBytes, type BatchId, type DocumentId, type ReplicaId } from '../../base/ids.ts';
import { clockEntriesMax, counterMax } from '../../base/limits.ts';
import { readHybridTime, writeHybridTime, type HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import type { SavedDocuments } from '../documents/documents.ts';

/** Version 2 is that of a locked space. */
const versions = { unlocked: 1, locked: 2 };
const keyHashBytes = 16;
const deviceKeyBytes = 32;
export const idPrefixBytes = 8;

export interface LogEnd {
  readonly replicaId: ReplicaId;
  readonly count: number;
  /** The id of its last batch. */
  readonly id: BatchId;
  /** The counter with which the next batch begins. */
  readonly nextCounter: number;
  /** From its certificate. */
  readonly deviceKey: Uint8Array;
}

export interface SpaceState {
  /** Of the lock's key under which it was made. Under any other, other batches count. */
  readonly keyHash?: Uint8Array | undefined;
  /** Who wrote the snapshot. A replica on the same slot opens it as well. */
  readonly writer: ReplicaId;
  readonly incarnation: number;
  readonly logs: readonly LogEnd[];
  readonly frontier: readonly BatchId[];
  readonly stamp: HybridTime;
  /** `idPrefixBytes` of each id, ascending, in one piece. */
  readonly ids: Uint8Array;
  readonly documents: SavedDocuments;
}

export function encodeSpaceState(state: SpaceState): Uint8Array {
  const { keyHash, logs, frontier, stamp, ids, documents } = state;
  const writer = keyHash
    ? new Writer().byte(versions.locked).bytes(keyHash)
    : new Writer().byte(versions.unlocked);
  writer.id(state.writer).varUint(state.incarnation).varUint(logs.length);
  for (const { replicaId, count, id, nextCounter, deviceKey } of logs)
    writer.id(replicaId).varUint(count).id(id).varUint(nextCounter).bytes(deviceKey);
  writer.varUint(frontier.length);
  for (const id of frontier) writer.id(id);
  writeHybridTime(writer, stamp);
  writer.varUint(ids.length / idPrefixBytes).bytes(ids);
  for (const saved of [documents.texts, documents.documents]) {
    writer.varUint(saved.size);
    for (const [documentId, bytes] of saved) writer.id(documentId).varBytes(bytes);
  }
  return writer.finish();
}

export function decodeSpaceState(bytes: Uint8Array): Decoded<SpaceState> {
  return decode(bytes, reader => {
    const version = reader.byte();
    if (version !== versions.unlocked && version !== versions.locked) reader.fail('unknown version');
    const locked = version === versions.locked && { keyHash: reader.bytes(keyHashBytes) };
    const writer = reader.id(idBytes) as ReplicaId;
    const incarnation = reader.varUint(counterMax);
    const logs: LogEnd[] = [];
    for (let left = reader.varUint(clockEntriesMax); left > 0; left--) {
      const replicaId = reader.id(idBytes) as ReplicaId;
      const count = reader.varUint(counterMax);
      const id = reader.id(batchIdBytes) as BatchId;
      const nextCounter = reader.varUint(counterMax);
      logs.push({ replicaId, count, id, nextCounter, deviceKey: reader.bytes(deviceKeyBytes) });
    }
    const frontier: BatchId[] = [];
    for (let left = reader.varUint(clockEntriesMax); left > 0; left--)
      frontier.push(reader.id(batchIdBytes) as BatchId);
    const stamp = readHybridTime(reader);
    const ids = reader.bytes(reader.varUint(reader.left) * idPrefixBytes);
    const readSaved = () => {
      const saved = new Map<DocumentId, Uint8Array>();
      for (let left = reader.varUint(reader.left); left > 0; left--) {
        const documentId = reader.id(idBytes) as DocumentId;
        saved.set(documentId, reader.varBytes(reader.left));
      }
      return saved;
    };
    const documents = { texts: readSaved(), documents: readSaved() };
    return { ...locked, writer, incarnation, logs, frontier, stamp, ids, documents };
  });
}

export function hasPrefixOf(ids: Uint8Array, id: BatchId): boolean {
  const wanted = id.slice(0, 2 * idPrefixBytes);
  let low = 0;
  let high = ids.length / idPrefixBytes;
  while (low < high) {
    const middle = (low + high) >> 1;
    const found = toHex(ids.subarray(middle * idPrefixBytes, (middle + 1) * idPrefixBytes));
    if (found === wanted) return true;
    if (found < wanted) low = middle + 1;
    else high = middle;
  }
  return false;
}
