import type { Steps } from '../../services/mailbox/ports.ts';

/** Runs the steps of an exchange: awaits what each yields, and hands it back. No step runs once `signal` has aborted. */
export async function run<T>(steps: Steps<T>, signal?: AbortSignal): Promise<T> {
  for (let value: unknown; ;) {
    signal?.throwIfAborted();
    const step = steps.next(value);
    if (step.done === true) return step.value;
    value = await step.value;
  }
}
