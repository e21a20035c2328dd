import { expect, test } from 'vitest';
import type { Writing } from '../../recording/recording.ts';
import { clockNames, placedBy } from './clock-orders.ts';

/** Ana’s clock is a minute ahead; Bo answers her, and Cleo writes without having read either. */
const writings: readonly Writing[] = [
  {
    ...{ device: 0, atMs: 5000, words: 'Who brings bread?', wallMs: 65_000, lamport: 1 },
    ...{ vector: [1, 0, 0], hybrid: { wallMs: 65_000, logical: 0 }, edit: 1 },
  },
  {
    ...{ device: 1, atMs: 7000, words: 'I do.', wallMs: 7000, lamport: 2 },
    ...{ vector: [1, 1, 0], hybrid: { wallMs: 65_000, logical: 1 }, edit: 1 },
  },
  {
    ...{ device: 2, atMs: 8000, words: 'I come later.', wallMs: 8000, lamport: 1 },
    ...{ vector: [0, 0, 1], hybrid: { wallMs: 8000, logical: 0 }, edit: 1 },
  },
];
const shown = (clock: (typeof clockNames)[number]) =>
  placedBy(clock, writings).map(({ writing, stamp, isWrong, isAfter }) =>
    [isAfter ? 'then' : 'and', writing.device, stamp, ...(isWrong ? ['wrong'] : [])].join(' '),
  );

test('a wall clock orders an answer before its question; logical clocks do not, and only the vector clock shows concurrency', () => {
  expect(Object.fromEntries(clockNames.map(clock => [clock, shown(clock)]))).toEqual({
    'wall clock': ['and 1 7.0 wrong', 'then 2 8.0', 'then 0 65.0'],
    Lamport: ['and 0 1', 'then 2 1', 'then 1 2'],
    hybrid: ['and 2 8.0', 'then 0 65.0', 'then 1 65.0 + 1'],
    vector: ['and 2 0·0·1', 'and 0 1·0·0', 'then 1 1·1·0'],
  });
});
