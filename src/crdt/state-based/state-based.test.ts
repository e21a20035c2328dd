import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { StateGCounter, StatePNCounter } from './counters.ts';
import { StateGSet, StateORSet, StateTwoPhaseSet } from './sets.ts';

/** An update, with the updates that its replica knew of. */
interface Update {
  readonly isUp: boolean;
  readonly n: number;
  readonly seen: readonly Update[];
}
interface Kind<Replica> {
  create(name: string): Replica;
  update(replica: Replica, update: Update): void;
  read(replica: Replica): unknown;
  /** What a replica must show that knows these updates. */
  model(known: readonly Update[]): unknown;
}

const step = fc.record({
  at: fc.nat(2),
  n: fc.nat(3),
  does: fc.constantFrom('up', 'down', 'merge'),
  pick: fc.nat(),
});
const steps = fc.array(step, { maxLength: 30, size: 'max' });

function testKind<State, Replica extends { state: State; merge(state: State): void }>(
  rule: string,
  kind: Kind<Replica>,
) {
  /** Every state that a replica had. A merge takes any of them, so they come late, twice and out of order. */
  function run(plan: typeof steps extends fc.Arbitrary<infer Plan> ? Plan : never): readonly State[] {
    const replicas = ['a', 'b', '__proto__'].map(name => ({ own: kind.create(name), known: [] as Update[] }));
    const sent = [{ state: kind.create('d').state, known: [] as Update[] }];
    for (const { at, n, does, pick } of plan) {
      const replica = replicas[at]!;
      if (does === 'merge') {
        const { state, known } = sent[pick % sent.length]!;
        replica.own.merge(state);
        replica.known = [...new Set([...replica.known, ...known])];
      } else {
        const update = { isUp: does === 'up', n, seen: replica.known };
        kind.update(replica.own, update);
        replica.known = [...replica.known, update];
      }
      expect(kind.read(replica.own)).toEqual(kind.model(replica.known));
      sent.push({ state: JSON.parse(JSON.stringify(replica.own.state)), known: replica.known });
    }
    return sent.map(({ state }) => state);
  }
  function join(...states: readonly State[]): State {
    const replica = kind.create('e');
    for (const state of states) replica.merge(state);
    return replica.state;
  }

  test(`[${rule}] it shows the updates that have reached it, and [STATE1] merging is a join`, async () => {
    await fc.assert(
      fc.property(steps, fc.tuple(fc.nat(), fc.nat(), fc.nat()), (plan, picks) => {
        const states = run(plan);
        const [a, b, c] = picks.map(pick => states[pick % states.length]!) as [State, State, State];
        expect(join(a, b)).toEqual(join(b, a));
        expect(join(join(a, b), c)).toEqual(join(a, join(b, c)));
        expect(join(a, a)).toEqual(a);
      }),
    );
  });
}

const sum = (known: readonly Update[], isUp: boolean) =>
  known.reduce((total, update) => total + (update.isUp === isUp ? update.n : 0), 0);
const valuesWhere = (holds: (n: number) => boolean) => [0, 1, 2, 3].filter(holds);
const of = (known: readonly Update[], isUp: boolean, n: number) =>
  known.filter(update => update.isUp === isUp && update.n === n);

describe('G-Counter', () => {
  testKind('STATE2', {
    create: name => new StateGCounter(name),
    update: (counter, { isUp, n }) => counter.increment(isUp ? n : 0),
    read: ({ value }) => value,
    model: known => sum(known, true),
  });
});
describe('PN-Counter', () => {
  testKind('STATE2', {
    create: name => new StatePNCounter(name),
    update: (counter, { isUp, n }) => (isUp ? counter.increment(n) : counter.decrement(n)),
    read: ({ value }) => value,
    model: known => sum(known, true) - sum(known, false),
  });
  test.each([-1, 0.5, Number.NaN])('[STATE2] a count of %d throws, and changes nothing', count => {
    const counter = new StatePNCounter('a');
    expect(() => counter.increment(count)).toThrow(RangeError);
    expect(() => counter.merge({ p: { b: 1 }, n: { b: count } })).toThrow(RangeError);
    expect(counter.state).toEqual({ p: {}, n: {} });
  });
});
describe('G-Set', () => {
  testKind('STATE3', {
    create: () => new StateGSet(),
    update: (set, { isUp, n }) => set.merge(isUp ? [n] : []),
    read: set => set.values(),
    model: known => valuesWhere(n => of(known, true, n).length > 0),
  });
});
describe('2P-Set', () => {
  testKind('STATE3', {
    create: () => new StateTwoPhaseSet(),
    update: (set, { isUp, n }) => (isUp ? set.add(n) : set.remove(n)),
    read: set => set.values(),
    model: known =>
      valuesWhere(
        n =>
          of(known, true, n).length > 0 &&
          of(known, false, n).every(({ seen }) => of(seen, true, n).length === 0),
      ),
  });
});
describe('OR-Set', () => {
  testKind('STATE4', {
    create: name => new StateORSet(name),
    update: (set, { isUp, n }) => (isUp ? set.add(n) : set.remove(n)),
    read: set => set.values(),
    model: known =>
      valuesWhere(n =>
        of(known, true, n).some(add => of(known, false, n).every(({ seen }) => !seen.includes(add))),
      ),
  });
});

test.each([StateGCounter, StatePNCounter, StateGSet, StateTwoPhaseSet, StateORSet])(
  '[STATE2] a replica in place of its state is refused (%#)',
  Kind => {
    const create = () => Reflect.construct(Kind, Kind === StateGSet ? [] : ['a']) as StateGCounter;
    expect(() => create().merge(create() as never)).toThrow('takes the `state`');
  },
);
test.each([StateGCounter, StatePNCounter, StateORSet])('[STATE2] a replica needs a name (%#)', Kind => {
  expect(() => new Kind(undefined as never)).toThrow('replica must be of type string');
});
