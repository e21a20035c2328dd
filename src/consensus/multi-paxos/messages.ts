/**
 * The messages of *Paxos Made Moderately Complex*, under the names of Lamport's *Paxos Made Simple*, and what
 * practice adds: a pre-vote before a ballot (`canvass`), heartbeats, and decided values for members that
 * missed them.
 *
 * No message names its sender, since the link does. So what a leader sends to all is encoded once.
 */
import type { Ballot } from './ballot.ts';
import type { Accepted, Snapshot, Value } from './slots.ts';

/**
 * `canvass` asks whether the acceptor would promise this ballot from `slot` on. `prepare` asks for the
 * promise.
 */
export interface Prepare {
  readonly type: 'canvass' | 'prepare';
  readonly ballot: Ballot;
  /** The first slot that the sender does not know to be decided. */
  readonly slot: number;
}
export interface CanvassResponse {
  readonly type: 'canvass-response';
  readonly ballot: Ballot;
}
/**
 * Nothing below `ballot` is accepted any more, and this is all that was accepted in slots from
 * `slot` to `upTo`; to their end, where that is 0.
 */
export interface PrepareResponse {
  readonly type: 'prepare-response';
  readonly ballot: Ballot;
  readonly slot: number;
  readonly upTo: number;
  readonly accepted: readonly Accepted[];
}
/** Asks to accept these values, one for each slot from `slot` on. */
export interface Accept {
  readonly type: 'accept';
  readonly ballot: Ballot;
  /** The leader knows all up to here to be decided. */
  readonly decidedTo: number;
  readonly slot: number;
  readonly values: readonly Value[];
}
/** The values from `slot` to `upTo` are on disk. */
export interface AcceptResponse {
  readonly type: 'accept-response';
  readonly ballot: Ballot;
  readonly slot: number;
  readonly upTo: number;
}
/** Refuses a ballot: a higher one is promised or followed, or it asks for slots that are compacted. */
export interface Refuse {
  readonly type: 'refuse';
  /** The highest ballot that the sender knows. */
  readonly ballot: Ballot;
  readonly decidedTo: number;
}
export interface Heartbeat {
  readonly type: 'heartbeat';
  readonly ballot: Ballot;
  readonly decidedTo: number;
  /** Which round of heartbeats of this ballot this is, from 1. */
  readonly round: number;
}
export interface HeartbeatResponse {
  readonly type: 'heartbeat-response';
  readonly ballot: Ballot;
  readonly round: number;
}
/** Asks what was decided from `slot` on. */
export interface Learn {
  readonly type: 'learn';
  readonly slot: number;
}
/** The decided values, in slot order. */
export interface Decided {
  readonly type: 'decided';
  readonly accepted: readonly Accepted[];
}
/** Sent in place of slots that are compacted. */
export interface InstallSnapshot {
  readonly type: 'install-snapshot';
  readonly snapshot: Snapshot;
}
/** Passed on to the leader. */
export interface Propose {
  readonly type: 'propose';
  readonly commands: readonly Uint8Array[];
}
export interface Read {
  readonly type: 'read';
  /** The asker's name for this read; comes back with the answer. */
  readonly context: Uint8Array;
}
export interface ReadResponse {
  readonly type: 'read-response';
  readonly context: Uint8Array;
  readonly index: number;
}

export type Message =
  | Prepare
  | CanvassResponse
  | PrepareResponse
  | Accept
  | AcceptResponse
  | Refuse
  | Heartbeat
  | HeartbeatResponse
  | Learn
  | Decided
  | InstallSnapshot
  | Propose
  | Read
  | ReadResponse;
