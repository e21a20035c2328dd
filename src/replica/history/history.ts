/**
 * What a replica hands over once its log is long (src/space/history). It is a port, because a new space
 * needs none of that code, and because most of it waits for the disk.
 */
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Batch } from '../../sync/batch.ts';
import type { MerkleTree } from '../../sync/merkle-tree.ts';
import type { Link } from '../peers/peers.ts';
import type { Item } from '../../sync/packs/items.ts';
import type { DocumentId } from '../../base/ids.ts';

/** From this many batches on, a log is long. The sizes of packs are multiples of it. */
export const longLogBatches = 1024;
/** The first byte of a snapshot that is a checkpoint. */
export const checkpointVersion = 3;
/** The first byte of a message about inner signatures. */
export const signaturesMessage = 21;

/**
 * The log from some place on. `damaged`: in memory, except what is lost. `failed`: the disk does
 * not give it back, and is asked again.
 */
export type Past = 'here' | 'reading' | 'damaged' | 'failed';

/** What peers are told about our disk. */
export interface DiskSummary {
  /** The disk has this many of the first batches in the order of delivery. */
  readonly count: number;
  /** The durable clock, or less of it while inner signatures are missing. */
  readonly clock: ReadonlyVectorClock;
  root(): Uint8Array;
  hash(): Uint8Array;
  /** Whether a peer that says this has exactly what our disk has. */
  isRoot(root: Uint8Array): boolean;
  isHash(hash: Uint8Array): boolean;
  /** Undefined while it is being built, which this call starts. */
  tree(): MerkleTree | undefined;
}

export interface History {
  readonly summary: DiskSummary;
  /** The stored batches that are no edits. They stay in memory. */
  readonly records: readonly Batch[];
  readonly isCompacted: boolean;
  readonly mayCompact: boolean;
  readonly signatureBytes: number;
  compact(): Promise<void>;
  /** What users of documents have derived from them. It is stored with the checkpoint, and goes with it. */
  readonly caches: ReadonlyMap<DocumentId, Uint8Array>;
  setCache(documentId: DocumentId, bytes: Uint8Array): void;
  /** Until this resolves, an old batch is known only by its log and number (PACK11). Undefined once it has. */
  loadIndex(): Promise<void> | undefined;
  readonly lostCount: number;
  isLost(batch: Batch): boolean;
  /** The disk has it: as the next in the order of delivery, or again after a loss. */
  stored(batch: Batch, isRepair?: boolean): void;
  past(from: number): Past;
  tick(isClosing?: boolean): void;
  /** Sends the stored batches at these ascending places, and calls `given` if all of them have left. */
  give(link: Link, places: readonly number[], given: () => void): void;
  message(link: Link, bytes: Uint8Array): void;
  /** Signed batches and packs that hold `batches`. */
  itemsOf(batches: readonly Batch[]): Item[];
  /** The same for a file. */
  export(batches: readonly Batch[]): Uint8Array[];
}
