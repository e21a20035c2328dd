import { expect, test } from 'vitest';
import { yearScenario } from './scenario.ts';

// In 5446, members hear of a rival root and of the merged one at once.
// In 15019, a guest needs a single batch that builds on a pack of a removed device.
test.each([5000, 5446, 15_001, 15_019])(
  'a year with erasures keeps its promises: seed %i',
  { timeout: 300_000 },
  async seed => {
    const { violation, counts } = await yearScenario.run(String(seed), 0);
    expect(violation).toBeUndefined();
    expect(counts).toHaveProperty('erasureChecks');
  },
);
