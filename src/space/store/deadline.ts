import type { LockLease } from '../../replica/store/lock.ts';
import { StoreFailure } from './failure.ts';

/**
 * Runs a program's callback under a lock. Rejects when the time is over or the lock ends, even if
 * the callback ignores its signal: one call that hangs must not hold the lock for good.
 */
export async function withDeadline(
  lock: LockLease,
  timeoutMs: number | undefined,
  run: (signal: AbortSignal) => unknown,
): Promise<unknown> {
  const ended = new AbortController();
  const ms = timeoutMs ?? 30_000;
  const timer = setTimeout(() => ended.abort(new Error(`no answer within ${ms} ms`)), ms);
  const forget = lock.onEnd(() => ended.abort(new StoreFailure('lock-lost')));
  try {
    ended.signal.throwIfAborted();
    const aborted = new Promise((_, reject) => {
      ended.signal.addEventListener('abort', () => reject(ended.signal.reason as Error));
    });
    return await Promise.race([aborted, run(ended.signal)]);
  } finally {
    clearTimeout(timer);
    forget();
  }
}
