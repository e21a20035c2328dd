/** What a run records. Times are milliseconds from its start, by the clock of the process that drives it. */
import type { Plan, PlannedFault } from './schedule.ts';

export interface Operation {
  readonly peer: number;
  readonly invokedMs: number;
  /** Continues a sentence that begins with the peer's name. */
  readonly text: string;
  /** It gets a larger dot. */
  readonly isLarge?: boolean;
}

/** Something that was checked, and on how much. */
export interface Check {
  readonly name: string;
  readonly count: number;
  readonly of: string;
}

export interface Violation {
  readonly check: string;
  readonly text: string;
  /** Whose screens show it. */
  readonly peers: readonly number[];
  readonly operations: readonly Operation[];
}

export interface Heal {
  readonly fault: PlannedFault;
  readonly atMs: number;
  /** Until every running peer had all that anybody had at that moment. Undefined if that never came. */
  tookMs?: number;
  /** Another fault was in the way meanwhile. */
  isOverlapped: boolean;
}

export interface Span {
  readonly fromMs: number;
  toMs: number;
}

export interface Leadership extends Span {
  readonly peer: number;
  readonly epochId: string | undefined;
  readonly term: number;
}

export interface Timeline {
  readonly plan: Plan;
  /** Until the last action and the last fault had ended. */
  readonly playedMs: number;
  /** With the times at which they really began and ended. */
  readonly faults: readonly PlannedFault[];
  readonly operations: readonly Operation[];
  readonly leaders: readonly Leadership[];
  /** How many batches the peer lacked that was furthest behind. */
  readonly distances: readonly { readonly atMs: number; readonly batches: number }[];
  readonly heals: readonly Heal[];
  /** When most pages were slow to answer. */
  readonly starved: readonly Span[];
  readonly checks: readonly Check[];
  readonly violations: readonly Violation[];
  /** PNG, by peer. Only after a violation. */
  readonly screenshots: ReadonlyMap<number, Buffer>;
}
