/** What `peerloom/space` exports of the store, in a browser and in Node. */
export type { Isolation } from '../../consensus/machine/client-transaction.ts';
export type { StoreFailureReason, StoreOutcome } from '../../replica/store/outcome.ts';
export type { StoreTransaction } from '../../replica/store/transaction.ts';
export type { StoreChange, StoreUpdate, StoreWatcher } from '../../replica/store/watch.ts';
export { StepRefused, StoreFailure } from './failure.ts';
export type { StoreLock } from './lock.ts';
export type { Decider, StoreStatus } from './status.ts';
export type { LockOptions, ReadOptions, Store, RelayOptions, TransactOptions } from './store.ts';
export type { TakeOverResult } from './take-over.ts';
export type { WaitOptions } from './connection.ts';

export type { BarrierPhase, BarrierResult, BarrierState } from '../../replica/store/barrier.ts';
export type { OutboxMessage } from '../../replica/store/outbox.ts';
export type { Resource } from '../../replica/store/participant.ts';
export type { ParticipantStatus, SagaStatus } from '../../replica/store/saga-state.ts';
export type { Participant } from './participant.ts';
export type { Saga, SagaOptions, SagaState, SagaStep, StepContext } from './saga.ts';
export type { StoreConflict } from './conflicts.ts';
