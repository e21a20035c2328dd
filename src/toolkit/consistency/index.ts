/** The library `peerloom/consistency`: checkers of histories, and two schedulers. Begin with README.md. */
export { check as checkLinearizable } from './linearizability/check.ts';
export type { NotLinearizable, Verdict } from './linearizability/check.ts';
export type { History, Model, Operation } from './linearizability/operation.ts';
export { HistoryRecorder } from './linearizability/recorder.ts';
export { shrink as shrinkHistory } from './linearizability/shrink.ts';
export { tell as explainHistory } from './linearizability/story.ts';
export type { Story } from './linearizability/story.ts';
export { drawPicture } from './linearizability/picture.ts';
export { drawTable } from './linearizability/table.ts';
export { registerModel } from './linearizability/models/register.ts';
export type { RegisterInput, RegisterOutput } from './linearizability/models/register.ts';
export { casModel } from './linearizability/models/compare-and-set.ts';
export type { CasInput, CasOutput } from './linearizability/models/compare-and-set.ts';
export { appendModel } from './linearizability/models/append.ts';
export type { AppendInput, AppendOutput } from './linearizability/models/append.ts';
export { queueModel } from './linearizability/models/queue.ts';
export type { QueueInput, QueueOutput } from './linearizability/models/queue.ts';
export { lockModel } from './linearizability/models/lock.ts';
export type { LockInput, LockOutput } from './linearizability/models/lock.ts';

export { checkTransactions, describeAnomaly, violations } from './transactions/check.ts';
export type { IsolationLevel, TransactionVerdict } from './transactions/check.ts';
export type { VersionKnowledge } from './transactions/registers.ts';
export { checkLevel, consistencyLevels } from './transactions/axioms.ts';
export type { ConsistencyLevel, LevelVerdict } from './transactions/axioms.ts';
export type { Anomaly, MicroOperation, RecordedTransaction } from './transactions/history.ts';

export { TwoPhaseLocking } from './schedulers/two-phase-locking.ts';
export { SnapshotIsolation } from './schedulers/snapshot-isolation.ts';
export type { Scheduled, Scheduler } from './schedulers/scheduler.ts';
