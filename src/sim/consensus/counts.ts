/**
 * Counts what happened in a consensus group, so that a run that did nothing is not mistaken for a good one.
 */
export type GroupCounts = Record<
  | 'events'
  | 'messages'
  | 'commits'
  | 'faults'
  | 'crashes'
  | 'restarts'
  | 'elections'
  | 'changes'
  | 'operations'
  | 'wishes'
  | 'staleWritesRefused'
  | 'snapshots'
  | 'unjudged',
  number
>;

export const noCounts = (): GroupCounts => ({
  events: 0,
  messages: 0,
  commits: 0,
  faults: 0,
  crashes: 0,
  restarts: 0,
  elections: 0,
  changes: 0,
  operations: 0,
  wishes: 0,
  staleWritesRefused: 0,
  snapshots: 0,
  unjudged: 0,
});
