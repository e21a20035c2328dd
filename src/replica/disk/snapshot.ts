/**
 * The state of a space as a checkpoint has it: the documents, and what a new batch needs of the log: where each log
 * ends, the frontier, the latest stamp, and whose each log is. docs/protocols/store.md describes the bytes.
 */
import { Writer } from '../../base/codec.ts';
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import { writeHybridTime, type HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import type { SavedDocuments } from '../documents/documents.ts';

/** Version 2 is that of a restricted space. */
export const versions = { unlocked: 1, locked: 2 };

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
  /**
   * The hash of the access list's key under which it was made. Under another key, other batches are admitted.
   */
  readonly keyHash?: Uint8Array | undefined;
  /** Who wrote the snapshot. A replica with the same tab index opens it as well. */
  readonly writer: ReplicaId;
  readonly incarnation: number;
  readonly logs: readonly LogEnd[];
  readonly frontier: readonly BatchId[];
  readonly stamp: HybridTime;
  readonly documents: SavedDocuments;
}

export function encodeSpaceState(state: SpaceState): Uint8Array {
  const { keyHash, logs, frontier, stamp, documents } = state;
  const writer = keyHash
    ? new Writer().byte(versions.locked).bytes(keyHash)
    : new Writer().byte(versions.unlocked);
  writer.id(state.writer).varUint(state.incarnation).varUint(logs.length);
  for (const { replicaId, count, id, nextCounter, deviceKey } of logs)
    writer.id(replicaId).varUint(count).id(id).varUint(nextCounter).bytes(deviceKey);
  writer.varUint(frontier.length);
  for (const id of frontier) writer.id(id);
  writeHybridTime(writer, stamp);
  writer.varUint(0);
  // Or the writer would grow in steps, and copy megabytes each time.
  const all = [...documents.texts.values(), ...documents.documents.values()];
  writer.reserve(all.reduce((sum, { length }) => sum + length + 24, 16));
  for (const saved of [documents.texts, documents.documents]) {
    writer.varUint(saved.size);
    for (const [documentId, bytes] of saved) writer.id(documentId).varBytes(bytes);
  }
  return writer.piece();
}
