import { expect, test } from 'vitest';
import { yearScenario } from './scenario.ts';

test.each([5000, 15_001])(
  'a year with erasures keeps its promises: seed %i',
  { timeout: 300_000 },
  async seed => {
    const { violation, counts } = await yearScenario.run(String(seed), 0);
    expect(violation).toBeUndefined();
    expect(counts).toHaveProperty('erasureChecks');
  },
);
