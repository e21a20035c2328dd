/**
 * What goes into the membership of one replica and what comes out of it. Nothing else crosses its
 * boundary.
 */
import type { FailureDetector } from './phi-accrual.ts';
import type { ReplicaId, SpaceId } from '../base/ids.ts';
import type { Clock, Crypto, Random } from '../base/ports.ts';
import type { Counters, TraceEvent } from '../base/trace.ts';
import type { decodeRecord, MemberRecord, Profile } from './record.ts';
import type { MemberState } from './table.ts';

/** The configuration of `Membership`. */
export interface MembershipConfig {
  readonly spaceId: SpaceId;
  readonly replicaId: ReplicaId;
  readonly deviceKey: Uint8Array;
  readonly slot: number;
  readonly logIncarnation: number;
  /** 32 hex digits, new at each start. The signaling server knows us by it, and others dial it. */
  readonly session: string;
  readonly profile: Profile;
  readonly crypto: Crypto;
  readonly clock: Clock;
  readonly random: Random;
  /** 8 bytes over what this replica holds. They go with each heartbeat. */
  readonly stateHash: () => Uint8Array;
  /** Counts what was refused or dropped, by reason. */
  readonly refusals?: Counters;
  /** Whether a dial can reach this session at all. If absent, every session can be reached. */
  readonly reaches?: (session: string) => boolean;
  /** What judges silences from a moment on, where it is not phi accrual: to compare with. */
  readonly detectorFrom?: ((nowMs: number) => FailureDetector) | undefined;
  /** Whether trace events are wanted. */
  readonly traced?: boolean;
  /**
   * Replaces `decodeRecord` if a thousand members in one process would each keep a copy of the same
   * record.
   */
  readonly decodeRecord?: typeof decodeRecord;
}

/** Identifies one request to the outside; its answer carries the same token. */
export type MembershipToken = number;

/** An event that the host passes to `Membership`. */
export type MembershipInput =
  /**
   * Time has passed. This comes about four times a second, and the gaps between ticks tell us
   * whether we are slow ourselves.
   */
  | { readonly type: 'tick' }
  | { readonly type: 'signed'; readonly token: MembershipToken; readonly signature: Uint8Array }
  | { readonly type: 'verified'; readonly token: MembershipToken; readonly holds: boolean }
  /** A link to `peer`, whose identity is proven, in the session of this name. */
  | { readonly type: 'link-up'; readonly peer: ReplicaId; readonly session: string }
  | { readonly type: 'link-down'; readonly peer: ReplicaId }
  | { readonly type: 'message'; readonly peer: ReplicaId; readonly bytes: Uint8Array }
  /** Something else came from it, which is a sign of life as well. */
  | { readonly type: 'alive'; readonly peer: ReplicaId }
  /**
   * Signaling has discovered this session, or has lost it. Whose session it is shows once there is a link.
   */
  | { readonly type: 'met'; readonly session: string }
  | { readonly type: 'unmet'; readonly session: string }
  | { readonly type: 'profile'; readonly profile: Profile }
  /** We leave. Our farewell was signed earlier: a page that closes waits for nobody. */
  | { readonly type: 'leave' };

/** What `Membership` asks its host to do. */
export type MembershipEffect =
  | { readonly type: 'sign'; readonly token: MembershipToken; readonly message: Uint8Array }
  | {
      readonly type: 'verify';
      readonly token: MembershipToken;
      readonly deviceKey: Uint8Array;
      readonly message: Uint8Array;
      readonly signature: Uint8Array;
    }
  /** The `control` lane may lose it. */
  | {
      readonly type: 'send';
      readonly peer: ReplicaId;
      readonly lane: 'control' | 'data';
      readonly bytes: Uint8Array;
    }
  | { readonly type: 'dial'; readonly session: string }
  | { readonly type: 'drop-link'; readonly peer: ReplicaId; readonly reason: string }
  /** The peer has joined or left the active view. */
  | { readonly type: 'neighbour'; readonly peer: ReplicaId; readonly active: boolean }
  /** A member has joined, is suspected, has refuted that, has left or failed, or has changed its record. */
  | {
      readonly type: 'member-changed';
      readonly replicaId: ReplicaId;
      readonly state: MemberState;
      readonly record: MemberRecord | undefined;
    }
  /** A hash of what the peer holds, in 8 bytes that came with a heartbeat. */
  | { readonly type: 'state-hash'; readonly peer: ReplicaId; readonly hash: Uint8Array }
  /** Built only while traced. */
  | { readonly type: 'trace'; readonly event: TraceEvent };
