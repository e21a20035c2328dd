/** The locks that the tabs of a device share: Web Locks in a page (`tab/web-locks.ts`), and a model in the simulator. */
import type { SpaceId } from '../../base/ids.ts';

export interface TabLock {
  /** Aborts if another tab steals it. A frozen tab hears of that only some time after it has thawed. */
  readonly stolen: AbortSignal;
  release(): void;
}

export interface LockRequest {
  readonly mode?: 'shared';
  readonly ifAvailable?: true;
  readonly steal?: true;
  /** Ends the wait, but releases nothing. */
  readonly signal?: AbortSignal;
}

export interface TabLocks {
  /** Undefined if it is not available, or the wait was aborted. */
  request(name: string, options: LockRequest): Promise<TabLock | undefined>;
  /** Whether a holder answers within a second. Released versions never do. */
  ping(name: string): Promise<boolean>;
  /** `tabs` hold it or wait for it. `isStealable`: all of them survive a theft. */
  inspect(name: string): Promise<{ readonly tabs: number; readonly isStealable: boolean }>;
}

const slotsMax = 64;

export interface Slot {
  readonly number: number;
  /** Guards the slot's seat in the group. For released versions it guards the log too. */
  readonly seatLock: TabLock;
  release(): void;
}

export const slotLockOf = (spaceId: SpaceId, number: number): string =>
  `peerloom/${spaceId}/${String(number)}`;

/**
 * A tab claims the lowest free slot, and holds it while it lives. So reopening gives the same replica, and
 * two tabs never write one log. Undefined if every slot is taken.
 */
export async function claimSlot(locks: TabLocks, spaceId: SpaceId): Promise<Slot | undefined> {
  for (let number = 0; number < slotsMax; number++) {
    const slot = await tryClaimSlot(locks, spaceId, number);
    if (slot !== undefined) return slot;
  }
  return undefined;
}

/** Undefined if this slot is taken. */
export async function tryClaimSlot(
  locks: TabLocks,
  spaceId: SpaceId,
  number: number,
): Promise<Slot | undefined> {
  // Nobody steals this one, so a frozen tab finds its log as it left it (AGREE38).
  const logLock = await locks.request(`peerloom/${spaceId}/log/${String(number)}`, { ifAvailable: true });
  const seatLock = logLock && (await locks.request(slotLockOf(spaceId, number), { ifAvailable: true }));
  const release = (): void => {
    logLock?.release();
    seatLock?.release();
  };
  if (seatLock === undefined) release();
  return seatLock && { number, seatLock, release };
}
