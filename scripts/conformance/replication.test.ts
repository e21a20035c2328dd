import { expect, test } from 'vitest';
import { byCase } from './cases.ts';
import { judgeChains } from './chains/judge.ts';
import { describeWithData } from './data.ts';
import { judgeQuorums } from './quorums/judge.ts';
import { judgeFolder } from './transactions/files.ts';

const wrongIn = (results: readonly unknown[]): boolean[] => results.map(result => result !== undefined);

test('the quorum conformance checks tell a right case from a wrong one', () => {
  const read = { n: 3, r: 2, answers: 1, deleted: 1, notFound: 2 };
  const cases = [
    { ...read, reply: { notFound: true } },
    { ...read, reply: { value: true } },
    { ...read, failuresMax: 2, enough: true },
    { ...read, failuresMax: 2, notFound: 1, enough: true },
  ];
  expect(wrongIn(judgeQuorums('', JSON.stringify({ cases })))).toEqual([false, true, false, true]);
  const have = [1, 2].map(replica => ({ replica, version: { 1: replica } }));
  const judge = (repairs: unknown) => wrongIn(judgeQuorums('', JSON.stringify({ have, repairs })));
  expect([judge([{ replica: 1, version: { 1: 2 } }]), judge([])]).toEqual([[false], [true]]);
  expect(() => judgeQuorums('', '{}')).toThrow('a file without');
});

test(
  'with replicas 75 ms apart, only a read where the write was made sees it at once',
  { tags: 'slow' },
  () => {
    const delay = { exponential: { perMs: 1000 } };
    const model = { n: 3, r: 1, w: 1, write: delay, acknowledge: delay, ask: delay, answer: delay };
    const published = { consistentAtOnce: 1 / 3, ms999: 75 };
    expect(judgeQuorums('', JSON.stringify({ ...model, moreOneWayMs: 75, published }))).toEqual([undefined]);
  },
);

test('the chain replication conformance checks tell a right case from a wrong one', () => {
  const piece = { chain: 1, committed: 2, pending: 2 };
  const rows = [
    { here: piece, there: null, action: 'send' },
    { there: piece, action: 'remove there' },
    { here: { ...piece, chain: 2 }, there: piece, action: 'send' },
    { here: piece, there: { ...piece, pending: 3 }, action: 'send' },
    { here: piece, there: { ...piece, committed: 1 }, action: 'nothing' },
    { here: piece, there: piece, action: 'send' },
    { chain: ['1 serving offline'], next: ['1 offline'] },
  ];
  expect(wrongIn(judgeChains('', JSON.stringify({ rows })))).toEqual([
    false,
    false,
    false,
    false,
    false,
    true,
    true,
  ]);
});

for (const [suite, judge] of Object.entries({ quorums: judgeQuorums, chains: judgeChains }))
  describeWithData(`the published cases of ${suite}`, suite, folder => {
    test('all conformance cases pass', { tags: 'slow' }, () => {
      expect(judgeFolder(suite, folder, byCase(judge)).failed).toEqual([]);
    });
  });
