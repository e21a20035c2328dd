/** Promises that wait for a condition on a replica, with or without a deadline. */
import { Listeners } from '../base/listeners.ts';
import type { ReplicaDriver } from '../replica/replica-driver.ts';

export type Watched = Pick<ReplicaDriver, 'subscribe' | 'isClosed'>;

interface Timers {
  readonly after: (ms: number, run: () => void) => () => void;
}

/**
 * Waits until `condition` holds, which is checked now and after every step of the replica. Resolves
 * to false if the driver closes or `signal` aborts first. The driver is a core, so it has no promises.
 */
export function until(driver: Watched, condition: () => boolean, signal?: AbortSignal): Promise<boolean> {
  return new Promise(resolve => {
    const check = (): void => {
      const holds = condition();
      if (!holds && !driver.isClosed && signal?.aborted !== true) return;
      unsubscribe();
      signal?.removeEventListener('abort', check);
      resolve(holds);
    };
    const unsubscribe = driver.subscribe(check);
    signal?.addEventListener('abort', check);
    check();
  });
}

/** Like `until`, but resolves to false after `ms` on the platform's clock. */
export async function within(
  { after }: Timers,
  ms: number,
  driver: Watched,
  condition: () => boolean,
): Promise<boolean> {
  const expired = new AbortController();
  const cancel = after(ms, () => expired.abort());
  return until(driver, condition, expired.signal).finally(cancel);
}

/** Waits for `work`, which continues in any case. Resolves to false if `ms` pass first. */
export function endsWithin({ after }: Timers, ms: number, work: Promise<unknown>): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const cancel = after(ms, () => resolve(false));
    work.finally(cancel).then(() => resolve(true), reject);
  });
}

/** Notifies once after a burst of steps, and at once on closing. Many waits then cost one check each, not one a step. */
export function coalesced(driver: Watched, { after }: Timers): Watched {
  const subscribers = new Listeners();
  let cancel: (() => void) | undefined;
  const flush = (): void => {
    cancel?.();
    cancel = undefined;
    subscribers.notify();
  };
  driver.subscribe(() => {
    if (driver.isClosed) flush();
    else if (subscribers.size > 0) cancel ??= after(0, flush);
  });
  return {
    subscribe: notify => {
      return subscribers.subscribe(notify);
    },
    get isClosed() {
      return driver.isClosed;
    },
  };
}
