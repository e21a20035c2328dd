/** `StoreLock`: a lease-based lock of `space.store`, as programs hold it. */
import { signalOf } from '../../base/arguments.ts';
import type { LockLease } from '../../replica/store/lock.ts';
import { succeeded } from '../../replica/store/outcome.ts';
import type { StoreConnection } from './connection.ts';
import { StoreFailure } from './failure.ts';

/** A lock of the store. Its lease is renewed until it is released or the space is closed. */
export class StoreLock {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'StoreLock';
  /**
   * Later holders have greater tokens, compared as strings. Send it with each write to a resource
   * outside the store, and have that refuse a token below the greatest that it has seen.
   */
  readonly fencingToken: string;
  /** Aborts when the lock is lost or released. */
  readonly signal: AbortSignal;
  readonly #connection: StoreConnection;
  readonly #lease: LockLease;

  /** @internal */
  constructor(connection: StoreConnection, lease: LockLease) {
    const ended = new AbortController();
    this.#connection = connection;
    this.#lease = lease;
    this.fencingToken = lease.fencingToken;
    this.signal = ended.signal;
    const forget = connection.onEnd(() => lease.release());
    lease.onEnd(() => {
      forget();
      ended.abort(new StoreFailure('lock-lost'));
    });
  }
  /** @internal */
  static leaseOf(lock: unknown, connection: StoreConnection): LockLease {
    if (lock instanceof StoreLock && lock.#connection === connection) return lock.#lease;
    throw new TypeError('lock must come from store.lock() of the same space');
  }

  /** By this device's clock, the lease ends before the next holder can have the lock. */
  get isHeld(): boolean {
    return this.#lease.isHeld;
  }

  /** Resolves once the lock is free, or at once if the decider is away: then its lease expires. */
  async release(options: { readonly signal?: AbortSignal } = {}): Promise<void> {
    const signal = signalOf('lock.release()', options);
    const { session, hasEnded } = this.#connection;
    if (hasEnded) return;
    let isAnswered = false;
    this.#lease.release(() => (isAnswered = true));
    const isOver = (): boolean => isAnswered || !session.backend.canDecide();
    await this.#connection.outcomeOf(signal, done =>
      session.waitFor(() => (isOver() ? succeeded(undefined) : undefined), done),
    );
  }
}
