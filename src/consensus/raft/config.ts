/**
 * What a member starts with. Time is in ticks: the driver decides how long a tick is, by round
 * trips and by how much a tab is throttled.
 */
import { assert } from '../../base/assert.ts';
import type { Random } from '../../base/ports.ts';
import { entryBytes, type Entry } from './entry.ts';
import type { MemberId } from '../member.ts';

/** The configuration of `Raft`. */
export interface RaftConfig {
  readonly id: MemberId;
  /**
   * A follower that hears from no leader for this long, or for up to twice as long, begins an
   * election.
   */
  readonly electionTicks: number;
  /**
   * The time between two heartbeats of a leader, several times shorter than an election timeout.
   */
  readonly heartbeatTicks: number;
  readonly random: Random;
  /** The restored state machine has applied entries up to here; they are not handed out again. */
  readonly applied?: number;
  /**
   * Writing and applying come as separate pieces of work, each with an answer. So they can go on
   * while new work arrives.
   */
  readonly asyncWrites?: boolean;
  /** Bytes of entries in one append. At 0, each append has one entry. */
  readonly messageBytesMax?: number;
  /** Bytes of entries that were handed out to be applied and are not applied yet. */
  readonly applyingBytesMax?: number;
  /**
   * Payload bytes that a leader accepts before any of them is committed; it drops proposals beyond
   * that.
   */
  readonly uncommittedBytesMax?: number;
  readonly inflightCountMax?: number;
  readonly inflightBytesMax?: number;
  /**
   * A candidate asks before it raises its term, so a member that was cut off does not disturb the
   * others (thesis, section 9.6).
   */
  readonly preVote?: boolean;
  /**
   * A leader that hears from no quorum for an election timeout steps down, and members that hear
   * from a leader refuse to vote (section 6.4.1).
   */
  readonly checkQuorum?: boolean;
  /**
   * `lease`: reads need no round of heartbeats as long as a quorum's promise not to vote holds.
   * Needs `checkQuorum`.
   */
  readonly reads?: 'safe' | 'lease';
  /** How much faster another member's ticks may run during one lease, in ticks. */
  readonly leaseDriftTicks?: number;
  /** Measures leases, in ticks, where `tick()` may come late. By default they count its calls. */
  readonly leaseTicks?: (() => number) | undefined;
  /** Followers drop proposals instead of forwarding them. */
  readonly forwardProposals?: boolean;
  /** A leader that is removed or demoted steps down at once. */
  readonly stepDownOnRemoval?: boolean;
  /**
   * If a configuration change cannot be applied to the leader's current configuration, an empty
   * entry replaces it.
   */
  readonly validateChanges?: boolean;
  /**
   * How much this member should lead: 0 never begins an election on its own, `priorityMax` waits
   * the shortest. It only changes timing, so no choice is unsafe. If undefined, all members are
   * alike.
   */
  readonly priority?: number;
  /** A candidate that is refused a vote is told what is committed: see `CommitNotice`. */
  readonly tellsCommit?: boolean;
  /** Replication sessions: see `Progress.session`. */
  readonly sessions?: boolean;
  readonly bytesOf?: (entry: Entry) => number;
}

/** Always-on; visible and persisted; visible; hidden. More classes would be noise. */
export const priorityMax = 3;

export type FullConfig = Required<Omit<RaftConfig, 'priority'>> & { priority: number | undefined };

/** Fills in the defaults. A combination that cannot work is a programmer's error. */
export function fullConfig(config: RaftConfig): FullConfig {
  const full: FullConfig = {
    applied: 0,
    asyncWrites: false,
    messageBytesMax: Infinity,
    applyingBytesMax: config.messageBytesMax ?? Infinity,
    uncommittedBytesMax: Infinity,
    inflightCountMax: 256,
    inflightBytesMax: Infinity,
    preVote: false,
    checkQuorum: false,
    reads: 'safe',
    leaseDriftTicks: 1,
    leaseTicks: undefined,
    forwardProposals: true,
    stepDownOnRemoval: false,
    validateChanges: true,
    priority: undefined,
    tellsCommit: false,
    sessions: false,
    bytesOf: entryBytes,
    ...config,
  };
  assert(Number.isSafeInteger(full.id) && full.id > 0, 'a member has a number above 0');
  assert(full.heartbeatTicks > 0, 'a heartbeat takes at least one tick');
  assert(full.electionTicks > full.heartbeatTicks, 'an election timeout is longer than a heartbeat');
  assert(full.inflightCountMax > 0, 'one append at least may be in flight');
  assert(
    full.inflightBytesMax >= full.messageBytesMax || full.messageBytesMax === Infinity,
    'a message fits into the window',
  );
  assert(
    full.reads === 'safe' || full.checkQuorum,
    'leases rest on members that refuse to vote: checkQuorum',
  );
  assert(full.leaseDriftTicks < full.electionTicks, 'a lease that drift uses up is none');
  return full;
}
