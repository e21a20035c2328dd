/**
 * What every CRDT of a log gets: whose log it is, the log's one dense counter, and a way to stamp a
 * write that others may overwrite. A CRDT never asks for the time itself.
 */
import type { ReplicaId } from '../base/ids.ts';
import type { HybridTime } from '../clocks/hybrid-logical-clock.ts';
import type { Counter } from './counter.ts';
import type { Value } from './value.ts';

/**
 * Names one operation, or one thing that an operation made, for ever: the `counter`-th id that
 * replica `replicaId` gave out. An operation that makes several things (the characters of an
 * insert) uses as many counters.
 */
export interface OpId {
  readonly replicaId: ReplicaId;
  readonly counter: number;
}

/** All ids are made here, so they have one shape (`insertOp` in `text/messages.ts` says why). */
export function opId(replicaId: ReplicaId, counter: number): OpId {
  return { replicaId, counter };
}

/** The same name as a string. A `Map` would treat two equal objects as two keys. */
export function opKey({ replicaId, counter }: OpId): string {
  return `${replicaId}.${String(counter)}`;
}

/** The replica id, operation counter and clock with which a CRDT writes. */
export interface Context {
  readonly replicaId: ReplicaId;
  /** Shared by all values of the log that `replicaId` writes. */
  readonly counter: Counter;
  /**
   * A stamp for a write made here now: the later of this replica's clock and one step after
   * `overwritten`. So a replica that has seen a value can always replace it, however wrong the
   * clock of the value's author was.
   */
  readonly stamp: (overwritten?: HybridTime) => HybridTime;
  /**
   * If two replicas have written the same log, as after copying a browser profile, it has forked, and each
   * branch gets a replica id of its own. This returns the ids that a branch had before, latest first. The
   * branch continues their counters, and their operations count like its own earlier ones. Absent if logs
   * never fork.
   */
  readonly forebears?: (replicaId: ReplicaId) => readonly ReplicaId[];
  /** @internal In a space: the hash that stands for a removed member of a 2P-Set once history is erased. */
  readonly erasedNameOf?: (value: Value) => string;
  /** @internal In a space: the keys of values that only writers may read (src/base/writers-box.ts). */
  readonly writersKeys?: () => Iterable<Uint8Array>;
}

/**
 * The total order of ids: first the stable replica id, then the counter. It never depends on the
 * order in which a replica met them.
 */
export function compareOpIds(a: OpId, b: OpId): number {
  if (a.replicaId !== b.replicaId) return a.replicaId < b.replicaId ? -1 : 1;
  return a.counter - b.counter;
}

/** The result of applying a list of operations: all of it, or nothing and the reason. */
export type Applied<Change> =
  | { readonly ok: true; readonly changes: readonly Change[] }
  | { readonly ok: false; readonly reason: string };
