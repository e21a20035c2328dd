/** `space.locks` in a page. Until the code of locks is loaded, it answers for a space without a lock. */
import { encodeLinkFragment } from '../../base/space-keys.ts';
import { founderBySecret } from '../locks/founder.ts';
import { LazyLocks, type LocksChunk } from '../locks/lazy-locks.ts';
import type { Locks, LockState, NewLock } from '../locks/locks.ts';
import type { LocksHost } from '../locks/space-locks.ts';

export const loadLocks = (): Promise<LocksChunk> => import('../locks/space-locks.ts');

export class TabLocks implements Locks {
  readonly lazy: LazyLocks;
  readonly #host: LocksHost;
  readonly #subscribers = new Set<() => void>();
  #state: LockState | undefined;
  /** What `#state` was derived from: the loaded locks' state, or the number of logs. */
  #input: LockState | number | undefined;

  /** `chunk` is needed if the device has a keyring. */
  constructor(host: LocksHost, chunk: LocksChunk | undefined) {
    this.#host = host;
    // A page of the library may have no offline copy. It must not go on under a key that may be old.
    const unavailable = (): void => {
      host.mesh.close();
      host.reopen();
    };
    this.lazy = new LazyLocks(host, { load: loadLocks, chunk, unavailable }, () => {
      for (const notify of [...this.#subscribers]) notify();
    });
  }

  get state(): LockState {
    const input = this.lazy.loaded?.state ?? this.#host.driver.replica.clock.size;
    if (this.#state !== undefined && input === this.#input) return this.#state;
    this.#input = input;
    const state = typeof input === 'number' ? this.#stateWithoutLock() : input;
    if (this.#state === undefined || JSON.stringify(state) !== JSON.stringify(this.#state))
      this.#state = state;
    return this.#state;
  }
  #stateWithoutLock(): LockState {
    const { driver, held, device } = this.#host;
    const founder = held.secret && founderBySecret(driver.replica, held.secret, device.deviceKey);
    return {
      role: 'writer',
      isFounder: founder === driver.replica.deviceId,
      founder,
      lock: undefined,
      links: [],
      leftOut: undefined,
      leftBehind: undefined,
      removed: [],
      hasEditLink: true,
      offer: undefined,
      isInvited: false,
      isMoving: false,
    };
  }
  subscribe(notify: () => void): () => void {
    this.#subscribers.add(notify);
    return () => this.#subscribers.delete(notify);
  }

  link(kind: 'edit' | 'read'): string | undefined {
    if (this.lazy.loaded !== undefined) return this.lazy.loaded.link(kind);
    const { held, linkOf } = this.#host;
    return kind === 'edit' ? held.secret && linkOf(encodeLinkFragment(held.secret)) : undefined;
  }
  async candidates(): ReturnType<Locks['candidates']> {
    return (await this.lazy.load()).candidates();
  }
  async lock(lock: NewLock): ReturnType<Locks['lock']> {
    return (await this.lazy.load()).lock(lock);
  }
  answer(goesAlong: boolean): void {
    this.lazy.loaded?.answer(goesAlong);
  }
  goOnSeparately(): void {
    this.lazy.loaded?.goOnSeparately();
  }
}
