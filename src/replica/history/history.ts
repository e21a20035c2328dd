/**
 * What a replica hands over once its log is long (src/space/history). It is a port, because a new space needs
 * none of that code, and because most of it waits for the disk.
 *
 * A long log is stored in **packs**: compressed runs of batches, which can be verified without most of their
 * signatures, and so leave those out. The replica opens from a
 * **checkpoint**, a saved state that needs no replay. A joiner can start from a peer's **shared** checkpoint,
 * and verify it later.
 */
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Numbered } from '../../sync/branches.ts';
import type { MerkleTree } from '../../sync/merkle-tree.ts';
import type { SavedDocuments } from '../documents/documents.ts';
import type { Link } from '../peers/peers.ts';
import type { Item } from '../../sync/packs/items.ts';
import type { BatchId, DeviceId, DocumentId } from '../../base/ids.ts';
import type { Segments } from './segments.ts';

/** From this many batches on, a log is long. The sizes of packs are multiples of it. */
export const longLogBatches = 1024;
/** A log that costs more than this many keystrokes to replay gets checkpoints, also before it is long. */
export const replayCostMax = 128;
/** The first byte of a snapshot that is a checkpoint. */
export const checkpointVersion = 3;
/** The first byte of a piece of a shared checkpoint. */
export const checkpointMessage = 22;
/** The presence field of a joiner that would start from one: by sender, how many pieces it has. */
export const wantsCheckpointField = 'wantsCheckpoint';
/** The key, among the packs, of the note that this disk has started from one and has not verified it. */
export const unverifiedKey = '03';

/** Whether this device has checked what it shows against the history. */
export type Verification =
  | { readonly type: 'verified' }
  /**
   * What is shown rests on a checkpoint (a signed state without its history) from `signer`. `isStalled`:
   * nobody is sending its history.
   */
  | {
      readonly type: 'promised';
      readonly signer: DeviceId;
      readonly done: number;
      readonly of: number;
      readonly isStalled: boolean;
    };

/** The documents after the first `count` batches in the order of delivery. */
export interface Prefix {
  readonly count: number;
  readonly documents: SavedDocuments;
}

/** The summary of our disk that peers receive. */
export interface DiskSummary {
  /** The disk has this many of the first batches in the order of delivery. */
  readonly count: number;
  /** The durable clock, or less of it while history is unverified. */
  readonly clock: ReadonlyVectorClock;
  root(): Uint8Array;
  hash(): Uint8Array;
  /** Whether a peer with this root has exactly what our disk has. */
  isRoot(root: Uint8Array): boolean;
  isHash(hash: Uint8Array): boolean;
  /** Undefined while it is being built, which this call starts. */
  tree(): MerkleTree | undefined;
}

export interface History {
  readonly summary: DiskSummary;
  /** Defined while the replica runs on a shared checkpoint whose history it has not verified. */
  readonly unverified: { readonly verification: Verification; answerEnded(link: Link): void } | undefined;
  /**
   * The pieces of a signed checkpoint for a joiner. None if this replica cannot make one now, or `accepts`
   * refuses its clock.
   */
  share(accepts?: (clock: ReadonlyVectorClock) => boolean): Promise<Uint8Array[]>;
  /** `longLogBatches`, or less in a simulation. */
  readonly unit: number;
  /** A mailbox with batches has been fetched. */
  hasMailbox: boolean;
  /** The stored batches that are no edits. They stay in memory. */
  readonly records: readonly Batch[];
  /** Resolves once the edits so far are stored, and packed unless they are few. */
  compact(): Promise<void>;
  /** What users of documents have derived from them. It is stored with the checkpoint, and goes with it. */
  readonly caches: ReadonlyMap<DocumentId, Uint8Array>;
  setCache(documentId: DocumentId, bytes: Uint8Array): void;
  /** Until this resolves, the log takes an old batch for its own if the log and number are the same (PACK11). */
  lookUp(batches: readonly Numbered[]): Promise<void>;
  /** Until this resolves, the log may not know an old id. Without `ids`, it reads the whole history. */
  search(ids?: readonly BatchId[]): Promise<void>;
  readonly lostCount: number;
  isLost(batch: Batch): boolean;
  /** Whether a read has found a batch with `from <= logIndex < to` to be lost. */
  hasLost(from: number, to: number): boolean;
  /** The disk has it: as the next in the order of delivery, or again after a loss. */
  stored(batch: Batch, isRepair?: boolean): void;
  /** The disk was cleared, and has been given what memory has. The rest is lost, and a checkpoint is due. */
  refill(): Promise<void>;
  /** As `Replica.readFurther`. */
  readFurther(): boolean;
  /**
   * Reads the first of these log indexes, at least one and a few megabytes at most. A lost batch is
   * undefined.
   */
  readSome(logIndexes: readonly number[]): Promise<(Batch | undefined)[]>;
  readonly segments: Segments;
  /**
   * Whether a log can fork at this log index now. If not, that is prepared, and waiting batches are released
   * then.
   */
  prepareFork(logIndex: number): boolean;
  /** `prepareFork` is at work, and the disk has not failed it. */
  readonly isPreparingFork: boolean;
  /** What `prepareFork` has replayed. Memory has all later batches. */
  readonly forkPrefix: Prefix | undefined;
  tick(isClosing?: boolean): void;
  /** Sends the stored batches at these ascending log indexes, and calls `given` if all of them have left. */
  give(link: Link, logIndexes: readonly number[], given: () => void): void;
  /** Signed batches and packs that hold `batches`. Without `packs`, only unsigned ones go in packs. */
  itemsOf(batches: readonly Batch[], packs?: boolean, isForReaders?: boolean): Item[];
}
