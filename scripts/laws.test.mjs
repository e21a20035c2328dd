import { join } from 'node:path';
import { expect, test } from 'vitest';
import { commitSeed, share } from './commit.mjs';
import { ROOT, run } from './run.mjs';

const worlds = share(100_000);

test(`the laws of src/crdt hold in ${worlds} random simulations`, { tags: 'slow' }, async () => {
  const args = ['--runs', String(worlds), '--seed', String(commitSeed())];
  const { output } = await run(join(ROOT, 'scripts', 'laws.mjs'), args, { tied: true });
  expect(output).toContain(`${worlds} worlds, no law broken`);
});
