import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Author } from '../replica/lone.testing.ts';
import type { BatchId } from '../base/ids.ts';
import { BatchLog } from './batch-log.ts';
import type { Batch } from './batch.ts';
import { mergeAllBut, missingBelow } from './below.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { HeldClock } from './held-clock.ts';

/** A log of several authors. Each builds on those ends of the others that `seen` lets it see. */
function written(turns: readonly { readonly by: number; readonly seen: number }[]): BatchLog {
  const authors = [0, 1, 2, 3].map(device => new Author(device));
  const log = new BatchLog(nobleCrypto);
  for (const { by, seen } of turns) {
    const author = authors[by]!;
    const ends = authors.flatMap((other, n) =>
      other !== author && other.previous !== undefined && (seen >> n) & 1 ? [other.previous] : [],
    );
    if (author.sequence === 0) log.admit(author.certificate(), () => undefined);
    log.admit(author.write('a', ends.sort()), () => undefined);
  }
  return log;
}
const turns = fc.array(fc.record({ by: fc.nat(3), seen: fc.nat(15) }), { minLength: 1, maxLength: 25 });

test(
  '[SYNC112] a peer’s latest batch ids and batch count determine exactly what it lacks',
  { tags: 'rest' },
  async () => {
    await fc.assert(
      fc.property(turns, fc.iterator(fc.boolean(), { minLength: Infinity }), (some, chance) => {
        const log = written(some);
        const part = new BatchLog(nobleCrypto);
        const all = [...log.delivered] as Batch[];
        for (const batch of all) if (chance.next().value) part.admit(batch, () => undefined);
        fc.pre(part.delivered.length > 0);
        const missing = missingBelow(log, [...part.frontier], part.delivered.length);
        expect(new Set(missing)).toEqual(new Set(all.filter(({ id }) => !part.has(id))));
        const held = new HeldClock(log);
        mergeAllBut(log, held, missing!);
        expect(new Map(held)).toEqual(part.clock);
      }),
    );
  },
);

test('latest batch ids that we lack, or a count that does not fit, determine nothing', () => {
  const log = written([{ by: 0, seen: 0 }]);
  const first = log.delivered.at(0)!;
  expect(missingBelow(log, [first.id], 1)).toEqual([log.delivered.at(1)]);
  expect(missingBelow(log, [first.id], 3)).toBeUndefined();
  expect(missingBelow(log, [], 1)).toBeUndefined();
  expect(missingBelow(log, [first.id], 0)).toBeUndefined();
  expect(missingBelow(log, ['00'.repeat(32) as BatchId], 1)).toBeUndefined();
});
