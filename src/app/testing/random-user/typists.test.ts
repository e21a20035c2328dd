/** People who type at the same time, on editors in one page. docs/testing.md describes the settings. */
import { expect, test } from 'vitest';
import { openInPage } from './in-page.ts';
import { runScenario } from './run-scenario.ts';
import { parseSeeds, range } from './seeds.ts';

async function expectSeeds(seeds: readonly number[]): Promise<void> {
  const reports: string[] = [];
  for (const seed of seeds) {
    const report = await runScenario(openInPage, seed);
    if (report !== undefined) reports.push(report);
  }
  expect(reports.length, `${reports.join('\n\n')}\n\nFailed seeds`).toBe(0);
}

const { VITE_SEEDS: seeds } = import.meta.env as Readonly<Record<string, string | undefined>>;
if (seeds !== undefined) test(`seeds ${seeds} pass`, { timeout: 0 }, () => expectSeeds(parseSeeds(seeds)));
else {
  test('[MERGE1] what people type at the same time stays whole', () => expectSeeds([1]));
  test('concurrent typing stays whole for 20 more seeds, and lists keep their shape', { tags: 'rest' }, () =>
    expectSeeds(range(2, 20)),
  );
  test('concurrent typing stays whole for seeds that once failed', { tags: 'rest' }, () =>
    expectSeeds([2272, 2297, 2320, 2395, 2425, 4408, 6310, 9004]),
  );
  test.for(range(0, 5))(
    'concurrent typing stays whole for block %i of 500 seeds',
    { tags: 'slow' },
    hundred => expectSeeds(range(1001 + 100 * hundred, 100)),
  );
}
