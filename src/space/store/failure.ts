/** The errors of the store and of saga steps. */
import type { StoreFailureReason } from '../../replica/store/outcome.ts';
import type { ReportDamage } from '../../replica/store/records.ts';

const messages: Readonly<Record<StoreFailureReason, string>> = {
  conflict: 'the transaction conflicted with others in every attempt; nothing was written',
  unavailable: 'the call was given up while it waited; nothing was written',
  'in-doubt': 'the commit was sent and not answered; it may have committed, or may commit later',
  full: 'the store is full; nothing was written',
  removed: 'this device was removed from the space; nothing was written',
  'lock-lost': 'the lock is no longer held; nothing was written',
  'taken-over': 'a takeover has undone writes that the session token had seen',
};

/** A call of the store did not succeed. If a signal ended it, `cause` is the signal's reason. */
export class StoreFailure extends Error {
  override readonly name = 'StoreFailure';
  readonly reason: StoreFailureReason;
  constructor(reason: StoreFailureReason, cause?: unknown) {
    super(messages[reason], { cause });
    this.reason = reason;
  }
}

/** A step throws this to refuse definitely. Any other error leaves its outcome unknown, and it is retried. */
export class StepRefused extends Error {
  override readonly name = 'StepRefused';
}

/**
 * For damage that a background worker finds, where no call can fail.
 * @internal
 */
export const logDamage: ReportDamage = damage => console.error(damage);
