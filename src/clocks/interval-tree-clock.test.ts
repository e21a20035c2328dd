import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SeededRandom } from '../base/random.ts';
import { IntervalTreeClock, treeDepthMax } from './interval-tree-clock.ts';
import { decodeIntervalTreeClock, encodeIntervalTreeClock } from './interval-tree-codec.ts';

/** A stamp beside the obvious model: the set of events that it has seen. */
interface Member {
  readonly stamp: IntervalTreeClock;
  readonly seen: ReadonlySet<number>;
}
const step = fc.tuple(fc.constantFrom('fork', 'event', 'event', 'message', 'leave'), fc.nat(9), fc.nat(9));
const merge = (a: Member, b: Member): Member => ({
  stamp: a.stamp.join(b.stamp) as IntervalTreeClock,
  seen: new Set([...a.seen, ...b.seen]),
});

/** Every stamp that was ever held, and those that are held at the end. */
const histories = fc.array(step, { maxLength: 50, size: 'max' }).map(steps => {
  const living: Member[] = [{ stamp: new IntervalTreeClock(), seen: new Set() }];
  const all = new Set(living);
  for (const [event, [type, one, other]] of steps.entries()) {
    const [member] = living.splice(one % living.length, 1) as [Member];
    const [{ stamp, seen }, peer] = [member, living[other % living.length]];
    if (type === 'event') living.push({ stamp: stamp.event(), seen: new Set(seen).add(event) });
    else if (type === 'fork' || peer === undefined)
      living.push(...stamp.fork().map(half => ({ stamp: half, seen })));
    else if (type === 'message') living.push(merge(member, { ...peer, stamp: peer.stamp.peek() }));
    else living[living.indexOf(peer)] = merge(peer, member);
    for (const now of living) all.add(now);
  }
  return { living, all: [...all] };
});

test(
  '[CLK12] one stamp is at most another exactly if the other has seen all its events',
  { tags: 'rest' },
  async () => {
    await fc.assert(
      fc.property(histories, ({ all }) =>
        all.every(a =>
          all.every(b => a.stamp.leq(b.stamp) === [...a.seen].every(event => b.seen.has(event))),
        ),
      ),
    );
  },
);

test('[CLK13] the shares of the living are disjoint and add up to the whole, and join undoes fork', async () => {
  await fc.assert(
    fc.property(histories, ({ living }) => {
      expect(living.reduce(merge).stamp.id).toBe(1);
      for (const { stamp } of living) {
        const [left, right] = stamp.fork();
        expect(right.join(left)).toEqual(stamp);
        expect(stamp.join(left)).toBeUndefined();
      }
    }),
  );
  expect(() => new IntervalTreeClock().peek().event()).toThrow('without a share');
});

test(
  '[CLK14] stamps survive their encoding, and no other bytes decode to them',
  { tags: 'rest' },
  async () => {
    await fc.assert(
      fc.property(histories, fc.nat(), ({ all }, flip) => {
        for (const { stamp } of all) {
          const bytes = encodeIntervalTreeClock(stamp);
          expect(decodeIntervalTreeClock(bytes)).toEqual({ ok: true, value: stamp });
          const damaged = bytes.map((byte, at) =>
            at === (flip >> 3) % bytes.length ? byte ^ (1 << (flip % 8)) : byte,
          );
          const decoded = decodeIntervalTreeClock(damaged);
          if (decoded.ok)
            expect(encodeIntervalTreeClock(decoded.value.peek().join(decoded.value) ?? stamp)).toEqual(
              damaged,
            );
        }
      }),
      { numRuns: 50 },
    );
    expect([...encodeIntervalTreeClock(new IntervalTreeClock([1, 0], [2, 0, 1]))]).toEqual([1, 0xa5, 0xa4]);
  },
);

test('[CLK14] the deepest stamp that fork allows can be decoded, and a deeper one is refused', () => {
  let stamp = new IntervalTreeClock();
  for (let depth = 0; depth < treeDepthMax; depth++) [, stamp] = stamp.fork();
  const bytes = encodeIntervalTreeClock(stamp.event());
  const decoded = decodeIntervalTreeClock(bytes);
  expect(decoded.ok && encodeIntervalTreeClock(decoded.value)).toEqual(bytes);
  expect(() => stamp.fork()).toThrow('halved 1024 times');
  expect(decodeIntervalTreeClock(new Uint8Array(9999).fill(255).with(0, 1))).toEqual({
    ok: false,
    reason: 'too deep',
  });
});

test('[CLK15] stamps stay small while 3,000 members come and go, four at a time', () => {
  const random = new SeededRandom('churn');
  const living = [new IntervalTreeClock()];
  const take = (): IntervalTreeClock => living.splice(random.below(living.length), 1)[0] as IntervalTreeClock;
  let bytes = 0;
  for (let n = 0; n < 3000; n++) {
    const [host, newcomer] = take().fork();
    living.push(host, newcomer.event());
    if (living.length > 4) living.push(take().join(take()) as IntervalTreeClock);
    bytes += encodeIntervalTreeClock(newcomer).length;
  }
  // A vector clock would end with 3,000 entries; this is less than three of them.
  expect(bytes / 3000).toBeLessThan(3 * 17);
});
