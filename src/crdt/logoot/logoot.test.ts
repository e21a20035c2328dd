import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { describeWithData } from '../../../scripts/conformance/data.ts';
import { List } from '../list/list.ts';
import { listKind } from '../list/list.model.ts';
import type { ListChange } from '../list/messages.ts';
import { damageOps, damageState } from '../testing/damage.testing.ts';
import { lawOf } from '../testing/laws.testing.ts';
import { contextOf, replicaIdOf, type Kind } from '../testing/world.testing.ts';
import type { Value } from '../value.ts';
import { decodeLogoot, decodeLogootOps, encodeLogoot, encodeLogootOps } from './codec.ts';
import { Logoot, type LogootOp } from './logoot.ts';
import { comparePositions, digitBase, positionBetween, type Position } from './position.ts';

const [ana, bo] = [replicaIdOf('a'), replicaIdOf('b')];
const edits = fc.record({
  at: fc.oneof(fc.nat(2), fc.nat(99)),
  deletes: fc.nat(2),
  values: fc.array(fc.nat(99), { maxLength: 4 }),
});
type Edit = typeof edits extends fc.Arbitrary<infer T> ? T : never;

const kind: Kind<Logoot, LogootOp, ListChange, Edit, readonly Value[]> = {
  create: context => new Logoot(context),
  edit(list, { at, deletes, values }) {
    const [index, expected] = [at % (list.length + 1), list.toArray()];
    const { length: count } = expected.splice(index, deletes, ...values);
    const ops = [...list.localDelete(index, count), ...list.localInsert(index, values)];
    expect(list.toArray()).toEqual(expected);
    return ops;
  },
  apply: (list, ops) => list.apply(ops),
  countersOf: ops => ops.length,
  encodeOps: encodeLogootOps,
  decodeOps: decodeLogootOps,
  encode: encodeLogoot,
  decode: decodeLogoot,
  view: list => list.toArray(),
  ...(listKind.replay && { replay: listKind.replay }),
  model() {
    let inserts: Extract<LogootOp, { type: 'insert' }>[] = [];
    return {
      apply(op) {
        if (op.type === 'insert') inserts.push(op);
        else inserts = inserts.filter(({ position }) => comparePositions(position, op.position) !== 0);
      },
      view: () =>
        inserts.toSorted((a, b) => comparePositions(a.position, b.position)).map(({ value }) => value),
    };
  },
};

test(
  '[LOGOOT1] replicas converge in any causal order, with repeats, saving and loading',
  { tags: 'slow' },
  async () => {
    await fc.assert(lawOf('logoot', kind, edits, { peersMax: 6, stepsMax: 45 }).property, { numRuns: 200 });
  },
);

test(
  '[LOGOOT2] a position fits between any two, also where digits are adjacent or equal',
  { tags: 'rest' },
  async () => {
    const identifier = fc.record({
      digit: fc.constantFrom(0, 1, 2, 3, digitBase - 2, digitBase - 1),
      replicaId: fc.constantFrom(ana, bo),
      counter: fc.nat(1),
    });
    const position = fc.array(identifier, { maxLength: 4 }).filter(levels => levels.at(-1)?.digit !== 0);
    await fc.assert(
      fc.property(position, position, (left, right) => {
        fc.pre(right.length === 0 || comparePositions(left, right) < 0);
        const made = positionBetween(left, right, { replicaId: ana, counter: 7 });
        expect(comparePositions(left, made)).toBeLessThan(0);
        if (right.length > 0) expect(comparePositions(made, right)).toBeLessThan(0);
        expect(made.at(-1)).toMatchObject({ replicaId: ana, counter: 7 });
        expect(made.every(({ digit }) => digit < digitBase) && made.at(-1)?.digit).toBeGreaterThan(0);
      }),
      { numRuns: 2000 },
    );
  },
);

test('[LOGOOT3] deleted elements leave only a counter, and do not come back', () => {
  const list = new Logoot(contextOf(ana));
  const inserts = list.localInsert(
    0,
    Array.from({ length: 3000 }, (_, n) => n),
  );
  list.localDelete(0, 3000);
  expect(list.apply(inserts)).toEqual({ ok: true, changes: [] });
  expect(encodeLogoot(list)).toHaveLength(20);
});

test('[LOGOOT4] a delete that overtakes its insert is refused, and so is a range outside the list', () => {
  const [author, reader] = [new Logoot(contextOf(ana)), new Logoot(contextOf(bo))];
  const [inserts, deletes] = [author.localInsert(0, ['x']), author.localDelete(0, 1)];
  expect(reader.apply(deletes)).toEqual({ ok: false, reason: 'an operation that came before its cause' });
  expect(reader.apply([...inserts, ...deletes]).ok).toBe(true);
  expect(() => reader.localInsert(1, ['y'])).toThrow('do not fit a list of length 0');
  expect(() => reader.localDelete(0, 0.5)).toThrow(RangeError);
});

test('[LOGOOT4] operations that arrive in any order, and again when refused, lose nothing', async () => {
  const steps = fc.array(fc.record({ edit: edits, gap: fc.nat(2), arrival: fc.nat() }));
  await fc.assert(
    fc.property(steps, plan => {
      const context = contextOf(ana);
      const [author, reader] = [new Logoot(context), new Logoot(contextOf(bo))];
      const sent = plan.map(({ edit, gap, arrival }) => {
        const first = (context.counter.next += gap);
        const ops = decodeLogootOps(encodeLogootOps(kind.edit(author, edit), ana, first), ana, first);
        return { arrival, ops: ops.ok ? ops.value : [] };
      });
      for (const { ops } of sent.toSorted((a, b) => a.arrival - b.arrival)) reader.apply(ops);
      for (const { ops } of sent) expect(reader.apply(ops).ok).toBe(true);
      expect(reader.toArray()).toEqual(author.toArray());
    }),
  );
});

test('operations of version 1 are still applied, also after a gap in the counters', () => {
  const ops: LogootOp[] = [
    {
      type: 'insert',
      id: { replicaId: ana, counter: 5 },
      position: [{ digit: 9, replicaId: ana, counter: 5 }],
      value: null,
    },
  ];
  const bytes = Uint8Array.of(1, 0, 0, 1, 9, 0);
  expect(decodeLogootOps(bytes, ana, 5)).toEqual({ ok: true, value: ops });
  expect(new Logoot(contextOf(bo)).apply(ops).ok).toBe(true);
});

test('[LOGOOT4] damaged operations and states are refused or harmless', { tags: 'rest' }, () => {
  const author = new Logoot(contextOf(ana));
  const ops = Array.from({ length: 40 }, (_, n) =>
    kind.edit(author, { at: 1, deletes: n % 2, values: [n, n] }),
  ).flat();
  const reader = () => ({ x: new Logoot(contextOf(bo)), context: contextOf(bo) });
  const ofOps = damageOps(kind, encodeLogootOps(ops, ana, 0), { replicaId: ana, first: 0 }, reader, 1000);
  const ofStates = damageState(kind, encodeLogoot(author), contextOf(bo), 1000);
  for (const { refused, taken } of [ofOps, ofStates]) expect(Math.min(refused, taken)).toBeGreaterThan(0);
});

test('[LOGOOT5] two runs typed at one place interleave, where List keeps them apart', () => {
  const merged = <Op>(
    create: (name: typeof ana) => Pick<Logoot, 'toArray'> & {
      localInsert(at: number, values: Value[]): readonly Op[];
      apply(ops: readonly Op[]): unknown;
    },
  ) => {
    const [one, other] = [create(ana), create(bo)];
    one.localInsert(0, Array.from('aaaaaaaa'));
    one.apply(other.localInsert(0, Array.from('bbbbbbbb')));
    return (one.toArray() as string[]).join('');
  };
  expect(merged<LogootOp>(name => new Logoot(contextOf(name)))).toMatch(/a+b+a+b+/);
  expect(merged(name => new List(contextOf(name)))).toMatch(/^(a+b+|b+a+)$/);
});

describeWithData('editing traces', 'traces', folder => {
  test.for(['automerge-paper', 'rustcode', 'seph-blog1'])(
    '[LOGOOT6] %s ends as recorded, with short positions',
    { tags: 'slow' },
    name => {
      const {
        startContent = '',
        endContent,
        txns,
      } = JSON.parse(gunzipSync(readFileSync(`${folder}/${name}.json.gz`)).toString()) as {
        startContent?: string;
        endContent: string;
        txns: { patches: [number, number, string][] }[];
      };
      const list = new Logoot(contextOf(ana));
      list.localInsert(0, Array.from(startContent));
      for (const [at, deleted, inserted] of txns.flatMap(({ patches }) => patches)) {
        list.localDelete(at, deleted);
        list.localInsert(at, Array.from(inserted));
      }
      expect((list.toArray() as string[]).join('')).toBe(endContent);
      const positions: Position[] = Array.from(list.elements, ({ position }) => position);
      expect(positions.flat().length / list.length).toBeLessThanOrEqual(8);
    },
  );
});
