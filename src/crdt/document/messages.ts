/**
 * What a document sends to other replicas: batches of entries, each with the operations on one value. SPEC.md
 * has the rules, docs/protocols/document.md the bytes.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { OpId } from '../context.ts';
import type { MapChange } from '../map/messages.ts';
import type { LeafChange, LeafOp } from './kinds.ts';
import type { MapOp } from '../map/messages.ts';

/**
 * The name of a value: its path and its kind, but not who made it. So two replicas that create the same value
 * at once have created one. `parent` is the map around it; only the root map has none.
 */
export interface ContainerId {
  readonly parent: ContainerId | undefined;
  readonly key: string;
  /** The code of the kind, even if only a newer version knows it. */
  readonly kind: number;
}

/** Operations of one value, by one replica, which use its counters without gaps. */
export interface EditEntry {
  readonly type: 'edit';
  readonly container: ContainerId;
  /** How many counters `ops` use. */
  readonly counters: number;
  readonly ops: readonly (LeafOp | MapOp)[];
}

/**
 * An entry whose kind or version is unknown here. It is kept as it came, so that a newer version
 * can read it later.
 */
export interface UnreadEntry {
  readonly type: 'unread';
  readonly container: ContainerId;
  readonly counters: number;
  readonly bytes: Uint8Array;
}

/** One entry of a document's batch. */
export type Entry = EditEntry | UnreadEntry;

/** What one replica did in one transaction: applied whole or not at all. */
export interface DocumentBatch {
  readonly replicaId: ReplicaId;
  /** Where the author's previous batch stopped. The entries follow from here without gaps. */
  readonly firstCounter: number;
  /**
   * How much later its Lamport time is than that of the author's previous batch, at least 1. Time
   * and replica id put all batches in one order that respects causality.
   */
  readonly step: number;
  /**
   * The last operations of others that it was made after. It leaves out those that the author's
   * previous batch, or another of these, already implies. Rising by replica id.
   */
  readonly dependencies: readonly OpId[];
  readonly entries: readonly Entry[];
}

/**
 * What changed in one value. `changes` are those of its kind, in the order in which they happened.
 */
export interface DocumentChange {
  /** The keys that lead to the value; none for the root map. */
  readonly path: readonly string[];
  readonly kind: string;
  readonly changes: readonly (LeafChange | MapChange)[];
}

/** One for each transaction, local or applied. */
export interface DocumentEvent {
  readonly local: boolean;
  readonly batch: DocumentBatch;
  readonly changes: readonly DocumentChange[];
}

/** How many counters a batch uses. */
export function countersOfBatch(batch: DocumentBatch): number {
  let counters = 0;
  for (const entry of batch.entries) counters += entry.counters;
  return counters;
}

/** The keys that lead to `container`. */
export function pathOf(container: ContainerId): string[] {
  const path: string[] = [];
  for (let at = container; at.parent !== undefined; at = at.parent) path.push(at.key);
  return path.reverse();
}
