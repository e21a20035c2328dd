/**
 * What a PBFT replica has on disk besides decisions. The paper's replicas never restart; ours write
 * every promise before it leaves, so a restarted replica is slow and not faulty.
 */
import {
  changeDecisions,
  DecisionLog,
  optionsOf,
  type DecisionChange,
  type StoredDecisions,
} from '../bft/decisions.ts';
import type { ValueId } from '../bft/value.ts';
import type { Assignment, NewView, Prepared, StableCheckpoint } from './messages.ts';

/** One sequence number above the stable checkpoint. */
export interface Slot {
  /** The latest pre-prepare that this replica accepted, and answered with a prepare. */
  readonly accepted: Assignment;
  /** The latest certificate, which it answered with a commit. */
  readonly prepared: Prepared | undefined;
  /** Every batch that it accepted here: a certificate of any earlier view may return in a later one. */
  readonly batches: ReadonlyMap<ValueId, Uint8Array>;
}

/** One atomic write. Pinned: stored by field name. */
export interface PbftChange extends DecisionChange {
  readonly accepted?: Assignment & { readonly value: Uint8Array };
  readonly prepared?: Prepared;
  readonly stable?: StableCheckpoint;
  /** The replica has left all earlier views. */
  readonly view?: number;
  readonly newView?: NewView;
}

/** What a PBFT replica reads from its storage when it starts. Pinned: stored by field name. */
export interface StoredPbftLog extends StoredDecisions {
  readonly view: number;
  readonly newView: NewView;
  readonly stable: StableCheckpoint;
  readonly slots: readonly Slot[];
}

/** A PBFT replica's view, checkpoint and slots, in memory. */
export class PbftLog extends DecisionLog {
  view = 0;
  /** The last view that began here. While `view` is higher, a view change is in progress. */
  newView: NewView = { view: 0, changes: [] };
  /** Its sequence number is the low watermark. */
  stable: StableCheckpoint = { sequence: 0, digest: '00'.repeat(32), signatures: [] };
  readonly slots = new Map<number, Slot>();

  static restored(stored: StoredPbftLog): PbftLog {
    const log = new PbftLog(stored.trusted, optionsOf(stored));
    log.restore(stored);
    [log.view, log.newView, log.stable] = [stored.view, stored.newView, stored.stable];
    for (const slot of stored.slots) log.slots.set(slot.accepted.sequence, slot);
    return log;
  }
  override stored(): StoredPbftLog {
    const { view, newView, stable } = this;
    return { ...super.stored(), view, newView, stable, slots: [...this.slots.values()] };
  }
}

/** Applies a persisted change to a PBFT log in memory. */
export function changePbftLog(log: PbftLog, change: PbftChange): void {
  const { accepted, prepared, stable, view, newView } = change;
  if (accepted !== undefined) {
    const { value, ...assignment } = accepted;
    const before = log.slots.get(accepted.sequence);
    const batches = new Map(before?.batches).set(accepted.digest, value);
    log.slots.set(accepted.sequence, { accepted: assignment, prepared: before?.prepared, batches });
  }
  const slot = prepared && log.slots.get(prepared.sequence);
  if (slot) log.slots.set(slot.accepted.sequence, { ...slot, prepared });
  if (stable !== undefined && stable.sequence > log.stable.sequence) {
    log.stable = stable;
    for (const sequence of log.slots.keys()) if (sequence <= stable.sequence) log.slots.delete(sequence);
  }
  log.newView = newView ?? log.newView;
  log.view = newView?.view ?? view ?? log.view;
  changeDecisions(log, change);
}
