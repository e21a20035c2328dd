/** The ways in which a run can fail. Graders read these names in the JSON report. */
import type { Failure } from '../../recording/node-run.ts';

export type FailureKind =
  // The workload's guarantee is broken.
  | 'wrong-echo'
  | 'duplicate-id'
  | 'lost'
  | 'invented'
  | 'wrong-sum'
  | 'not-linearizable'
  | 'wrong-offset'
  | 'anomaly'
  | 'unavailable'
  // The node is broken.
  | 'crash'
  | 'endless-loop'
  | 'flood'
  | 'bad-output'
  | 'bad-reply'
  // There is no verdict.
  | 'needs-bin'
  | 'undecided';

export type RunFailure = Failure<FailureKind>;

export const isInconclusive = ({ kind }: Failure): boolean => kind === 'needs-bin' || kind === 'undecided';
