import { expect, test } from 'vitest';
import { inSlices } from './in-slices.ts';
import type { Platform } from './platform.ts';

test('a long computation pauses after each slice of time, and returns its result', async () => {
  let nowMs = 0;
  const pauses: number[] = [];
  const nextTask = (run: () => void) => {
    pauses.push(nowMs);
    run();
  };
  function* work() {
    for (; nowMs < 100; nowMs += 10) yield;
    return 'done';
  }
  const platform = { clock: { monotonicMs: () => nowMs }, scheduler: { nextTask } } as Platform;
  expect([await inSlices(platform, work()), pauses]).toEqual(['done', [30, 60, 90]]);
});
