/** The examples of the rows that `peerloom/crdt` exports. */
import { expect } from 'vitest';
import * as lib from '../../src/crdt/index.ts';
import type { Examples } from './network.testing.ts';

const [ana, bo] = ['a1', 'b0'].map(id => id.repeat(16)) as [lib.ReplicaId, lib.ReplicaId];
/** Ana's clock is a second behind Bo's. */
const pair = <Replica>(create: (context: lib.Context) => Replica) =>
  [create(lib.logContext(ana, () => 1000)), create(lib.logContext(bo, () => 2000))] as const;

/** Each merges the other's state, twice. */
function exchange<State>(...both: readonly { state: State; merge(state: State): void }[]): void {
  for (const { state } of [...both, ...both]) for (const one of both) one.merge(state);
}
/** Both have milk. Apart, the first adds it again, and the second removes it. */
function addAgainstRemove<Set extends lib.StateORSet | lib.StateTwoPhaseSet>(one: Set, other: Set) {
  one.add('milk');
  exchange<never>(...([one, other] as never[]));
  one.add('milk');
  other.remove('milk');
  exchange<never>(...([one, other] as never[]));
  return [one.values(), other.values()];
}
/** Apart, each puts two items before all others, the last item first. Then each applies the other's operations. */
function typeBackwards<Op>(
  lists: readonly [{ apply(ops: readonly Op[]): unknown }, { apply(ops: readonly Op[]): unknown }],
  prepend: (at: 0 | 1, item: string) => readonly Op[],
): void {
  const [left, right] = [
    [...prepend(0, 'b'), ...prepend(0, 'a')],
    [...prepend(1, '2'), ...prepend(1, '1')],
  ];
  lists[0].apply(right);
  lists[1].apply(left);
}

export const crdtExamples: Examples = {
  'Lamport clock'(LamportClock: typeof lib.LamportClock) {
    const [sender, receiver] = [new LamportClock(bo), new LamportClock(ana)];
    const [, cause] = [sender.tick(), sender.tick()];
    receiver.observe(cause.time, 100);
    expect(lib.compareLamportTime(cause, receiver.tick())).toBeLessThan(0);
  },
  'Vector clock'(VectorClock: typeof lib.VectorClock) {
    const sent = VectorClock.send(new Map<string, number>(), 'Ana');
    const aside = VectorClock.event(new Map<string, number>(), 'Bo');
    const read = VectorClock.receive(aside, 'Bo', sent);
    expect([
      VectorClock.compare(sent, read),
      VectorClock.compare(read, aside),
      VectorClock.compare(sent, aside),
    ]).toEqual(['before', 'after', 'concurrent']);
  },
  'Dotted version vector'(Versions: typeof lib.DottedVersionVectorSet) {
    const [one, other] = [new Versions<string>(), new Versions<string>()];
    one.write({ replicaId: ana, counter: 0 }, 'tea', []);
    other.write({ replicaId: bo, counter: 0 }, 'milk', []);
    one.join(other);
    expect([one.siblings().map(({ value }) => value), one.context.size]).toEqual([['tea', 'milk'], 2]);
  },
  'Interval tree clock'(Clock: typeof lib.IntervalTreeClock) {
    const [one, other] = new Clock().fork().map(half => half.event()) as [
      lib.IntervalTreeClock,
      lib.IntervalTreeClock,
    ];
    const joined = one.join(other)!;
    expect([one.leq(other), other.leq(one), one.leq(joined)]).toEqual([false, false, true]);
    expect(lib.encodeIntervalTreeClock(joined).length).toBeLessThan(lib.encodeIntervalTreeClock(one).length);
  },
  'Hybrid logical clock'(Clock: typeof lib.HybridLogicalClock) {
    const slow = new Clock();
    slow.observe(new Clock().stamp(5000), 4000);
    expect([slow.stamp(4001), slow.stamp(6000)]).toEqual([
      { wallMs: 5000, logical: 1 },
      { wallMs: 6000, logical: 0 },
    ]);
  },
  'Eventual consistency'(Document: typeof lib.Document) {
    const documents = pair(context => new Document(context));
    const batches = documents.map((document, at) =>
      document.transact(() => document.map('trip').set('day', at))!,
    );
    for (const [at, document] of documents.entries()) document.apply(batches[1 - at]!);
    expect(lib.encodeDocument(documents[0])).toEqual(lib.encodeDocument(documents[1]));
  },
  'G-Counter'(Counter: typeof lib.StateGCounter) {
    const [one, other] = [new Counter('Ana'), new Counter('Bo')];
    one.increment(3);
    other.increment(2);
    exchange(one, other);
    expect([one.value, other.value]).toEqual([5, 5]);
  },
  'PN-Counter'(Counter: typeof lib.StatePNCounter) {
    const [one, other] = [new Counter('Ana'), new Counter('Bo')];
    one.increment(3);
    other.decrement(2);
    exchange(one, other);
    expect([one.value, other.value]).toEqual([1, 1]);
  },
  'G-Set'(GSet: typeof lib.StateGSet) {
    const [one, other] = [new GSet(), new GSet()];
    one.add('tea');
    other.add('jam');
    exchange(one, other);
    for (const set of [one, other]) expect(set.values()).toEqual(['jam', 'tea']);
  },
  '2P-Set': (TwoPhaseSet: typeof lib.StateTwoPhaseSet) =>
    expect(addAgainstRemove(new TwoPhaseSet(), new TwoPhaseSet())).toEqual([[], []]),
  'OR-Set': (ORSet: typeof lib.StateORSet) =>
    expect(addAgainstRemove(new ORSet('Ana'), new ORSet('Bo'))).toEqual([['milk'], ['milk']]),
  'LWW-Register'(Register: typeof lib.LWWRegister) {
    const [one, other] = pair(context => new Register(context));
    const [earlier, later] = [one.localSet('ten'), other.localSet('noon')];
    one.apply(later);
    other.apply(earlier);
    expect([one.value, other.value]).toEqual(['noon', 'noon']);
  },
  RGA(RGA: typeof lib.RGA) {
    const lists = pair(({ replicaId }) => new RGA(replicaId));
    typeBackwards(lists, (at, item) => lists[at].localInsert(0, [item]));
    for (const list of lists) expect(list.toArray()).toEqual(['1', 'a', '2', 'b']);
  },
  Fugue(Text: typeof lib.Text) {
    const texts = pair(({ replicaId, counter }) => new Text(replicaId, counter));
    typeBackwards(texts, (at, item) => texts[at].localInsert(0, item));
    for (const text of texts) expect(text.toString()).toBe('ab12');
  },
  Logoot(Logoot: typeof lib.Logoot) {
    const lists = pair(context => new Logoot(context));
    typeBackwards(lists, (at, item) => lists[at].localInsert(0, [item]));
    lists[1].apply(lists[0].localDelete(0, 1));
    expect(lists[0].toArray()).toEqual(lists[1].toArray());
    expect(Array.from(lists[1].elements)).toHaveLength(3);
  },
  'Tree CRDT'(Tree: typeof lib.Tree) {
    const [one, other] = pair(context => new Tree(context));
    const [[x], [y]] = [0, 1].map(index => one.localCreate({ parent: 'root', index })) as [
      [lib.TreeOp],
      [lib.TreeOp],
    ];
    other.apply([x, y]);
    const moves = [
      one.localMove(x.id, { parent: y.id, index: 0 }),
      other.localMove(y.id, { parent: x.id, index: 0 }),
    ];
    one.apply(moves[1]!);
    other.apply(moves[0]!);
    expect([...one.walk()]).toHaveLength(2);
    expect([...one.walk()]).toEqual([...other.walk()]);
  },
};
