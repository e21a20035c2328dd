/** What `peerloom/space` exports of the store, in a browser and in Node. */
export type { Isolation } from '../../consensus/machine/client-transaction.ts';
export type { StoreFailureReason, StoreOutcome } from '../../replica/store/outcome.ts';
export type { StoreTransaction } from '../../replica/store/transaction.ts';
export type { StoreChange, StoreUpdate, StoreWatcher } from '../../replica/store/watch.ts';
export { StoreFailure } from './failure.ts';
export type { StoreLock } from './lock.ts';
export type { Decider, StoreStatus } from './status.ts';
export type { LockOptions, ReadOptions, Store, TransactOptions, WaitOptions } from './store.ts';
export type { TakeOverResult } from './take-over.ts';
