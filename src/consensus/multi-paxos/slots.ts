/**
 * What an acceptor has accepted, slot by slot, with holes where nothing came; and the snapshot that
 * stands for all slots up to an index. It is written step by step: to the disk by an adapter, and
 * to the slots in memory by the engine, alike.
 */
import { assert } from '../../base/assert.ts';
import { noBallot, type Ballot } from './ballot.ts';
import type { MemberId } from '../member.ts';
import { unknownMembers, type Members } from './members.ts';

/** What is agreed on in a slot. An empty command is a no-op, which fills a hole. */
export type Value =
  | { readonly type: 'command'; readonly data: Uint8Array }
  /** A change of voters, which takes effect a window of w slots later (members.ts). */
  | { readonly type: 'members'; readonly voters: readonly MemberId[] };
export const nothing: Value = { type: 'command', data: new Uint8Array(0) };

/** A value that was accepted under a ballot: the paper's pvalue. */
export interface Accepted {
  readonly slot: number;
  readonly ballot: Ballot;
  readonly value: Value;
}

/** The state after all slots up to `index`, as the state machine wrote it. */
export interface Snapshot {
  readonly index: number;
  /** The voters of the slots after it. */
  readonly members: Members;
  readonly data: Uint8Array;
}

/** One atomic write. Pinned: stored by field name. */
export interface SlotChange {
  /** The highest ballot that was promised. Never falls. */
  readonly promised?: Ballot;
  /** All up to here is decided, and stands here or in the snapshot. Never falls. */
  readonly decidedTo: number;
  /** Each replaces what its slot had. */
  readonly accepted: readonly Accepted[];
  /** Slots up to `compactTo`, at most its index, are not needed any more. */
  readonly kept?: { readonly snapshot: Snapshot; readonly compactTo: number };
}

/** What is on disk, as a member starts with it. Pinned: stored by field name. */
export interface StoredSlots {
  readonly promised: Ballot;
  readonly decidedTo: number;
  readonly snapshot: Snapshot | undefined;
  /** The last slot that was compacted. */
  readonly compactedTo: number;
  /** After that, ascending. */
  readonly accepted: readonly Accepted[];
}

/** A Multi-Paxos acceptor's promise and accepted values, in memory. */
export class MemorySlots {
  promised: Ballot = noBallot;
  decidedTo = 0;
  #snapshot: Snapshot | undefined = undefined;
  #compactedTo = 0;
  readonly #accepted = new Map<number, Accepted>();

  static restored({ promised, decidedTo, snapshot, compactedTo, accepted }: StoredSlots): MemorySlots {
    const slots = new MemorySlots();
    slots.promised = promised;
    slots.decidedTo = decidedTo;
    slots.#snapshot = snapshot;
    slots.#compactedTo = compactedTo;
    for (const one of accepted) slots.accept(one);
    return slots;
  }
  stored(): StoredSlots {
    const { promised, decidedTo, snapshot, compactedTo } = this;
    return { promised, decidedTo, snapshot, compactedTo, accepted: this.from(compactedTo + 1) };
  }

  get snapshot(): Snapshot | undefined {
    return this.#snapshot;
  }
  get members(): Members {
    return this.#snapshot?.members ?? unknownMembers;
  }
  get compactedTo(): number {
    return this.#compactedTo;
  }
  at(slot: number): Accepted | undefined {
    return this.#accepted.get(slot);
  }
  /**
   * All that was accepted from `slot` on, ascending. The cost depends on what is stored, not on slot numbers
   * that others sent.
   */
  from(slot: number): readonly Accepted[] {
    return [...this.#accepted.values()].filter(one => one.slot >= slot).sort((a, b) => a.slot - b.slot);
  }

  accept(accepted: Accepted): void {
    if (accepted.slot > this.#compactedTo) this.#accepted.set(accepted.slot, accepted);
  }
  /** Stores a snapshot, unless it is no newer than the present one. */
  keep(snapshot: Snapshot, compactTo: number): void {
    assert(compactTo <= snapshot.index, 'slots are forgotten only below a snapshot');
    if (snapshot.index <= (this.#snapshot?.index ?? 0)) return;
    this.#snapshot = snapshot;
    this.decidedTo = Math.max(this.decidedTo, snapshot.index);
    if (compactTo <= this.#compactedTo) return;
    if (compactTo - this.#compactedTo > this.#accepted.size) {
      for (const slot of this.#accepted.keys()) if (slot <= compactTo) this.#accepted.delete(slot);
    } else for (let slot = this.#compactedTo + 1; slot <= compactTo; slot++) this.#accepted.delete(slot);
    this.#compactedTo = compactTo;
  }
}

/** Applies a persisted change to Multi-Paxos slots in memory. */
export function changeSlots(slots: MemorySlots, change: SlotChange): void {
  const { promised, decidedTo, accepted, kept } = change;
  if (promised !== undefined) slots.promised = promised;
  for (const one of accepted) slots.accept(one);
  slots.decidedTo = Math.max(slots.decidedTo, decidedTo);
  if (kept !== undefined) slots.keep(kept.snapshot, kept.compactTo);
}
