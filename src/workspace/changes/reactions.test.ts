/** Others react to two pupils' mischief before the teacher undoes it. The stories and their oracle are in `src/sim/year/undoing`. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { comebacks, runClash } from '../../sim/year/undoing/clash.ts';
import { planMischief, runMischief } from '../../sim/year/undoing/mischief.ts';

async function expectSoundUndos(seed: number): Promise<void> {
  const { violation, story, counts } = await runMischief(planMischief(String(seed)));
  expect(violation?.message, story.join('\n')).toBeUndefined();
  expect(counts).toHaveProperty('takeBackChecks');
  expect(counts).toHaveProperty('reactionsBeside');
}

const seeds = fc.noShrink(fc.noBias(fc.nat()));
const name =
  '[WHO5] [WHO12] [WHO13] [WHO14] [WHO15] [WHO16] each spot holds what the last person left who is not undone';

test(name, { timeout: 120_000 }, () => fc.assert(fc.property(seeds, expectSoundUndos), { numRuns: 1 }));
test(`${name}: more histories`, { tags: 'rest', timeout: 240_000 }, () =>
  fc.assert(fc.property(seeds, expectSoundUndos), { numRuns: 20 }),
);
test(`${name}: many times`, { tags: 'slow' }, () =>
  fc.assert(fc.property(seeds, expectSoundUndos), { numRuns: 500 }),
);

test.for(comebacks)(
  '[GUEST7] both guests read that a slot is booked twice, if its duplicate is %s',
  { tags: 'rest', timeout: 120_000 },
  async comeback => {
    expect((await runClash({ seed: '1', steps: [comeback] })).violation?.message).toBeUndefined();
  },
);
