/**
 * The result of an input to the core. These are expected outcomes, which the caller checks; a
 * programmer's errors are assertions.
 */
import type { MemberId } from './member.ts';

export type Refusal =
  /** This member is not the leader, and knows none or cannot forward to one. */
  | { readonly reason: 'not-leader'; readonly leaderId: MemberId }
  /** This leader accepts no proposals: it is handing over, or is no longer a member. */
  | { readonly reason: 'handing-over' | 'not-member' }
  /** Too much is uncommitted, or too many reads wait. */
  | { readonly reason: 'too-much-pending' }
  /** The answer comes from somebody who is not a member. */
  | { readonly reason: 'unknown-peer' }
  /**
   * A leader relies on entries that are not here: this store has lost some, and must not vote under
   * its name again.
   */
  | { readonly reason: 'log-lost' }
  /** No honest member sends this. */
  | { readonly reason: 'acknowledges-unknown' };

/** Whether an engine accepted an input, or why not. */
export type StepResult = { readonly ok: true } | ({ readonly ok: false } & Refusal);

/** `index` says where it will be committed, if at all. Only the leader knows it. */
export type ProposeResult =
  | { readonly ok: true; readonly index?: number }
  | ({ readonly ok: false } & Refusal);

export const done: StepResult = { ok: true };
