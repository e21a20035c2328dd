import { expect, test } from 'vitest';
import { yearScenario } from './scenario.ts';

test.each([10_000, 10_001])(
  'a year with packs keeps its promises: seed %i',
  { timeout: 300_000 },
  async seed => {
    const { violation, counts } = await yearScenario.run(String(seed), 0);
    expect(violation).toBeUndefined();
    expect('compactions' in counts).toBe(seed % 2 === 1);
  },
);
