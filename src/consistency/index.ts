/** The library `peerloom/consistency`: checkers of histories, and two schedulers. Begin with README.md. */
export { check as checkLinearizable } from '../sim/histories/check.ts';
export type { NotLinearizable, Verdict } from '../sim/histories/check.ts';
export type { History, Model, Operation } from '../sim/histories/operation.ts';
export { HistoryRecorder } from '../sim/histories/recorder.ts';
export { shrink as shrinkHistory } from '../sim/histories/shrink.ts';
export { registerModel } from '../sim/histories/models/register.ts';
export type { RegisterInput, RegisterOutput } from '../sim/histories/models/register.ts';
export { casModel } from '../sim/histories/models/compare-and-set.ts';
export type { CasInput, CasOutput } from '../sim/histories/models/compare-and-set.ts';
export { appendModel } from '../sim/histories/models/append.ts';
export type { AppendInput, AppendOutput } from '../sim/histories/models/append.ts';
export { queueModel } from '../sim/histories/models/queue.ts';
export type { QueueInput, QueueOutput } from '../sim/histories/models/queue.ts';
export { lockModel } from '../sim/histories/models/lock.ts';
export type { LockInput, LockOutput } from '../sim/histories/models/lock.ts';

export { checkTransactions, describeAnomaly, violations } from '../sim/histories/transactions/check.ts';
export type { IsolationLevel, TransactionVerdict } from '../sim/histories/transactions/check.ts';
export { checkLevel } from '../sim/histories/transactions/axioms.ts';
export type { LevelVerdict } from '../sim/histories/transactions/axioms.ts';
export type { Anomaly, MicroOperation, RecordedTransaction } from '../sim/histories/transactions/history.ts';

export { TwoPhaseLocking } from '../sim/schedulers/two-phase-locking.ts';
export { SnapshotIsolation } from '../sim/schedulers/snapshot-isolation.ts';
export type { Scheduled, Scheduler } from '../sim/schedulers/scheduler.ts';
