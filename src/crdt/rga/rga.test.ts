import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ReplicaId } from '../../base/ids.ts';
import { compareLamportTime, type LamportTime } from '../../clocks/lamport-clock.ts';
import type { Value } from '../value.ts';
import { RGA, type RGAOp } from './rga.ts';

const create = (name: string) => new RGA(name.repeat(32) as ReplicaId);

/** The paper's tree, read in preorder. */
function model(ops: readonly RGAOp[], parent: LamportTime | null = null): Value[] {
  const is = (a: LamportTime | null, b: LamportTime | null) => JSON.stringify(a) === JSON.stringify(b);
  return ops
    .flatMap(op => (op.type === 'insert' && is(op.after, parent) ? [op] : []))
    .sort((a, b) => compareLamportTime(b.id, a.id))
    .flatMap(({ id, value }) => [
      ...(ops.some(op => op.type === 'delete' && is(op.id, id)) ? [] : [value]),
      ...model(ops, id),
    ]);
}

test('[RGA1] the list is the tree of its operations, [RGA2] edits act as on an array, and [RGA3] repeats do nothing', async () => {
  const step = fc.record({
    at: fc.nat(2),
    does: fc.constantFrom('insert', 'delete', 'pull'),
    a: fc.nat(99),
    b: fc.nat(99),
  });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 24, size: 'max' }), steps => {
      const replicas = ['a', 'b', 'c'].map(name => ({ list: create(name), log: new Set<RGAOp>() }));
      let next = 0;
      for (const { at, does, a, b } of steps) {
        const { list, log } = replicas[at]!;
        const [before, index] = [list.toArray(), a % (list.length + 1)];
        let ops: readonly RGAOp[];
        if (does === 'pull') {
          // Any prefix of a log is in causal order.
          const other = [...replicas[a % 3]!.log];
          ops = other.slice(0, other.length - (b % 3));
          expect(list.apply(JSON.parse(JSON.stringify(ops)))).toEqual({ ok: true });
        } else {
          const values = does === 'insert' ? Array.from({ length: 1 + (b % 2) }, () => next++) : [];
          const count = does === 'insert' ? 0 : Math.min(1, list.length - index);
          ops = does === 'insert' ? list.localInsert(index, values) : list.localDelete(index, count);
          expect(list.toArray()).toEqual(before.toSpliced(index, count, ...values));
        }
        for (const op of ops) log.add(op);
        expect(list.toArray()).toEqual(model([...log]));
      }
      for (const { list } of replicas) for (const { log } of replicas) list.apply([...log]);
      expect(new Set(replicas.map(({ list }) => JSON.stringify(list.toArray()))).size).toBe(1);
    }),
  );
});

test('[RGA3] an operation ahead of its cause, or with an impossible timestamp, is refused with the others', () => {
  const [first, second, third] = create('a').localInsert(0, ['x', 'y', 'z']) as [RGAOp, RGAOp, RGAOp];
  const list = create('b');
  const stamped = (time: number) => ({ ...second, id: { ...second.id, time } });
  for (const wrong of [third, { type: 'delete', id: third.id } as const, ...[1, 2.5, 2 ** 48].map(stamped)])
    expect(list.apply([first, wrong]).ok).toBe(false);
  expect(list.length).toBe(0);
  expect(() => list.localInsert(1, ['x'])).toThrow(RangeError);
});

test.each([
  ['forwards stay whole', (list: RGA) => list.length, '123abc'],
  ['backwards interleave', () => 0, '3c2b1a'],
])('[RGA4] runs that are typed %s', (_, indexIn, merged) => {
  const [ana, bo] = [create('a'), create('b')];
  const type = (list: RGA, text: string) =>
    text.split('').flatMap(letter => list.localInsert(indexIn(list), [letter]));
  type(ana, 'abc');
  ana.apply(type(bo, '123'));
  expect(ana.toArray()).toEqual(merged.split(''));
});

test('[RGA3] two replicas with one id are noticed', () => {
  const [one, twin] = [create('a'), create('a')];
  one.localInsert(0, ['x']);
  expect(one.apply(twin.localInsert(0, ['y']))).toMatchObject({ ok: false });
});
