import { expect, test } from 'vitest';
import { countsOf, periodsOf } from './periods.ts';
import { pauseMs } from './written.ts';
import { replica } from '../testing/plain-status.ts';

const moment = (n: number, wallMs: number) => ({
  replicaId: replica(n),
  profile: { name: `P${String(n)}`, colour: n },
  self: false,
  wallMs,
});

test('a pause or another author ends a period of the history, and every change is in one', () => {
  const moments = [
    moment(1, 0),
    moment(1, 5000),
    moment(2, 6000),
    moment(1, 7000),
    moment(1, 7000 + pauseMs),
  ];
  const periods = periodsOf(moments);
  expect(periods.map(({ from, to }) => [from, to])).toEqual([
    [0, 2],
    [2, 3],
    [3, 4],
    [4, 5],
  ]);
  expect(periods.map(({ last }) => last)).toEqual([moments[1], moments[2], moments[3], moments[4]]);
});

test('insertions and deletions are counted apart', () => {
  expect(
    countsOf([
      { from: 0, to: 2, insert: 'a' },
      { from: 4, to: 4, insert: 'bcd' },
    ]),
  ).toEqual({ added: 4, removed: 2 });
});
