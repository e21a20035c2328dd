/**
 * `npm run unit`: the tests that need no browser, with this commit's part of the long ones. With
 * arguments, which go to Vitest, nothing is left out: `npm run unit -- merkle`.
 */
import process from 'node:process';
import { leftOut } from './long-tests.mjs';
import { binOf, run } from './run.mjs';
import { ensureInstalled } from './setup.mjs';

try {
  await ensureInstalled();
  const given = process.argv.slice(2);
  const args = ['run', '--project', 'core', ...(given.length > 0 ? given : leftOut().args)];
  const { code } = await run(binOf('vitest', 'vitest'), args, { shown: true });
  process.exitCode = code ?? 1;
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
