/**
 * What a member asks of the world around it, in one piece: what to write, send and apply.
 *
 * **Synchronous writes:** write `hardState`, `entries` and `snapshot`, then send `messages`, apply
 * `committed`, and call `advance()`. **Asynchronous writes:** send `messages` at once, give
 * `persist` to the disk and `apply` to the state machine, and go on. Each of them works in order.
 * When a `persist` is done, send its `responses` (those to this member itself go back into `step`)
 * and call `persisted(done)`. When an `apply` is done, call `applied(done)`.
 */
import type { Entry, EntryId, HardState, Snapshot } from './entry.ts';
import type { MemberId } from '../member.ts';
import type { Message } from './messages.ts';
import type { ReadState, Role } from './state.ts';

/** The Raft state that need not be stored. */
export interface SoftState {
  readonly leaderId: MemberId;
  readonly role: Role;
}

/** What the Raft core asks its host to store, send and apply. */
export interface Ready {
  /** Present if it changed. It is not kept. */
  readonly softState?: SoftState;
  /** Present if it changed. */
  readonly hardState?: HardState;
  readonly readStates: readonly ReadState[];
  /** Write these: they replace everything at and after the first of their indexes. */
  readonly entries: readonly Entry[];
  /** Write and apply this: it replaces everything that was there. */
  readonly snapshot?: Snapshot;
  /** Apply these, in order. Pass each configuration change back through `applyChange`. */
  readonly committed: readonly Entry[];
  readonly messages: readonly Message[];
  /** Whether the write must have reached the disk. A commit index alone need not. */
  readonly mustSync: boolean;
  readonly persist?: PersistWork;
  readonly apply?: ApplyWork;
}

/** What to store, and the responses to send once it is durable. */
export interface PersistWork {
  readonly hardState?: HardState;
  readonly entries: readonly Entry[];
  readonly snapshot?: Snapshot;
  /** They promise what this write, and those before it, make true. */
  readonly responses: readonly Message[];
  readonly done?: PersistDone;
}

/** How much of the log is on disk after a write. */
export interface PersistDone {
  /**
   * The term in which the write began. Since then a later leader may have overwritten these
   * entries, and another one may have written the very same ones again. So in a later term this
   * answer says nothing about the log.
   */
  readonly term: number;
  readonly last?: EntryId;
  readonly snapshot?: Snapshot;
}

/** Committed entries to apply, and the message that reports completion. */
export interface ApplyWork {
  readonly entries: readonly Entry[];
  readonly done: ApplyDone;
}

export interface ApplyDone {
  readonly entries: readonly Entry[];
}
