/** How a call of the store can end without success. Only after `in-doubt` may it have had an effect. */
export type StoreFailureReason =
  /** Other transactions changed what it depended on, in every attempt. */
  | 'conflict'
  /** It was given up before anything was sent to the leader. */
  | 'unavailable'
  /** It was sent and not answered. It may have committed, or may commit later. */
  | 'in-doubt'
  | 'full'
  /** A key rotation has removed this device. */
  | 'removed'
  /** The lock under which it was to commit is no longer held. */
  | 'lock-lost'
  /** A takeover has undone writes that the session token had seen. */
  | 'taken-over';

/** The result of a store call, or the reason why it failed. */
export type StoreOutcome<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly reason: StoreFailureReason };

export type Done<T> = (outcome: StoreOutcome<T>) => void;
/** Stops waiting. If the call has not ended yet, it ends now as `unavailable` or `in-doubt`. */
export type Cancel = () => void;

export const succeeded = <T>(value: T): StoreOutcome<T> => ({ ok: true, value });
export const failed = (reason: StoreFailureReason): StoreOutcome<never> => ({ ok: false, reason });
