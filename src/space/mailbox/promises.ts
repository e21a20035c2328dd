/**
 * The guarantees that a screen may show, given the mailbox's status. The `year` scenario checks each against
 * the simulated world.
 */
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import type { MailboxStatus } from './mailbox.ts';

export interface Promises {
  /**
   * A joiner gets all documents and files from the mailbox alone, and it is not known to lack anybody's
   * changes.
   */
  readonly canClose: boolean;
  /**
   * Absent members find the latest access list in their mailbox, and a link that it has invalidated opens
   * nothing there.
   */
  readonly isAccessListHandedOver: boolean;
  /** Everybody who has joined through the mailbox is known here, so an access list can list them. */
  readonly areGuestsKnown: boolean;
}

export function promisesOf(status: MailboxStatus): Promises {
  const { isCurrent, isFetched, isIncomplete, isLockPending, isLockRefused, isOffered, wasEverOn, failure } =
    status;
  return {
    canClose: isCurrent && failure === undefined && !isIncomplete && status.filesLeftOut.length === 0,
    isAccessListHandedOver: !isLockPending && !isLockRefused && !status.keepsEarlier,
    areGuestsKnown: isFetched || !wasEverOn || isOffered === false,
  };
}

/**
 * This device has signed the access list in force, and those who need it could not get it if the device
 * closed now.
 */
export function isAccessListUnsent(
  { locks, replica }: SpaceRuntime,
  status: MailboxStatus | undefined,
): boolean {
  const { lock, removed } = locks.state;
  if (lock?.deviceId !== replica.deviceId || lock.keepsLink) return false;
  if (status?.wasEverOn === true && status.isOffered !== false) return status.isLockPending;
  const others = lock.devices.filter(({ deviceId }) => deviceId !== replica.deviceId);
  return removed.length > 0 && others.length > 0 && !others.some(({ hasLock }) => hasLock);
}
