import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import { Epidemic, type EpidemicSend } from './epidemic.ts';

const rule = fc.record({
  members: fc.integer({ min: 1, max: 20 }),
  fanout: fc.integer({ min: 1, max: 5 }),
  mode: fc.constantFrom('push', 'push-pull'),
});

test('a member calls k different peers in a round, and every rumour reaches all although a third of the messages is lost', async () => {
  await fc.assert(
    fc.property(rule, fc.nat(), (config, seed) => {
      const random = new SeededRandom(seed);
      const group = Array.from(
        { length: config.members },
        (_, id) => new Epidemic({ ...config, id, random }),
      );
      const deliver = (from: number, send: EpidemicSend | undefined): void => {
        if (send !== undefined && random.below(3) > 0)
          deliver(send.to, group[send.to]!.receive(from, send.message));
      };
      group[0]!.add('a');
      group.at(-1)!.add('b');
      for (let round = 0; group.some(({ rumours }) => rumours.length < 2); round++) {
        expect(round).toBeLessThan(100);
        const silent = group.map(({ rumours }) => config.mode === 'push' && rumours.length === 0);
        for (const [id, calls] of group.map(member => member.round()).entries()) {
          const peers = new Set(calls.map(({ to }) => to).filter(to => to !== id));
          expect(peers.size).toBe(silent[id] ? 0 : Math.min(config.fanout, config.members - 1));
          for (const call of calls) deliver(id, call);
        }
      }
    }),
    { numRuns: 40 },
  );
});

test('a member outside its group, or one that would call nobody, is refused', () => {
  const config = { id: 0, members: 3, fanout: 1, mode: 'push', random: new SeededRandom(1) } as const;
  for (const wrong of [{ id: 3 }, { fanout: 0 }, { members: 2.5 }])
    expect(() => new Epidemic({ ...config, ...wrong })).toThrow(RangeError);
});
