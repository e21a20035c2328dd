import { expect, test } from 'vitest';
import { LeaderChase } from './leader-chase.ts';

test('one leader is cut off when it serves a client, and the next when it is elected', () => {
  const partitions = [{ fromMs: 0, untilMs: 9000, side: ['n0'] }];
  const chase = new LeaderChase(['n0', 'n1', 'n2', 'n3', 'n4'], partitions);
  const elect = (node: string, atMs: number) => {
    for (const voter of ['n3', 'n4']) chase.received(voter, node, atMs);
    chase.sending(node, 'n3', false, atMs);
  };
  elect('n1', 1000);
  chase.sending('n0', 'c1', true, 1200);
  chase.sending('n1', 'c2', false, 1500);
  elect('n2', 3000);
  elect('n1', 9500);
  chase.sending('n1', 'c2', false, 9600);
  expect(partitions).toEqual([
    { fromMs: 0, untilMs: 1500, side: ['n0'] },
    { fromMs: 1500, untilMs: 3000, side: ['n1'] },
    { fromMs: 3000, untilMs: 9000, side: ['n2'] },
  ]);
});
