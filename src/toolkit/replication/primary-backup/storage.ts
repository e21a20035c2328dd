/** What a replica and the master have on disk. */
import type { MemberId } from '../../../consensus/member.ts';
import type { View } from './view.ts';

/** One write. The head numbers all writes, of all keys, in one sequence from 1. */
export interface Entry {
  readonly sequence: number;
  /** The view in which the head numbered it. Two entries with the same sequence and view are equal. */
  readonly view: number;
  readonly key: string;
  /** Undefined deletes the key. */
  readonly value: Uint8Array | undefined;
}

/** One write to a `PrimaryBackup` replica's storage. Pinned: stored by field name. */
export type ReplicaChange =
  | { readonly type: 'incarnation'; readonly incarnation: number }
  | { readonly type: 'append'; readonly entry: Entry }
  /** Drops the pending entries above `sequence`. */
  | { readonly type: 'truncate'; readonly sequence: number }
  /** Applies the pending entries up to `sequence` to the records. */
  | { readonly type: 'commit'; readonly sequence: number }
  /** Catching up begins: the records stay, and the position in the sequence is forgotten. */
  | { readonly type: 'reset' }
  /** Catching up: sets or deletes a record. */
  | { readonly type: 'patch'; readonly entry: Entry };

/** What a `PrimaryBackup` replica reads from its storage when it starts. Pinned: stored by field name. */
export interface StoredReplica {
  /** Counts starts. */
  readonly incarnation: number;
  /** The highest sequence known to be on the disks of all serving replicas. */
  readonly committed: number;
  /** The last committed write of each key that exists. */
  readonly records: ReadonlyMap<string, Entry>;
  /** The entries above `committed`, without gaps: the paper's Sent list. */
  readonly pending: readonly Entry[];
}

/** The stored state in memory. Applying every persisted change in order rebuilds it. */
export class MemoryReplicaStorage implements StoredReplica {
  incarnation: number;
  committed: number;
  readonly records: Map<string, Entry>;
  readonly pending: Entry[];

  constructor(from?: StoredReplica) {
    this.incarnation = from?.incarnation ?? 0;
    this.committed = from?.committed ?? 0;
    this.records = new Map(from?.records);
    this.pending = [...(from?.pending ?? [])];
  }

  /** The highest sequence here. */
  get last(): number {
    return this.committed + this.pending.length;
  }
  /** The key's newest entry, committed or not. */
  latest(key: string): Entry | undefined {
    return this.pending.findLast(entry => entry.key === key) ?? this.records.get(key);
  }
  isClean(key: string): boolean {
    return !this.pending.some(entry => entry.key === key);
  }

  change(change: ReplicaChange): void {
    switch (change.type) {
      case 'incarnation':
        this.incarnation = change.incarnation;
        break;
      case 'append':
        this.pending.push(change.entry);
        break;
      case 'truncate':
        this.pending.length = change.sequence - this.committed;
        break;
      case 'commit':
        for (const entry of this.pending.splice(0, change.sequence - this.committed)) this.#apply(entry);
        this.committed = change.sequence;
        break;
      case 'reset':
        this.pending.length = 0;
        this.committed = 0;
        break;
      case 'patch':
        this.#apply(change.entry);
        break;
    }
  }
  #apply(entry: Entry): void {
    if (entry.value === undefined) this.records.delete(entry.key);
    else this.records.set(entry.key, entry);
  }
}

/** The master's whole state. Each change replaces it. Pinned: stored by field name. */
export interface StoredView {
  readonly view: View;
  /** Each replica's incarnation for which the view was issued. */
  readonly incarnations: ReadonlyMap<MemberId, number>;
}
