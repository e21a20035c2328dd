/** A browser's exclusive Web Locks. It also grants them to frozen tabs, which learn of it when they thaw. */
import type { LockRequest, TabLock, TabLocks } from '../../../space/runtime/tab-locks.ts';
import type { VirtualWorld } from '../world.ts';
import type { Freezer } from './freezer.ts';

interface Claim {
  readonly tab: Freezer;
  readonly grant: () => void;
  readonly stolen: AbortController;
}

export class LockManager {
  thefts = 0;
  readonly #world: VirtualWorld;
  /** By name. The first claim holds the lock. */
  readonly #queues = new Map<string, Claim[]>();

  constructor(world: VirtualWorld) {
    this.#world = world;
  }

  locksOf(tab: Freezer): TabLocks {
    return {
      request: (name, options) => tab.deliver('locks', this.#request(tab, name, options)),
      ping: async name => {
        const [holder] = this.#queueOf(name);
        const answers = holder !== undefined && !holder.tab.isFrozen;
        await tab.deliver('timers', this.#world.sleep(answers ? 1 : 1000));
        return answers;
      },
      isHeld: async name => {
        const isHeld = this.#queueOf(name).length > 0;
        await tab.deliver('locks', this.#world.sleep(1));
        return isHeld;
      },
    };
  }

  closed(tab: Freezer): void {
    for (const name of this.#queues.keys()) this.#remove(name, claim => claim.tab === tab);
  }

  #queueOf(name: string): Claim[] {
    return this.#queues.get(name) ?? [];
  }

  #request(
    tab: Freezer,
    name: string,
    { ifAvailable, steal, signal }: LockRequest,
  ): Promise<TabLock | undefined> {
    const [holder, ...waiting] = this.#queueOf(name);
    if ((ifAvailable && holder) || signal?.aborted === true) return Promise.resolve(undefined);
    return new Promise(resolve => {
      const stolen = new AbortController();
      const release = (): void => this.#remove(name, other => other === claim);
      const claim: Claim = { tab, stolen, grant: () => resolve({ stolen: stolen.signal, release }) };
      this.#queues.set(name, steal ? [claim, ...waiting] : [...this.#queueOf(name), claim]);
      this.#queueOf(name)[0]?.grant();
      if (steal) {
        this.thefts++;
        holder?.tab.run('locks', () => holder.stolen.abort());
      }
      signal?.addEventListener('abort', () => {
        if (this.#queueOf(name)[0] !== claim) release();
        resolve(undefined);
      });
    });
  }

  #remove(name: string, isGone: (claim: Claim) => boolean): void {
    this.#queues.set(
      name,
      this.#queueOf(name).filter(claim => !isGone(claim)),
    );
    this.#queueOf(name)[0]?.grant();
  }
}
