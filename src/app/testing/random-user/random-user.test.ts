/** The random user on editors in one page. docs/testing.md describes the settings. */
import * as fc from 'fast-check';
import { beforeAll, expect, inject, test, vi } from 'vitest';
import { page } from 'vitest/browser';
import '../../../ui/tokens.css';
import { loadTypesetter } from '../../technical/formula.ts';
import { openInPage } from './in-page.ts';
import { reportOf, runSeed, runStory } from './run-story.ts';
import { Stories, type Story } from './story.ts';
import { parseSeeds, range } from './seeds.ts';

const settings = import.meta.env as Readonly<Record<string, string | undefined>>;
const firstSeed = inject('properties').seed;
const stories = new Stories(settings.VITE_SCOPE as Story['scope'] | undefined);

beforeAll(async () => {
  // CodeMirror draws only what is in sight.
  await page.viewport(900, 4000);
  // A key follows links.
  vi.spyOn(window, 'open').mockReturnValue(null);
});

async function expectSeeds(seeds: readonly number[]): Promise<void> {
  const reports: string[] = [];
  for (const seed of seeds) {
    const report = await runSeed(
      openInPage,
      stories,
      seed,
      reports.length < Number(settings.VITE_SHRINK ?? 1),
    );
    if (report !== undefined) reports.push(report);
    // A long search shows its findings as it goes.
    if (settings.VITE_SEEDS !== undefined) console.warn(report ?? `Passed seed ${String(seed)}`);
  }
  expect(reports.length, `${reports.join('\n\n')}\n\nFailed seeds`).toBe(0);
}

/** The seeds that are known to end with a fault, each with that fault. No other seed may, and these must. */
const knownFaults = new Map([
  // Text rightly follows a moved line (MERGE8). The model misses that, since others had replaced all its letters.
  [1988, 'order: ς was before ь'],
  // People cut a mention or their own brackets in two, and the model takes the rest for markup.
  [441, 'syntax: @everyone ryone αβ'],
  [1048, 'syntax: δ εζ['],
  [1776, 'syntax: [ ст'],
]);

async function expectOnlyKnownFaults(seeds: readonly number[]): Promise<void> {
  const found: (readonly [number, string])[] = [];
  for (const seed of seeds)
    for (const story of await fc.sample(stories, { seed, numRuns: 1 })) {
      const { faults } = await runStory(openInPage, story);
      if (faults.length > 0) found.push([seed, faults.join('; ')]);
    }
  expect(new Map(found)).toEqual(new Map([...knownFaults].filter(([seed]) => seeds.includes(seed))));
}

async function expectStory(story: Story): Promise<void> {
  const outcome = await runStory(openInPage, story);
  expect(outcome.faults.length, `${reportOf(story, outcome)}\n\nFaults`).toBe(0);
}

const { VITE_STORY: story, VITE_SEEDS: seeds } = settings;
if (story !== undefined) test('the given scenario passes', () => expectStory(JSON.parse(story) as Story));
else if (seeds !== undefined)
  test(`seeds ${seeds} pass`, { timeout: 0 }, () => expectSeeds(parseSeeds(seeds)));
else {
  test(
    'people who write together at random lose no word, and see none that nobody wrote',
    { tags: 'rest' },
    () => expectSeeds(range(firstSeed, 3)),
  );
  test('no word is lost or invented with a shortcut directly before bold words', { tags: 'rest' }, () =>
    expectSeeds([3142]),
  );
  test(
    'no word is lost or invented with a new item after a line break that an undone move carries away',
    { tags: 'rest' },
    () => expectSeeds([779]),
  );
  test('no word is lost or invented in code, formulas and callouts', { tags: 'rest' }, async () => {
    // Otherwise it would load in real time, at some step of a story.
    await loadTypesetter();
    await document.fonts.load('1em "STIX Two Math"');
    for (const one of await fc.sample(new Stories('technical'), { seed: 1, numRuns: 4 })) {
      const { faults } = await runStory(openInPage, one);
      // The model expects TeX to show as it was typed, and the export's judge draws no callouts or formulas.
      // A formula shows its source under the caret.
      expect(faults.filter(fault => !/^(?:syntax|altered|views):|^unfolded:.*\$/.test(fault))).toEqual([]);
    }
  });
  test('random co-editing loses and invents no word for 40 more seeds', { tags: 'slow' }, () =>
    expectSeeds(range(4, 40)),
  );

  test.for(range(0, 20))(
    'in block %i of 2,000 seeds no story has a fault that is not named',
    { tags: 'slow' },
    hundred => expectOnlyKnownFaults(range(100 * hundred + 1, 100)),
  );
}
