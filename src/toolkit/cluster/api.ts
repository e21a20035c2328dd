/** What programs see of a cluster. The manual is docs/cluster.md. */
import type { TimeInterval } from '../../clocks/interval-clock.ts';
import type { Storable, Value } from '../../crdt/value.ts';
import type { Quorum } from '../replication/quorum/config.ts';
import type { ClusterFailure } from './failure.ts';

/** The options of a cluster call. */
export interface CallOptions {
  /** Ends the wait. Without one, a call gives up after ten times `timeoutMs`. */
  readonly signal?: AbortSignal | undefined;
}

/** A key has 1 to 256 bytes, and a value at most 16,000. Calls reject with `ClusterFailure`. */
export interface KeyValueStore {
  put<T>(key: string, value: Storable<T>, options?: CallOptions): Promise<void>;
  get(key: string, options?: CallOptions): Promise<Value | undefined>;
}

/** A key-value store with compare-and-set. */
export interface ConsensusStore extends KeyValueStore {
  /** Writes if the key holds `expected`, or nothing for `undefined`. Resolves with whether it did. */
  compareAndSet<Expected, T>(
    key: string,
    expected: Storable<Expected> | undefined,
    value: Storable<T>,
    options?: CallOptions,
  ): Promise<boolean>;
}

/** `put` replaces what a read quorum has. Of several siblings, `get` picks the same one everywhere. */
export interface SiblingStore extends KeyValueStore {
  /** The values of concurrent writes. */
  siblings(key: string, options?: CallOptions): Promise<Value[]>;
}

/** A key-value store that writes several keys atomically. */
export interface CommitStore extends KeyValueStore {
  /** Writes all keys on all members, or none. With `clockErrorMs`, resolves with the commit timestamp. */
  putAll<T extends object>(
    entries: Readonly<Record<string, Value>> | (T & Storable<T>),
    options?: CallOptions,
  ): Promise<number | undefined>;
  /** The value as of a timestamp. Waits until that has certainly passed. Needs `clockErrorMs`. */
  getAt(key: string, timestampMs: number, options?: CallOptions): Promise<Value | undefined>;
  /** TrueTime: an interval that contains the present. Needs `clockErrorMs`. */
  now(): TimeInterval;
}

/** The store interface that each protocol offers. */
export interface Stores {
  raft: ConsensusStore;
  'multi-paxos': ConsensusStore;
  zab: ConsensusStore;
  caspaxos: ConsensusStore;
  tendermint: ConsensusStore;
  pbft: ConsensusStore;
  quorum: SiblingStore;
  async: KeyValueStore;
  'primary-backup': KeyValueStore;
  chain: KeyValueStore;
  craq: KeyValueStore;
  '2pc': CommitStore;
  '3pc': CommitStore;
}
/** A protocol that a cluster can run. */
export type ProtocolName = keyof Stores;

/** `peer`: the protocol has no lasting roles. `recovering`: a replica that does not serve at present. */
export type Role =
  | 'leader'
  | 'follower'
  | 'primary'
  | 'backup'
  | 'head'
  | 'middle'
  | 'tail'
  | 'peer'
  | 'recovering'
  | 'stopped';

/** What a member of any protocol has. */
export interface Member {
  /** Sorted. Has every key whose write was acknowledged before the call, except under `async`. */
  keys(options?: CallOptions & { readonly prefix?: string }): Promise<string[]>;
  /** What this member holds, without asking another. It can be stale or incomplete. */
  localCopy(): Map<string, Value>;
  /** What this member takes itself for. One that is cut off can be wrong. */
  role(): Role;
  /** The members that were heard within two `timeoutMs`, and this one. */
  reachable(): number[];
  /** Stops this member and releases its storage and memory. Closing the space does that too. */
  close(): Promise<void>;
}

/** One member of a cluster, with its protocol's store interface. */
export type Cluster<Protocol extends ProtocolName = ProtocolName> = Stores[Protocol] & Member;

/** What a cluster member reports for logging. */
export type ClusterEvent =
  /** This member has stopped by itself, as when its disk is full. */
  | { readonly type: 'stopped'; readonly member: number; readonly failure: ClusterFailure }
  /** `member` sent something that no correct member sends, or signed two conflicting votes. */
  | { readonly type: 'refused'; readonly member: number; readonly reason: string }
  /** `member` has other settings, or counts another device or disk as a member. It is ignored. */
  | { readonly type: 'mismatch'; readonly member: number }
  /** A transaction holds its locks here until `member` answers. */
  | { readonly type: 'blocked'; readonly member: number }
  /** Three-phase commit: `member` has committed what was aborted here. */
  | { readonly type: 'split'; readonly member: number };

/** All but `member`, `onEvent` and `signal` must be equal at founding. Only `timeoutMs` can change later. */
export interface ClusterOptions<Protocol extends ProtocolName = ProtocolName> {
  /** 1 to 64 of a-z, 0-9 and hyphens. A space can have several clusters. */
  readonly name: string;
  readonly protocol: Protocol;
  /** The number of members, at most 8. */
  readonly size: number;
  /** Which of them this is, from 1 to `size`. */
  readonly member: number;
  /** Silence of this length counts as a failure. Default: 2,000. */
  readonly timeoutMs?: number;
  /** For `quorum`. Default: three copies, and majorities of them. */
  readonly quorum?: Quorum;
  /** For `2pc` and `3pc`: turns TrueTime on. Most members' clocks must be right to within this. */
  readonly clockErrorMs?: number;
  readonly onEvent?: (event: ClusterEvent) => void;
  /** In Node: as the option of `openSpace`, for this member alone. Without it, a copied folder does not start. */
  readonly moved?: boolean;
  /** Aborts the joining. */
  readonly signal?: AbortSignal | undefined;
}
