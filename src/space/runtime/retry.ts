/** The one retry loop for code that is loaded on demand. */
import type { System } from './platform.ts';

const delayMsMin = 2000;
const delayMsMax = 60_000;

/** Calls `load` with exponential backoff until it succeeds. Never settles once `signal` has aborted. */
export function retry<Value>(
  load: () => Promise<Value>,
  { after }: Pick<System, 'after'>,
  signal?: AbortSignal,
): Promise<Value> {
  return new Promise(resolve => {
    const attempt = (delayMs: number): void =>
      void load().then(resolve, (error: unknown) => {
        if (signal?.aborted === true) return;
        console.warn(error);
        const cancel = after(delayMs, () => {
          signal?.removeEventListener('abort', cancel);
          attempt(Math.min(2 * delayMs, delayMsMax));
        });
        signal?.addEventListener('abort', cancel);
      });
    attempt(delayMsMin);
  });
}
