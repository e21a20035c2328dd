/**
 * What a server has on disk: the two epochs of Zab (Junqueira, Reed and Serafini, 2011: `f.p` and
 * `f.a`), its log, and the snapshot that stands for the beginning of it. It is written step by
 * step: to the disk by an adapter, and to the memory of a server, alike.
 */
import { assert } from '../../base/assert.ts';
import type { MemberId } from '../member.ts';
import type { Change, Members } from './members.ts';
import { isBefore, isSame, noZxid, type Standing, type Zxid } from './zxid.ts';

export type Value =
  | { readonly type: 'command'; readonly data: Uint8Array }
  | { readonly type: 'members'; readonly voters: readonly MemberId[] };
export interface Entry {
  readonly zxid: Zxid;
  readonly value: Value;
}

/** The state after all entries up to `index`, as the state machine wrote it. */
export interface Snapshot {
  readonly index: number;
  readonly zxid: Zxid;
  readonly voters: readonly MemberId[];
  readonly data: Uint8Array;
}

/** One atomic write. Its fields apply in this order. Pinned: stored by field name. */
export interface HistoryChange {
  /** Another server's snapshot, which replaces everything. */
  readonly restored?: Snapshot;
  readonly acceptedEpoch?: number;
  readonly currentEpoch?: number;
  /** Truncates the log after this index. */
  readonly cutTo?: number;
  readonly entries: readonly Entry[];
  /** Entries up to `compactTo`, at most its index, are not needed any more. */
  readonly kept?: { readonly snapshot: Snapshot; readonly compactTo: number };
}

/** What is on disk, as a server starts with it. Pinned: stored by field name. */
export interface StoredHistory {
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  readonly snapshot: Snapshot | undefined;
  /** The last entry that was compacted. */
  readonly compacted: { readonly index: number; readonly zxid: Zxid };
  /** The entries after that. */
  readonly entries: readonly Entry[];
}

const nothingCompacted = { index: 0, zxid: noZxid };

/** A Zab server's epochs and transactions, in memory. */
export class History {
  /** Leaders of earlier epochs are refused. Never falls. */
  acceptedEpoch = 0;
  /** The log is that of this epoch's leader. Never falls. */
  currentEpoch = 0;
  #snapshot: Snapshot | undefined = undefined;
  #compacted: StoredHistory['compacted'] = nothingCompacted;
  #entries: Entry[] = [];
  /** Changes of members in the log, and the one before them. */
  #changes: readonly Change[] = [];
  /** Cached from `#changes`; undefined after they have changed. */
  #members: Members | undefined = undefined;
  /** All up to here is known to be committed. */
  #settledTo = 0;

  static restored({ acceptedEpoch, currentEpoch, snapshot, compacted, entries }: StoredHistory): History {
    const history = new History();
    history.acceptedEpoch = acceptedEpoch;
    history.currentEpoch = currentEpoch;
    history.#compacted = compacted;
    if (snapshot !== undefined) history.#begin(snapshot);
    for (const entry of entries) history.#append(entry);
    return history;
  }
  stored(): StoredHistory {
    const { acceptedEpoch, currentEpoch } = this;
    const entries = [...this.#entries];
    return { acceptedEpoch, currentEpoch, snapshot: this.#snapshot, compacted: this.#compacted, entries };
  }

  get snapshot(): Snapshot | undefined {
    return this.#snapshot;
  }
  get compacted(): StoredHistory['compacted'] {
    return this.#compacted;
  }
  get lastIndex(): number {
    return this.#compacted.index + this.#entries.length;
  }
  get last(): Zxid {
    return this.#entries.at(-1)?.zxid ?? this.#compacted.zxid;
  }
  get standing(): Standing {
    return { currentEpoch: this.currentEpoch, last: this.last };
  }
  at(index: number): Entry | undefined {
    return this.#entries[index - this.#compacted.index - 1];
  }
  zxidAt(index: number): Zxid {
    return this.at(index)?.zxid ?? this.#compacted.zxid;
  }
  /**
   * The index of the last entry that is not after `zxid`; if that is compacted, of the last compacted one.
   */
  upTo(zxid: Zxid): number {
    let [low, high] = [0, this.#entries.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (isBefore(zxid, (this.#entries[middle] as Entry).zxid)) high = middle;
      else low = middle + 1;
    }
    return this.#compacted.index + low;
  }
  /** Undefined: it is not here, or not any more. */
  indexOf(zxid: Zxid): number | undefined {
    const index = this.upTo(zxid);
    return isSame(this.zxidAt(index), zxid) ? index : undefined;
  }

  get members(): Members {
    this.#members ??= this.#readMembers();
    return this.#members;
  }
  #readMembers(): Members {
    const [before, last] = this.#changes.slice(-2);
    if (before === undefined) return { voters: [] };
    if (last === undefined) return { voters: before.voters };
    return last.index <= this.#settledTo ? { voters: last.voters } : { voters: before.voters, next: last };
  }
  settle(index: number): void {
    this.#settledTo = Math.max(this.#settledTo, index);
    // Only what the last change waits for makes a difference.
    if (this.#members?.next !== undefined) this.#members = undefined;
  }
  votersAt(index: number): readonly MemberId[] {
    return this.#changes.findLast(change => change.index <= index)?.voters ?? [];
  }

  change({ restored, acceptedEpoch, currentEpoch, cutTo, entries, kept }: HistoryChange): void {
    if (restored !== undefined) {
      this.#entries = [];
      this.#compacted = { index: restored.index, zxid: restored.zxid };
      this.#begin(restored);
    }
    if (acceptedEpoch !== undefined) this.acceptedEpoch = acceptedEpoch;
    if (currentEpoch !== undefined) this.currentEpoch = currentEpoch;
    if (cutTo !== undefined) this.#cut(cutTo);
    for (const entry of entries) this.#append(entry);
    if (kept !== undefined) this.#keep(kept.snapshot, kept.compactTo);
  }
  #begin(snapshot: Snapshot): void {
    this.#snapshot = snapshot;
    this.#setChanges([{ index: snapshot.index, voters: snapshot.voters }]);
    this.settle(snapshot.index);
  }
  #append(entry: Entry): void {
    this.#entries.push(entry);
    const { value } = entry;
    // What the snapshot stands for is in it.
    if (value.type === 'members' && this.lastIndex > (this.#snapshot?.index ?? 0))
      this.#setChanges([...this.#changes, { index: this.lastIndex, voters: value.voters }]);
  }
  #setChanges(changes: readonly Change[]): void {
    this.#changes = changes;
    this.#members = undefined;
  }
  #cut(index: number): void {
    assert(index >= this.#compacted.index, 'only entries are cut off');
    this.#entries.length = Math.min(this.#entries.length, index - this.#compacted.index);
    this.#setChanges(this.#changes.filter((change, at) => at === 0 || change.index <= index));
  }
  #keep(snapshot: Snapshot, compactTo: number): void {
    assert(compactTo <= snapshot.index, 'entries are forgotten only below a snapshot');
    this.#snapshot = snapshot;
    this.#setChanges([
      { index: snapshot.index, voters: snapshot.voters },
      ...this.#changes.filter(({ index }) => index > snapshot.index),
    ]);
    this.settle(snapshot.index);
    if (compactTo <= this.#compacted.index) return;
    const compacted = { index: compactTo, zxid: this.zxidAt(compactTo) };
    this.#entries = this.#entries.slice(compactTo - this.#compacted.index);
    this.#compacted = compacted;
  }
}

/** Applies a persisted change to a Zab history in memory. */
export const changeHistory = (history: History, change: HistoryChange): void => {
  history.change(change);
};
