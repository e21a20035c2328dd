import { expect, test } from 'vitest';
import { AskWindow } from './ask-window.ts';

/** Asks for a whole window at a time, of which each slice takes `sliceMs`. Returns the last window. */
function run(window: AskWindow, fromMs: number, sliceMs: number, stallMs: (round: number) => number): number {
  let nowMs = fromMs;
  for (let round = 0; nowMs < fromMs + 20_000; round++) {
    const [askedMs, slices] = [nowMs, window.slices(nowMs)];
    nowMs += 2 + stallMs(round);
    for (let slice = 0; slice < slices; slice++) window.arrived(askedMs, (nowMs += sliceMs));
  }
  return window.slices(nowMs);
}

test('a page that is busy most of the time does not collapse the request window', () => {
  expect(run(new AskWindow(), 0, 1, round => (round % 5 === 0 ? 0 : 200))).toBeGreaterThan(25);
});

test('the request window adapts to a connection that becomes slow', () => {
  const window = new AskWindow();
  expect(run(window, 0, 1, () => 0)).toBeGreaterThan(25);
  expect(run(window, 20_100, 120, () => 0)).toBe(2);
});
