/**
 * A tab claims the lowest free slot of (this browser profile, this space) with a Web Lock, and
 * holds it while it lives. So reopening gives the same replica, and two tabs never write one log,
 * not even for a moment: the browser frees the lock when the tab has gone, however it went.
 */
import type { SpaceId } from '../../base/ids.ts';

const slotsMax = 64;

export interface Slot {
  readonly number: number;
  release(): void;
}

/** Undefined if every slot is taken. */
export async function claimSlot(spaceId: SpaceId): Promise<Slot | undefined> {
  for (let number = 0; number < slotsMax; number++) {
    const slot = await tryClaimSlot(spaceId, number);
    if (slot !== undefined) return slot;
  }
  return undefined;
}

/** Undefined if this slot is taken. */
export async function tryClaimSlot(spaceId: SpaceId, number: number): Promise<Slot | undefined> {
  const release = await tryLock(lockOf(spaceId, number));
  return release && { number, release };
}

/**
 * Resolves when the tab that has this slot has gone. We then hold the slot until `signal` aborts;
 * if we do not have it yet, that rejects.
 */
export function waitForSlot(spaceId: SpaceId, number: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    navigator.locks
      .request(lockOf(spaceId, number), { signal }, () => {
        resolve();
        return new Promise<void>(release => {
          signal.addEventListener('abort', () => release(), { once: true });
        });
      })
      .catch(reject);
  });
}

const lockOf = (spaceId: SpaceId, number: number): string => `peerloom/${spaceId}/${String(number)}`;

function tryLock(name: string): Promise<(() => void) | undefined> {
  return new Promise((resolve, reject) => {
    navigator.locks
      .request(name, { ifAvailable: true }, lock => {
        if (lock === null) {
          resolve(undefined);
          return undefined;
        }
        return new Promise<void>(release => {
          resolve(release);
        });
      })
      .catch(reject);
  });
}
