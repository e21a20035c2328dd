/** What a driver asks of the world around it, and what it answers to requests. */
import type { MemberId } from '../member.ts';
import type { Result } from '../machine/commands.ts';

/** A command's result, or that it is unknown whether it took effect. */
export type Outcome =
  | { readonly ok: true; readonly result: Result }
  /**
   * It may have been carried out or not, and nobody can find out: the session in which it was asked
   * is over.
   */
  | { readonly ok: false; readonly reason: 'in-doubt' };

/** `Own`: further effects of one kind of engine. */
export type EngineDriverEffect<Change, Own = never> =
  /**
   * Write this to the disk in one transaction. `persisted(token)` says that it is there (strict).
   * One at a time.
   */
  | { readonly type: 'persist'; readonly token: number; readonly changes: readonly Change[] }
  /** `isRoutine`: no quorum needs it, so it may be delayed, or replaced by the next routine one. */
  | { readonly type: 'send'; readonly to: MemberId; readonly bytes: Uint8Array; readonly isRoutine?: true }
  | ReplyEffect
  /** This member sent something that no honest member sends. It changed nothing. */
  | { readonly type: 'refused'; readonly from: MemberId; readonly reason: string }
  /**
   * This member's store has lost what it once promised. The member does nothing more, and may only
   * come back under a new number.
   */
  | { readonly type: 'store-lost' }
  | Own;

/** The answer to something that was asked of the group. */
export type ReplyEffect =
  | { readonly type: 'answered'; readonly request: number; readonly outcome: Outcome }
  /**
   * The machine can be read now: it has applied everything that was committed when the read was
   * asked for.
   */
  | { readonly type: 'readable'; readonly read: number };
