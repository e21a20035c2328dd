/** Clients that take turns at one lock of the store, and the rules that its holders are checked against. */
import type { SeededRandom } from '../../base/random.ts';
import { acquireLock, type LockLease } from '../../replica/store/lock.ts';
import { must } from '../checker.ts';
import type { StoreDevice, StoreWorld } from './process.ts';

const ttlMs = 2000;

export class LockClients {
  acquired = 0;
  readonly #world: StoreWorld;
  readonly #random: SeededRandom;
  #last: { readonly lock: LockLease; readonly isAlive: () => boolean } | undefined;

  constructor(world: StoreWorld) {
    this.#world = world;
    this.#random = world.random.split('locks');
  }

  start(device: StoreDevice): void {
    const { process } = device;
    if (process === undefined) return;
    this.#world.later(device, this.#random.below(10 * ttlMs), () =>
      acquireLock(process.session, 'printer', ttlMs, outcome => {
        if (!outcome.ok) return;
        const lock = outcome.value;
        this.#check(lock);
        this.#last = { lock, isAlive: () => device.process === process };
        this.#world.later(device, this.#random.below(3 * ttlMs), () => {
          lock.release();
          this.start(device);
        });
      }),
    );
  }

  #check({ fencingToken }: LockLease): void {
    this.acquired++;
    if (this.#last === undefined) return;
    const { lock, isAlive } = this.#last;
    const both = (): string => `${lock.fencingToken}, then ${fencingToken}`;
    must(lock.fencingToken < fencingToken, 'fencing tokens rise', both);
    must(!isAlive() || !lock.isHeld, 'a lock has one holder', both);
  }
}
