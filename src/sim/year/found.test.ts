/** Years that once broke an invariant, with the settings that they had. */
import { expect, test } from 'vitest';
import { planFamilies, runFamilies } from './families.ts';
import { planLessons, runLessons } from './lessons.ts';
import { runPeople } from './people/neighbours.ts';
import { planPeople } from './people/plan.ts';
import { planYear, settingsOf } from './plan.ts';
import { planPotluck, runPotluck } from './potluck.ts';
import { planRules, runRules } from './rules.ts';
import { runYear } from './scenario.ts';
import { planSignUps, runSignUps } from './sign-ups.ts';
import { planPhones, runPhones } from './tabs/phones.ts';

const plain = { longLogBatches: 1024, compacts: false, erases: false, diskStallMs: 0, loadMs: 20 };
const compacted = { longLogBatches: 8, compacts: true };

test.each([
  ['erasing', 5000, { erases: true }],
  ['members hear of a rival root and of the merged one at once', 5446, { erases: true }],
  ['packs', 10_000, { longLogBatches: 8 }],
  ['compacted packs', 10_001, compacted],
  ['erasing compacted packs', 15_001, { ...compacted, erases: true }],
  ['a guest needs a batch that builds on a pack of a removed device', 15_019, { ...compacted, erases: true }],
])('a simulated year of use keeps its invariants: %s', { tags: 'rest' }, async (_, seed, chosen) => {
  const settings = { ...plain, ...chosen };
  const { violation, counts } = await runYear(planYear(String(seed), settings));
  expect(violation).toBeUndefined();
  expect('erasureChecks' in counts).toBe(settings.erases);
  if (!settings.erases) expect('compactions' in counts).toBe(settings.compacts);
});

test.each([
  ['[LOCK33] a device that has not heard of a theft does not vouch for the thief’s code', 20_018],
  ['[LOCK33] a printout that a thief’s code has ended is replaced after the report', 35_122],
])('%s', { tags: 'rest' }, async (_, seed) => {
  expect((await runPeople(planPeople(String(seed)))).violation).toBeUndefined();
});

test.each([
  ['[AGREE28] a person takes over when the device that has removed the decider is lost too', 33_341],
  ['[START3] a newcomer goes on without the founder, although nobody has all of its history', 35_440],
  ['[LOCK21] a third epoch takes over two confirmations of one seat at once', 3_569_265_642],
])('%s', { tags: 'rest' }, async (_, seed) => {
  expect((await runYear(planYear(String(seed)))).violation).toBeUndefined();
});

test.each([
  ['[GUEST6] a poll is reopened, answered, closed and deleted', 40_303],
  ['[GUEST16] a requested slot is deleted, renamed and restored', 40_317],
  ['[GUEST16] a request arrives while a new title is being published', 40_527],
  ['[GUEST15] a guest changes an answer while the inbox is being fetched', 2_048_170_758],
  ['[GUEST16] a guest books under a new title just after it is published', 60_401],
  ['[GUEST16] a guest books before and after a new title is published, within one intake', 883_105],
  ['[GUEST16] the organiser leaves just after publishing a new title', 71_000],
])('%s', { tags: 'rest' }, async (_, seed) => {
  expect((await runFamilies(planFamilies(String(seed)))).violation).toBeUndefined();
});

test('a hundred seeds have every combination of packing, compacting and erasing', () => {
  const all = Array.from({ length: 100 }, (_, seed) => settingsOf(String(seed)));
  const combinations = all.map(({ longLogBatches, compacts, erases }) =>
    [longLogBatches < 1024, compacts, erases].join(),
  );
  expect(new Set(combinations).size).toBe(8);
});

test('[GUEST19] simulated lessons with wrong clocks and background visits keep their invariants', async () => {
  const { violation, counts } = await runLessons(planLessons('7'));
  expect(violation).toBeUndefined();
  expect(Object.keys(counts)).toEqual(expect.arrayContaining(['wrongClocks', 'backgroundChecks']));
});

test('[BOOK6] [GUEST20] [GUEST21] closing sign-ups, replies and booking for others keep their invariants', async () => {
  const { violation, counts } = await runSignUps(planSignUps('4'));
  expect(violation).toBeUndefined();
  expect(Object.keys(counts).sort()).toEqual(['bookingsForOthers', 'closedChecks']);
});

test(
  '[BOOK8] [BOOK9] [BOOK10] every decision keeps the sheet’s rules as the decider knew them',
  { tags: 'rest' },
  async () => {
    const { violation, counts } = await runRules(planRules('2'));
    expect(violation).toBeUndefined();
    expect(Object.keys(counts).sort()).toEqual(['promotions', 'refusals', 'removals', 'takenChecks']);
  },
);

test('[GUEST20] [GUEST23] guests move up the waiting list in order, and see only shared replies', async () => {
  const { violation, counts } = await runPotluck(planPotluck('14'));
  expect(violation).toBeUndefined();
  expect(Object.keys(counts)).toEqual(expect.arrayContaining(['guestsMovedUp', 'sharedReplyChecks']));
});

test(
  'a year with merge repair converges and loses no word, across key rotations and erasures',
  { tags: 'rest' },
  async () => {
    const { violation, counts } = await runYear(
      planYear('3', { ...settingsOf('3'), repairs: true, erases: true }),
    );
    expect(violation).toBeUndefined();
    expect(counts).toMatchObject({ repairs: expect.toSatisfy((count: number) => count > 0) });
  },
);

test(
  '[AGREE38] a tab that thaws and takes the vote over does not take queued messages for a copy',
  { tags: 'rest' },
  async () => {
    const { violation } = await runPhones(planPhones('143124'));
    expect(violation).toBeUndefined();
  },
);
