/**
 * One step of writing. An adapter applies it to the disk, and the driver applies it to the log in
 * memory in the same way.
 */
import type { Entry, HardState, Snapshot } from './entry.ts';
import type { MemoryLogStorage } from './log-storage.ts';

/** One atomic write to Raft's storage. Pinned: stored by field name. */
export interface LogChange {
  readonly hardState?: HardState;
  /** Comes from a leader, and replaces everything that was there. */
  readonly snapshot?: Snapshot;
  /** They replace everything at and after the first of their indexes. */
  readonly entries: readonly Entry[];
  /** A snapshot of our own machine. Entries up to `compactTo` are no longer needed. */
  readonly kept?: { readonly snapshot: Snapshot; readonly compactTo: number };
}

/** Applies a persisted change to a Raft log in memory. */
export function changeLog(log: MemoryLogStorage, { hardState, snapshot, entries, kept }: LogChange): void {
  if (hardState !== undefined) log.hardState = hardState;
  if (snapshot !== undefined) log.applySnapshot(snapshot);
  log.append(entries);
  if (kept === undefined) return;
  log.keepSnapshot(kept.snapshot);
  if (kept.compactTo <= log.lastIndex) log.compact(kept.compactTo);
}
