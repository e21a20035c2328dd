import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { keysFirst, typingPause } from './keys-first.ts';

let done: string[];
const comes = (what: string): void => keysFirst(() => done.push(what));
const press = (): boolean => dispatchEvent(new KeyboardEvent('keydown', { key: 'a' }));

beforeEach(() => {
  vi.useFakeTimers();
  done = [];
});
afterEach(() => {
  vi.runAllTimers();
  vi.useRealTimers();
});

test('while nobody types, remote updates are applied at once', () => {
  comes('a');
  expect(done).toEqual(['a']);
});

test('while someone types, what others send waits for the next letter to be drawn, and keeps its order', () => {
  press();
  vi.advanceTimersByTime(50);
  comes('a');
  comes('b');
  expect(done).toEqual([]);
  press();
  expect(done).toEqual([]);
  vi.advanceTimersByTime(30);
  expect(done).toEqual(['a', 'b']);
});

test('a keystroke sets no timer while nothing waits, and an update that arrives during its frame follows that frame', () => {
  press();
  expect(vi.getTimerCount()).toBe(0);
  comes('a');
  expect(done).toEqual([]);
  vi.advanceTimersByTime(30);
  expect(done).toEqual(['a']);
});

test('when typing stops, waiting updates are applied, and later ones at once', () => {
  press();
  vi.advanceTimersByTime(50);
  comes('a');
  vi.advanceTimersByTime(150);
  expect(done).toEqual(['a']);
  comes('b');
  expect(done).toEqual(['a', 'b']);
});

test('a burst of updates, as when a whole document arrives, does not wait for typing', () => {
  press();
  for (let piece = 0; piece < 33; piece++) comes(String(piece));
  expect(done).toHaveLength(33);
});

test('a task that fails does not stop the others', () => {
  const failed = vi.fn();
  vi.stubGlobal('reportError', failed);
  press();
  keysFirst(() => {
    throw new Error('not drawn');
  });
  comes('a');
  vi.advanceTimersByTime(200);
  expect(done).toEqual(['a']);
  expect(failed).toHaveBeenCalledOnce();
  vi.unstubAllGlobals();
});

test('long work begins in a pause of the typing, or at its deadline if none comes', async () => {
  const typeFor = async (keys: number): Promise<void> => {
    for (let key = 0; key < keys; key++) {
      press();
      await vi.advanceTimersByTimeAsync(200);
    }
  };
  press();
  void typingPause(1000, 10_000).then(() => done.push('in a pause'));
  void typingPause(1000, 2500).then(() => done.push('at the deadline'));
  await typeFor(10);
  expect(done).toEqual([]);
  await typeFor(10);
  expect(done).toEqual(['at the deadline']);
  await vi.advanceTimersByTimeAsync(800);
  expect(done).toEqual(['at the deadline', 'in a pause']);
});
