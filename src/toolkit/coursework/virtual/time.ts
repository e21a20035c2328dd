/** Node's timers and clocks, in virtual time. */
import { promisify } from 'node:util';
import type { Host } from './host.ts';

const epochMs = Date.UTC(2030, 0, 1);

type Callback = (...args: unknown[]) => void;
interface WaitOptions {
  readonly signal?: AbortSignal;
}

export function createTimers(host: Host) {
  /** The pending timers, by id. */
  const cancels = new Map<number, () => void>();
  let lastId = 0;
  let lastImmediateMs = -1;

  function start(callback: Callback, delayMs: number, args: unknown[], repeats = false) {
    if (typeof callback !== 'function')
      throw new TypeError('The "callback" argument must be of type function');
    const id = ++lastId;
    let generation = 0;
    let isCleared = false;
    const timer = {
      refresh() {
        if (isCleared) return timer;
        const armed = ++generation;
        cancels.set(id, () => (isCleared = true));
        host.schedule(delayMs, () => {
          if (armed !== generation) return;
          cancels.delete(id);
          if (repeats) timer.refresh();
          if (!isCleared) callback.apply(timer, args);
        });
        return timer;
      },
      close: () => clear(id),
      ref: () => timer,
      unref: () => timer,
      hasRef: () => true,
      [Symbol.toPrimitive]: () => id,
    };
    return timer.refresh();
  }
  const clear = (timer: unknown): void => cancels.get(Number(timer))?.();
  const delayOf = (ms: unknown): number =>
    Number(ms) >= 1 && Number(ms) < 2 ** 31 ? Math.trunc(Number(ms)) : 1;

  const timers = {
    setTimeout: (callback: Callback, ms?: unknown, ...args: unknown[]) => start(callback, delayOf(ms), args),
    setInterval: (callback: Callback, ms?: unknown, ...args: unknown[]) =>
      start(callback, delayOf(ms), args, true),
    setImmediate(callback: Callback, ...args: unknown[]) {
      const run = (): void => {
        lastImmediateMs = host.nowMs();
        callback(...args);
      };
      // A loop that polls with setImmediate must let time pass.
      return start(run, lastImmediateMs === host.nowMs() ? 1 : 0, []);
    },
    clearTimeout: clear,
    clearInterval: clear,
    clearImmediate: clear,
  };

  const sleep = (ms?: number, value?: unknown, { signal }: WaitOptions = {}): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const abort = (): void =>
        reject(
          Object.assign(new Error('The operation was aborted'), { name: 'AbortError', code: 'ABORT_ERR' }),
        );
      if (signal?.aborted === true) abort();
      signal?.addEventListener('abort', abort);
      timers.setTimeout(() => {
        signal?.removeEventListener('abort', abort);
        resolve(value);
      }, ms);
    });
  const pause = (value?: unknown): Promise<unknown> =>
    new Promise(resolve => timers.setImmediate(resolve, value));
  const promises = {
    setTimeout: sleep,
    setImmediate: pause,
    async *setInterval(ms?: number, value?: unknown, options?: WaitOptions) {
      for (;;) yield await sleep(ms, value, options);
    },
    scheduler: { wait: (ms: number, options?: WaitOptions) => sleep(ms, undefined, options), yield: pause },
  };
  Object.assign(timers.setTimeout, { [promisify.custom]: sleep });

  function timeout(ms: number): AbortSignal {
    const controller = new AbortController();
    timers.setTimeout(
      () => controller.abort(new DOMException('The operation timed out', 'TimeoutError')),
      ms,
    );
    return controller.signal;
  }
  const signals = new Proxy(AbortSignal, {
    get: (real, key): unknown => (key === 'timeout' ? timeout : Reflect.get(real, key)),
  });
  return { timers, promises, AbortSignal: signals };
}

/** `RealDate` belongs to the node's own context. */
export function createClocks(host: Host, RealDate: DateConstructor) {
  const now = (): number => epochMs + Math.floor(host.nowMs());
  let lastNs = 0;
  /** Strictly increasing, as it is in practice: programs make ids from it. */
  const nowNs = (): number => (lastNs = Math.max(lastNs + 1, Math.floor(host.nowMs() * 1e6)));
  function hrtime([seconds, nanoseconds] = [0, 0]): number[] {
    const ns = nowNs() - seconds * 1e9 - nanoseconds;
    return [Math.floor(ns / 1e9), ns % 1e9];
  }
  RealDate.now = now;
  return {
    Date: new Proxy(RealDate, {
      apply: () => new RealDate(now()).toString(),
      construct: (real, args, target) =>
        Reflect.construct(real, args.length > 0 ? args : [now()], target) as Date,
    }),
    performance: { timeOrigin: epochMs, now: () => nowNs() / 1e6 },
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(nowNs()) }),
  };
}
