/**
 * `npm run unit`: the tests of `src` and the server that need no browser, without the slow
 * ones. Those of `headless`, `scripts` and `bench` build and start whole programs, and are
 * left out. With arguments, which go to Vitest, nothing is left out:
 * `npm run unit -- merkle`, `npm run unit -- headless`.
 */
import process from 'node:process';
import { binOf, run } from './run.mjs';
import { ensureInstalled } from './setup.mjs';

try {
  await ensureInstalled();
  const given = process.argv.slice(2);
  const usual = ['src/', 'signaling-server/', '--tagsFilter=!slow'];
  // The project `costs` counts steps with V8's coverage, so it cannot run under it.
  const projects = ['core', 'simulation', 'plants', ...(given.includes('--coverage') ? [] : ['costs'])];
  const args = ['run', ...projects.map(name => `--project=${name}`), ...(given.length > 0 ? given : usual)];
  const { code } = await run(binOf('vitest', 'vitest'), args, { shown: true });
  process.exitCode = code ?? 1;
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
