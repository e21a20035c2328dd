import type { ReplicaDriver } from '../replica/replica-driver.ts';

export type Watched = Pick<ReplicaDriver, 'subscribe' | 'isClosed'>;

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
