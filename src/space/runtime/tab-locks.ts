/** The locks that the tabs of a device share: Web Locks in a page (`tab/web-locks.ts`), and a model in the simulator. */
import type { SpaceId } from '../../base/ids.ts';

export interface TabLock {
  /** Aborts if another tab steals it. A frozen tab learns of that only some time after it has thawed. */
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
  /** Whether a holder answers within a second. */
  ping(name: string): Promise<boolean>;
  isHeld(name: string): Promise<boolean>;
}

const tabsMax = 64;

export interface TabClaim {
  readonly number: number;
  /** Guards the Raft member state of this tab index. */
  readonly memberLock: TabLock;
  release(): void;
}

export const tabLockOf = (spaceId: SpaceId, number: number): string =>
  `peerloom/${spaceId}/${String(number)}`;

/**
 * A tab claims the lowest free tab index, and holds it while it lives. So reopening gives the same replica,
 * and two tabs never write one log. Undefined if every index is taken.
 */
export async function claimTabIndex(locks: TabLocks, spaceId: SpaceId): Promise<TabClaim | undefined> {
  for (let number = 0; number < tabsMax; number++) {
    const tabClaim = await tryClaimTabIndex(locks, spaceId, number);
    if (tabClaim !== undefined) return tabClaim;
  }
  return undefined;
}

/** Undefined if this tab index is taken. */
export async function tryClaimTabIndex(
  locks: TabLocks,
  spaceId: SpaceId,
  number: number,
): Promise<TabClaim | undefined> {
  // Nobody steals this one, so a frozen tab finds its log as it left it (AGREE38).
  const logLock = await locks.request(`peerloom/${spaceId}/log/${String(number)}`, { ifAvailable: true });
  const memberLock = logLock && (await locks.request(tabLockOf(spaceId, number), { ifAvailable: true }));
  const release = (): void => {
    logLock?.release();
    memberLock?.release();
  };
  if (memberLock === undefined) release();
  return memberLock && { number, memberLock, release };
}
