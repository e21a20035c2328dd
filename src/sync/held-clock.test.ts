import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ReplicaId } from '../base/ids.ts';
import { Author } from '../replica/lone.testing.ts';
import { BatchLog } from './batch-log.ts';
import { nobleCrypto } from '../base/crypto.ts';
import type { Batch } from './batch.ts';
import { HeldClock } from './held-clock.ts';

const authors = 5;
const each = 6;

/** Logs of some authors, the same for every run. */
const logs = Array.from({ length: authors }, (_, device) => {
  const author = new Author(device);
  return [author.certificate(), ...Array.from({ length: each - 1 }, () => author.write('a'))];
});

const nameOf = (of: number): ReplicaId => logs[of]![0]!.replicaId;

const step = fc.oneof(
  fc.record({ type: fc.constant('deliver' as const), of: fc.nat(authors - 1) }),
  fc.record({ type: fc.constant('say' as const), counts: fc.array(fc.nat(each), { maxLength: authors }) }),
  fc.record({ type: fc.constant('all' as const), part: fc.double({ min: 0, max: 1, noNaN: true }) }),
  fc.record({ type: fc.constant('clear' as const) }),
);

test('a peer’s incrementally tracked version vector gives the same counts as a full recount, whatever is acknowledged and delivered', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), steps => {
      const log = new BatchLog(nobleCrypto);
      const held = new HeldClock(log);
      const plain = new Map<ReplicaId, number>();
      const raise = (name: ReplicaId, count: number) => {
        if (count > (plain.get(name) ?? 0)) plain.set(name, count);
      };
      for (const one of steps) {
        if (one.type === 'deliver') {
          const next = logs[one.of]![log.clock.get(nameOf(one.of)) ?? 0];
          if (next !== undefined) log.admit(next, () => undefined);
        } else if (one.type === 'say') {
          const said = new Map(one.counts.map((count, of) => [nameOf(of), count]));
          held.merge(said);
          for (const [name, count] of said) raise(name, count);
        } else if (one.type === 'all') {
          const first = Math.floor(one.part * log.delivered.length);
          held.mergeFirst(first);
          for (const { replicaId, sequence } of ([...log.delivered] as Batch[]).slice(0, first))
            raise(replicaId, sequence + 1);
        } else {
          held.clear();
          plain.clear();
        }
        expect([held.behind, held.ahead]).toEqual([log.countBeyond(plain), log.countLacked(plain)]);
        expect(new Map(held)).toEqual(plain);
        expect(held.size).toBe(plain.size);
        for (let of = 0; of < authors; of++) expect(held.get(nameOf(of))).toBe(plain.get(nameOf(of)));
      }
    }),
  );
});
