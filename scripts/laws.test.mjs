import { join } from 'node:path';
import { expect, test } from 'vitest';
import { commitSeed } from './commit.mjs';
import { ROOT, run } from './run.mjs';

test('the laws of src/crdt hold in 100,000 random worlds', { tags: 'slow' }, async () => {
  const args = ['--runs', '100000', '--seed', String(commitSeed())];
  const { output } = await run(join(ROOT, 'scripts', 'laws.mjs'), args, { tied: true });
  expect(output).toContain('100000 worlds, no law broken');
});
