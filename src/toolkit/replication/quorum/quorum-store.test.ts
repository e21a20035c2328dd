import { expect, test } from 'vitest';
import { SeededRandom } from '../../../base/random.ts';
import { membersUpTo, quorumProtocol, type QuorumSetup } from '../../../sim/replication/protocols.ts';
import { bytes, Cluster, damaged, text } from '../cluster.testing.ts';
import { requestsMax } from '../wire.ts';
import { quorumPerRegion, quorumPresets } from './config.ts';
import { handoffWindow } from './hints.ts';
import type { CausalContext, QuorumOutcome } from './host.ts';
import { decodeQuorumMessage, encodeQuorumMessage } from './messages.ts';
import { QuorumStore } from './quorum-store.ts';
import { Ring } from './ring.ts';
import { estimateStaleness } from './staleness.ts';
import { MemoryQuorumStorage } from './storage.ts';
import { actorOf, siblingsMax } from './versions.ts';

const key = 'cart';
const valuesOf = (outcome: QuorumOutcome) => (outcome.ok ? outcome.values.map(text).sort() : outcome.reason);
const contextOf = (outcome: QuorumOutcome): CausalContext =>
  outcome.ok ? outcome.context : expect.unreachable();

/** Five members, 3/2/2, without anti-entropy: `a`, `b` and `c` are the homes of `key`. */
function begin(setup: Partial<QuorumSetup> = {}) {
  const all = { ...quorumPresets.balanced, members: membersUpTo(5), antiEntropyMs: Infinity, ...setup };
  const cluster = new Cluster(all.members.length, quorumProtocol(all));
  const [a = 0, b = 0, c = 0, x = 0, y = 0] = new Ring(all.members).preferenceList(key);
  return {
    ...{ cluster, a, b, c, x, y },
    read: (at: number) => cluster.ask(at, { type: 'read', key }),
    write: (at: number, value: string, context?: CausalContext) =>
      cluster.ask(at, { type: 'write', key, value: bytes(value), context }),
    stored: (at: number) =>
      cluster
        .disk(at)
        .records.get(key)
        ?.map(({ value }) => text(value)),
    sentOf: (type: string) =>
      cluster.sent.filter(sent => {
        const message = decodeQuorumMessage(sent.bytes);
        return message.ok && message.value.type === type;
      }),
  };
}

test('[QS1] keys spread evenly, and a new member takes keys only for itself', { tags: 'rest' }, () => {
  const [five, six] = [new Ring(membersUpTo(5)), new Ring(membersUpTo(6).reverse())];
  const keys = Array.from({ length: 3000 }, (_, at) => `key ${at}`);
  for (const one of keys)
    expect(six.preferenceList(one).filter(id => id !== 6)).toEqual(five.preferenceList(one));
  for (const member of membersUpTo(6)) {
    const share = keys.filter(one => six.preferenceList(one)[0] === member).length / keys.length;
    expect(Math.abs(share - 1 / 6)).toBeLessThan(0.04);
  }
});

test('[QS2] a write needs W of the key’s replicas, and a failure says how many it had', () => {
  const { cluster, a, b, c, x, write, stored } = begin();
  expect(cluster.process(x).homesOf(key)).toEqual([a, b, c]);
  cluster.crash(c);
  expect([write(x, 'tea').ok, stored(a), stored(b)]).toEqual([true, ['tea'], ['tea']]);
  cluster.crash(b);
  expect(write(x, 'milk')).toEqual({ ok: false, reason: 'too-few-replies', wanted: 2, had: 1 });
});

test('[QS3] concurrent writes are siblings, also at one coordinator, until a write replaces them', () => {
  const { cluster, a, b, x, read, write } = begin();
  const context = contextOf(write(a, 'empty'));
  write(x, 'tea', context);
  cluster.crash(x);
  cluster.restart(x);
  write(x, 'milk', context);
  write(b, 'rum', context);
  const all = read(a);
  expect(valuesOf(all)).toEqual(['milk', 'rum', 'tea']);
  write(b, 'grog', contextOf(all));
  expect(valuesOf(read(x))).toEqual(['grog']);
});

test('[QS3] writes without a causal context stop at the limit of siblings, and one with a context succeeds', () => {
  const { a, read, write } = begin();
  for (let count = 0; count < siblingsMax; count++) write(a, `${count}`);
  expect(valuesOf(write(a, 'more'))).toBe('too-many-siblings');
  expect(valuesOf(write(a, 'merged', contextOf(read(a))))).toEqual(['merged']);
});

test.each([
  [2, ['tea']],
  [1, []],
])('[QS4] a replica that missed a write reads it with R = %i: %j', (r, values) => {
  const { cluster, a, c, read, write } = begin({ r });
  cluster.partition([c], 50);
  write(a, 'tea');
  cluster.wait(40);
  expect(valuesOf(read(c))).toEqual(values);
});

test('[QS4] without notFoundOk, an empty replica does not end a read', () => {
  const { cluster, a, c, read, write } = begin({ r: 1, notFoundOk: false });
  expect(valuesOf(read(c))).toEqual([]);
  cluster.partition([c], 50);
  write(a, 'tea');
  cluster.wait(40);
  expect(valuesOf(read(c))).toEqual(['tea']);
});

test.each([true, false])('[QS5] a read repairs a stale replica once, if readRepair is %s', readRepair => {
  const { cluster, a, b, c, read, write, stored, sentOf } = begin({ readRepair, coordinatorHints: false });
  cluster.crash(c);
  write(a, 'tea');
  cluster.wait(5000);
  cluster.restart(c);
  read(b);
  cluster.wait(5000);
  expect([stored(c), sentOf('repair').length]).toEqual(readRepair ? [['tea'], 1] : [undefined, 0]);
});

test('[QS6] a replica that missed a delete does not bring the value back', () => {
  const { cluster, a, c, read, write, stored } = begin({ coordinatorHints: false });
  const context = contextOf(write(a, 'tea'));
  cluster.wait(100);
  cluster.crash(c);
  cluster.ask(a, { type: 'delete', key, context });
  cluster.wait(5000);
  cluster.restart(c);
  expect([stored(c), valuesOf(read(c))]).toEqual([['tea'], []]);
  cluster.wait(100);
  expect(stored(c)).toEqual([undefined]);
});

test('[QS7] a sloppy quorum writes without any of the key’s own replicas, reads stale at those, and hands off after a restart', () => {
  const { cluster, a, b, c, x, y, read, write, stored } = begin({ sloppy: true, coordinatorHints: false });
  cluster.partition([x, y]);
  expect([write(x, 'tea').ok, valuesOf(read(y)), valuesOf(read(a))]).toEqual([true, ['tea'], []]);
  cluster.wait(5000);
  cluster.crash(x, y);
  cluster.partition([x, y], 0);
  cluster.restart(x, y);
  cluster.wait(100);
  expect([a, b, c].map(stored).filter(Boolean)).toEqual([['tea'], ['tea']]);
  expect([x, y].map(at => cluster.disk(at).hints.size)).toEqual([0, 0]);
});

test('[QS7] fromHome refuses a quorum of fallback nodes', () => {
  const { cluster, x, y, write } = begin({ sloppy: true, fromHome: 1 });
  cluster.partition([x, y]);
  expect(write(x, 'tea')).toEqual({ ok: false, reason: 'too-few-homes', wanted: 1, had: 0 });
});

test('[QS8] hints go to an absent replica a window at a time, and all arrive when it returns', () => {
  const { cluster, sentOf } = begin({ members: membersUpTo(3) });
  cluster.crash(3);
  for (let count = 0; count < 100; count++)
    cluster.begin(1, { type: 'write', key: `${count}`, value: bytes('x') });
  cluster.wait(4500);
  expect(sentOf('handoff')).toHaveLength(handoffWindow);
  cluster.restart(3);
  cluster.wait(1000);
  expect([cluster.disk(3).records.size, cluster.disk(1).hints.size]).toEqual([100, 0]);
});

test(
  '[QS9] anti-entropy sends only the keys that differ, and nothing once replicas agree',
  { tags: 'rest' },
  () => {
    const { cluster, sentOf } = begin({
      members: membersUpTo(3),
      antiEntropyMs: 6000,
      coordinatorHints: false,
    });
    const writeAll = (from: number, to: number) => {
      for (let at = from; at < to; at++) cluster.begin(1, { type: 'write', key: `${at}`, value: bytes('x') });
      cluster.wait(200);
    };
    writeAll(0, 500);
    cluster.crash(3);
    writeAll(500, 505);
    cluster.wait(4000);
    cluster.restart(3);
    cluster.wait(20_000);
    expect([cluster.disk(3).records.size, sentOf('repair').length]).toEqual([505, 5]);
    cluster.sent.length = 0;
    cluster.wait(6000);
    expect(cluster.sent.map(sent => sent.bytes.length)).toEqual([21, 21, 21]);
  },
);

test('[QS10] each region goes on while they are partitioned, and then gets the writes of the other', () => {
  const { cluster, read, write } = begin(quorumPerRegion([membersUpTo(3), [4, 5, 6]]));
  cluster.partition([1, 2, 3], 5000);
  expect([write(1, 'west').ok, write(4, 'east').ok, valuesOf(read(2))]).toEqual([true, true, ['west']]);
  cluster.wait(7000);
  expect([valuesOf(read(2)), valuesOf(read(5))]).toEqual([0, 1].map(() => ['east', 'west']));
});

test('[QS11] a message that no correct member sends is refused with a reason', () => {
  const { cluster, a, x } = begin();
  const version = { dot: { replicaId: actorOf(a), counter: 0 }, context: new Map(), value: bytes('x') };
  const repair = (one: typeof version) => encodeQuorumMessage({ type: 'repair', key, versions: [one] });
  const cases = [
    [a, 9, repair(version), 'the sender is not a member'],
    [x, a, repair(version), `${x} is not a home of the key`],
    [
      a,
      x,
      repair({ ...version, dot: { replicaId: actorOf(9), counter: 0 } }),
      'a version names a writer that is not a member',
    ],
    [a, x, repair({ ...version, context: new Map([[actorOf(a), 1]]) }), 'a version is in its own context'],
    [a, x, Uint8Array.of(2, 1), 'unknown format version 2'],
    [a, x, Uint8Array.of(1, 32), 'unknown message type 32'],
  ] as const;
  cluster.ask(a, { type: 'read', key });
  cluster.ask(x, { type: 'read', key });
  for (const [to, from, message, reason] of cases)
    expect(cluster.process(to).receive(from, message)).toEqual([{ type: 'refused', from, reason }]);
});

test('[QS11] no damaged message makes a member throw', () => {
  const { cluster, a, b, c, read, write } = begin({ sloppy: true, antiEntropyMs: 500, handoffMs: 2000 });
  cluster.partition([c], 600);
  write(a, 'milk', contextOf(write(b, 'tea')));
  cluster.wait(6000);
  read(a);
  const byType = new Map(cluster.sent.map(sent => [sent.bytes[1], sent.bytes]));
  expect(byType.size).toBe(9);
  for (const message of damaged([...byType.values()]))
    cluster.world.input(cluster.device(a), process => process.receive(b, message));
  expect(read(a).ok).toBe(true);
});

test('wrong settings and arguments are named at once', { tags: 'rest' }, () => {
  const clock = { monotonicMs: () => 0, wallMs: () => 0 };
  const open = (changes: object) =>
    new QuorumStore(
      { id: 1, members: [1, 2, 3], clock, n: 3, r: 2, w: 2, ...changes },
      new MemoryQuorumStorage(),
    );
  expect(() => open({ n: 4 })).toThrow('n must be an integer from 1 to 3; got 4');
  expect(() => open({ w: 0 })).toThrow('w must be an integer from 1 to 3; got 0');
  expect(() => open({ members: [1, 1, 2] })).toThrow('different positive integers');
  expect(() => open({ regions: [[1, 2]] })).toThrow('each member exactly once');
  expect(() => open({ retryMs: 0 })).toThrow('retryMs must be above 0');
  const store = open({});
  const context = { key: 'other', clock: new Map() };
  expect(() => store.ask(1, { type: 'read', key: '' })).toThrow('1 to 256 bytes; got 0');
  expect(() => store.ask(1, { type: 'read', key: '\ud800' })).toThrow('lone surrogate');
  expect(() => store.ask(1, { type: 'write', key, value: new Uint8Array(65_537) })).toThrow(
    'at most 65536 bytes',
  );
  expect(() => store.ask(1, { type: 'delete', key, context })).toThrow('a read or write of "cart"');
  for (let request = 0; request < requestsMax; request++) store.ask(request, { type: 'read', key });
  expect(store.ask(-1, { type: 'read', key })).toMatchObject([{ outcome: { reason: 'overloaded' } }]);
});

test.each(['\ufeffbom', '__proto__', '鍵 🔑'])('the key %j and an empty value are kept as they are', odd => {
  const { cluster } = begin();
  cluster.ask(1, { type: 'write', key: odd, value: new Uint8Array() });
  cluster.wait(100);
  expect(
    cluster
      .process(1)
      .homesOf(odd)
      .map(home => [...cluster.disk(home).records.keys()]),
  ).toEqual([[odd], [odd], [odd]]);
  expect(valuesOf(cluster.ask(2, { type: 'read', key: odd }))).toEqual(['']);
});

test('the estimate of staleness is zero for overlapping quorums, and not for partial ones', () => {
  const random = new SeededRandom(1);
  const delay = () => 10 * random.fraction();
  const draw = () =>
    membersUpTo(3).map(() => ({ write: 5 * delay(), acknowledge: delay(), ask: delay(), answer: delay() }));
  expect(estimateStaleness(quorumPresets.balanced, draw, 2000)).toEqual({ consistentAtOnce: 1, ms999: 0 });
  expect(estimateStaleness({ n: 3, r: 1, w: 1 }, draw, 2000).consistentAtOnce).toBeLessThan(0.7);
});
