import { expect, test } from 'vitest';
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { Batch } from '../../sync/batch.ts';
import { divergenceSince, type DivergedBatch } from './divergence.ts';

/** `name` is its author's letter and its number; it builds on the batches in `on`. */
function batch(name: string, ...on: readonly string[]): Batch {
  const [previous, dependencies] = [
    on.find(id => id.startsWith(name.charAt(0))),
    on.filter(id => !id.startsWith(name.charAt(0))),
  ];
  return {
    id: name as BatchId,
    replicaId: name.slice(0, 1) as ReplicaId,
    previous,
    dependencies,
    stamp: { wallMs: 0, logical: 0 },
    body: { type: name.endsWith('0') ? 'certificate' : 'operations', firstCounter: 0, sections: [] },
  } as unknown as Batch;
}
const named = (batches: readonly DivergedBatch[]) => batches.map(({ id }) => id);

test('the two sides of a divergence end where one builds on the other, in any order of arrival', () => {
  const before = [batch('a1'), batch('b1', 'a1')];
  const mine = [batch('a2', 'a1', 'b1'), batch('a3', 'a2')];
  const theirs = [batch('b2', 'b1'), batch('c0', 'b2'), batch('c1', 'c0', 'b2')];
  const after = [batch('b3', 'b2', 'a3'), batch('c2', 'c1', 'b3'), batch('a4', 'a3', 'c1')];
  for (const delivered of [
    [...before, ...mine, ...theirs, ...after],
    [...before, ...theirs, ...mine, ...after],
  ]) {
    const lanes = divergenceSince(delivered, 2, ({ replicaId }) => replicaId === 'a');
    expect(named(lanes.mine)).toEqual(['a2', 'a3']);
    expect(named(lanes.theirs)).toEqual(['b2', 'c1']);
  }
});

test('if only one side wrote, the other side of the divergence is empty', () => {
  const delivered = [batch('a1'), batch('a2', 'a1'), batch('b1', 'a2')];
  const lanes = divergenceSince(delivered, 1, ({ replicaId }) => replicaId === 'a');
  expect([named(lanes.mine), named(lanes.theirs)]).toEqual([['a2'], []]);
});
