/** What a run records. Times are milliseconds from its start, by the clock of the process that drives it. */
import type { Action } from './schedule.ts';

export interface Operation {
  readonly peer: number;
  readonly action: Action;
  readonly invokedMs: number;
  /**
   * `done`: the screen has it, and a crash may still lose it. `saved`: the peer has said so since.
   * `skipped`: the place was gone already.
   */
  state: 'running' | 'done' | 'saved' | 'skipped';
  /** Of a vote: the answer that the peer had afterwards. Pressing one's own answer takes the vote back. */
  chosen?: string | undefined;
  /** Which load of its page has done it. */
  load?: number;
  requestId?: string | undefined;
  outcome?: { readonly type: 'confirmed' | 'taken'; readonly atMs: number };
}

/** What one peer's screens show at the end. */
export interface Screens {
  readonly text: string;
  /** By column, each card with its tags. */
  readonly board: Readonly<Record<string, readonly string[]>>;
  readonly votes: Readonly<Record<string, number>>;
  readonly counts: Readonly<Record<string, number>>;
  /** By slot: who has it, if anybody. */
  readonly owners: Readonly<Record<string, string>>;
  /** The rest differs between peers. */
  readonly own: { readonly vote: string | undefined; readonly requests: Readonly<Record<string, string>> };
}

export interface Violation {
  readonly check: string;
  readonly text: string;
  /** Whose screens show it. */
  readonly peers: readonly number[];
  readonly operations: readonly Operation[];
}
