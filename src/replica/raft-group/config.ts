/** The configuration of a space's Raft group, the ports that the replica gives it, and its events. */
import type { DeviceId, ReplicaId } from '../../base/ids.ts';
import type { Clock, Crypto, Random } from '../../base/ports.ts';
import type { SpaceId } from '../../base/ids.ts';
import type { Outcome } from '../../consensus/driver/effects.ts';
import { policyBoundsDefault, type PolicyBounds } from '../../consensus/voters/policy.ts';
import type { LinkId } from '../../net/transport.ts';
import type { StoredSpace } from '../../storage/store.ts';
import type { Grant } from '../../sync/access/grants.ts';
import type { Effect, Token } from '../effects.ts';
import type { Traits } from './messages.ts';

export interface RaftGroupTuning {
  /**
   * One tick of the commit Worker, so that it needs no timer of its own, and is not slowed down while hidden.
   */
  readonly tickMs: number;
  readonly electionTicks: number;
  readonly snapshotEveryEntries: number;
  /**
   * After this long hidden, a tab transfers leadership to a visible one. A page that closes is hidden for
   * less.
   */
  readonly hiddenMs: number;
  /** How long a hold (a timed reservation) on a booking sheet lasts: time to ask at home. */
  readonly holdMs: number;
  readonly bounds: PolicyBounds;
}
/**
 * An election timeout of 1.25 to 2.5 s; tuned on `raft-day` (docs/simulation.md), whose ticks are
 * these.
 */
export const raftGroupTuningDefault: RaftGroupTuning = {
  tickMs: 250,
  electionTicks: 5,
  snapshotEveryEntries: 400,
  hiddenMs: 1000,
  holdMs: 120_000,
  bounds: { ...policyBoundsDefault, learnersMax: 56, everyTabLearns: true },
};

/** What the access lists do not say about admins. Keys are in hex. */
export interface AdminSource {
  /** Whether the space's first secret was derived from this key. */
  isFounder(deviceKey: string): boolean;
  /** The grants that make this device an admin, if there are any. */
  ownGrants(): readonly Grant[] | undefined;
}

export interface RaftGroupConfig {
  readonly stored: Pick<StoredSpace, 'agreement' | 'damaged'>;
  /** Selects this tab's rows in the store that the device's tabs share. */
  readonly tabIndex: number;
  /** Another tab has had this tab index until now. */
  readonly isTakenOver?: boolean;
  /** This device made the space, and nobody can have founded its group before. */
  readonly isFounder: boolean;
  /** It founds in a later opening than the space's first, so another device may have begun a store meanwhile. */
  readonly foundsLate?: boolean;
  /** Without it, only those that an access list names are admins. */
  readonly admins?: AdminSource;
  readonly traits: Traits;
  readonly random: Random;
  readonly tuning?: RaftGroupTuning;
  /**
   * A copy of this store is detected before it sends anything. So our member id is unique, even if a copy
   * connects.
   */
  readonly isOriginal?: boolean;
}

export interface LinkedPeer {
  readonly replicaId: ReplicaId;
  readonly linkId: LinkId;
  /** Not silent and not switched off, as the status shows it. */
  readonly isConnected: boolean;
}

/** A peer that messages reach: on a link, or through a neighbour that forwards them. */
export interface ReachedPeer extends LinkedPeer {
  /** The forwarding neighbour, if it has no link with us. */
  readonly through: ReplicaId | undefined;
}

/** What a group needs of `Access` (src/sync/access/access.ts). Keys are in hex. */
export interface RaftGroupAccess {
  /** Those in force, by id. A joiner has none at first, and then nobody may write. */
  readonly accessLists: readonly {
    readonly signer: string;
    readonly batch: { readonly id: string };
    readonly older?: readonly unknown[];
    readonly devices?: readonly { readonly deviceKey: string; readonly role: string }[];
  }[];
  readonly writers: ReadonlySet<string>;
}

/** The replica around a group. */
export interface RaftGroupHost {
  readonly clock: Clock;
  readonly crypto: Crypto;
  readonly spaceId: SpaceId;
  readonly replicaId: ReplicaId;
  readonly deviceKey: Uint8Array;
  readonly deviceId: DeviceId;
  /** Undefined in a space without an access list. */
  readonly gate?: { readonly access: RaftGroupAccess; readonly generation?: number } | undefined;
  deviceOf(peer: ReplicaId): DeviceId | undefined;
  keyOf(peer: ReplicaId): Uint8Array | undefined;
  /** The peers that have a link with us, then all others to whom membership knows a route. */
  reached(): Iterable<ReachedPeer>;
  /** The peer has said goodbye, and no tab of its device is present. */
  hasLeft(peer: ReplicaId, device: DeviceId): boolean;
  /** How much longer than usual a silence may last before it means a failure; at least 1 (AGREE44). */
  slowness?(leader: ReplicaId | undefined): number;
  newToken(): Token;
  emit(effect: Effect): void;
  refuse(reason: string, from: ReplicaId | undefined): void;
}

export type RaftGroupEvent =
  /** Its view, or what may be read of its state, is different. */
  | { readonly type: 'changed' }
  | { readonly type: 'answered'; readonly request: number; readonly outcome: Outcome }
  /**
   * The request that has a place which this device had booked ahead (`places-in-hand.ts`); undefined if there
   * was none.
   */
  | { readonly type: 'given'; readonly take: number; readonly wish: string | undefined }
  /** `ok`: the state has all that was committed when the read began. Otherwise the read was abandoned. */
  | { readonly type: 'readable'; readonly read: number; readonly ok: boolean };

export type { VoterRule } from '../../consensus/voters/policy.ts';
