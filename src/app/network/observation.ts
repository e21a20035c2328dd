/**
 * What one replica knows of the distributed system, as plain data. The network view shows its own tab's, and
 * the playground those of all its devices. Times are milliseconds since 1970, by a monotonic clock.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { PeerStatus } from '../../replica/status.ts';

export type MemberState = NonNullable<PeerStatus['member']>;

/** A replica as the panes name it. */
export interface Actor {
  readonly id: ReplicaId;
  readonly name: string;
  readonly colour: number;
  /** Those of its name, where two letters would be another's too. */
  readonly initials?: string;
  /** From 1. Undefined unless its device has several tabs. */
  readonly tab: number | undefined;
}

/** `phi` is infinite while no link is watched. */
export interface PhiPoint {
  readonly atMs: number;
  readonly phi: number;
}

export interface MemberRow {
  readonly actor: Actor;
  /** Undefined until its record has arrived. */
  readonly state: MemberState | undefined;
  readonly phi: number | undefined;
  /** The last minute, oldest first. */
  readonly history: readonly PhiPoint[];
}

export interface CopyRow {
  readonly actor: Actor;
  /** Its vector clock: how many batches of each log it has. */
  readonly clock: ReadonlyMap<ReplicaId, number>;
  /** The start of its Merkle root, in hex. Undefined if it has never sent one for this clock. */
  readonly root: string | undefined;
}

export type RaftRole = 'leader' | 'candidate' | 'pre-candidate' | 'follower' | 'learner' | 'none';

export interface LogCell {
  readonly index: number;
  readonly term: number;
  readonly isCommitted: boolean;
}

export interface RaftRow {
  readonly actor: Actor;
  readonly role: RaftRole;
  readonly term: number;
  readonly commitIndex: number;
  /** The end of its log. A replica knows only its own. */
  readonly log?: readonly LogCell[];
}

export interface NetworkEvent {
  readonly atMs: number;
  readonly type:
    | 'suspicion'
    | 'refutation'
    | 'death'
    | 'gossip'
    | 'fork'
    | 'pull'
    | 'walk'
    | 'raft'
    | 'fault';
  readonly sentence: string;
  /** Who is suspected, refutes, has died or pulls; of an election or a change of voters, the leader. */
  readonly subject?: string;
}

export interface Observation {
  readonly atMs: number;
  readonly self: Actor;
  /** Everybody else. */
  readonly members: readonly MemberRow[];
  readonly phiThreshold: number;
  /** This replica first. */
  readonly copies: readonly CopyRow[];
  /** This replica first, then those that it reaches. Empty while it knows no Raft group. */
  readonly raft: readonly RaftRow[];
  /** The names of the voters' devices. */
  readonly voters: readonly string[];
  /** Oldest first. */
  readonly events: readonly NetworkEvent[];
}

export const historyMs = 60_000;
