import type { Platform } from './platform.ts';

/** Runs a long computation, which yields wherever it can be interrupted, without keeping a page from drawing. */
export async function inSlices<Result>(
  { clock, scheduler }: Pick<Platform, 'clock' | 'scheduler'>,
  steps: Generator<void, Result>,
  sliceMs = 30,
): Promise<Result> {
  let startMs = clock.monotonicMs();
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    if (clock.monotonicMs() - startMs < sliceMs) continue;
    await new Promise<void>(resolve => (scheduler.nextTask ?? scheduler.idle)(resolve));
    startMs = clock.monotonicMs();
  }
}
