/**
 * A program's calls at one member. The protocols refuse or time out what exceeds their windows, so only a few
 * calls run at once, and the others wait in order. Calls that would conflict on a key take turns.
 */
import type { Clock } from '../../base/ports.ts';
import { ClusterFailure } from './failure.ts';

const runningMax = 64;
export const callsMax = 20_000;

interface Call {
  readonly keys: readonly string[];
  readonly signal: AbortSignal | undefined;
  /** When its timeout began. While it waits, the last success of another call restarts the timeout. */
  sinceMs: number;
  readonly start: (signal: AbortSignal) => Promise<void>;
  readonly reject: (error: unknown) => void;
}

export class CallQueue {
  readonly #clock: Clock;
  /** Waiting and running. */
  readonly #calls = new Set<Call>();
  /** Waiting, and first for each of their keys. */
  readonly #ready = new Set<Call>();
  readonly #running = new Map<Call, AbortController>();
  readonly #byKey = new Map<string, Set<Call>>();
  /** Thousands of calls may share a signal, which has one listener for them all. */
  readonly #bySignal = new Map<AbortSignal, Set<Call>>();
  #succeededMs = -Infinity;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** `work` begins after all earlier calls with one of `keys` have ended. */
  add<T>(
    work: (signal: AbortSignal) => Promise<T>,
    signal: AbortSignal | undefined,
    keys: readonly string[],
  ): Promise<T> {
    if (this.#calls.size >= callsMax) return Promise.reject(new ClusterFailure('queue-full'));
    return new Promise((resolve, reject) => {
      const start = async (own: AbortSignal) => resolve(await work(own));
      const call = { keys, signal, sinceMs: this.#clock.monotonicMs(), start, reject };
      signal?.addEventListener('abort', this.#onAbort);
      if (signal) addTo(this.#bySignal, signal, call);
      for (const key of keys) addTo(this.#byKey, key, call);
      this.#calls.add(call);
      this.#offer(call);
      this.#startReady();
    });
  }

  /** Ends the calls without a signal that have run, or waited in a queue that stood still, for so long. */
  expire(patienceMs: number): void {
    const beforeMs = this.#clock.monotonicMs() - patienceMs;
    for (const call of this.#calls) {
      if (call.signal || call.sinceMs > beforeMs) continue;
      if (!this.#running.has(call) && this.#succeededMs > beforeMs) continue;
      const timeout = new DOMException(`no answer within ${patienceMs} ms`, 'TimeoutError');
      this.#cancel(call, new ClusterFailure('unavailable', timeout));
    }
    this.#startReady();
  }
  /** Rejects the calls that have not begun. */
  close(failure: ClusterFailure): void {
    for (const call of this.#calls) if (!this.#running.has(call)) this.#cancel(call, failure);
  }

  readonly #onAbort = ({ target }: Event): void => {
    const signal = target as AbortSignal;
    const message = 'the call was aborted while it waited in the queue; nothing was written';
    const failure = new ClusterFailure('unavailable', signal.reason, message);
    for (const call of this.#bySignal.get(signal) ?? []) this.#cancel(call, failure);
    this.#startReady();
  };
  #cancel(call: Call, failure: ClusterFailure): void {
    const running = this.#running.get(call);
    if (running) running.abort(failure.cause);
    else {
      this.#remove(call);
      call.reject(failure);
    }
  }

  #firstFor(key: string): Call | undefined {
    return this.#byKey.get(key)?.values().next().value;
  }
  #offer(call: Call | undefined): void {
    if (call?.keys.every(key => this.#firstFor(key) === call) && !this.#running.has(call))
      this.#ready.add(call);
  }
  #startReady(): void {
    for (const call of this.#ready) {
      if (this.#running.size >= runningMax) return;
      void this.#run(call);
    }
  }
  async #run(call: Call): Promise<void> {
    const controller = new AbortController();
    this.#ready.delete(call);
    this.#running.set(call, controller);
    call.sinceMs = Math.max(call.sinceMs, this.#succeededMs);
    try {
      await call.start(controller.signal);
      this.#succeededMs = this.#clock.monotonicMs();
    } catch (error) {
      call.reject(error);
    }
    this.#remove(call);
    this.#startReady();
  }
  #remove(call: Call): void {
    const { signal, keys } = call;
    for (const calls of [this.#calls, this.#ready, this.#running]) calls.delete(call);
    for (const key of keys) removeFrom(this.#byKey, key, call);
    for (const key of keys) this.#offer(this.#firstFor(key));
    if (signal === undefined) return;
    removeFrom(this.#bySignal, signal, call);
    if (!this.#bySignal.has(signal)) signal.removeEventListener('abort', this.#onAbort);
  }
}

function addTo<Key>(groups: Map<Key, Set<Call>>, key: Key, call: Call): void {
  groups.set(key, (groups.get(key) ?? new Set<Call>()).add(call));
}
function removeFrom<Key>(groups: Map<Key, Set<Call>>, key: Key, call: Call): void {
  groups.get(key)?.delete(call);
  if (groups.get(key)?.size === 0) groups.delete(key);
}
