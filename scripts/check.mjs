/**
 * `npm run check`: everything that can be said about the code without running it. `npm run check --
 * lint deps` runs some of it.
 */
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { binOf, inSeconds, run } from './run.mjs';
import { ensureInstalled } from './setup.mjs';

/** More would only make each slower on a small machine. */
const AT_ONCE = 2;

/**
 * @type {Readonly<Record<string, () => Promise<{ ok: boolean, output: string, seconds: number }>>>}
 */
const CHECKS = {
  types: checkTypes,
  lint: () => run(binOf('oxlint', 'oxlint'), ['--deny-warnings']),
  deps: () =>
    run(binOf('dependency-cruiser', 'depcruise'), [
      'src',
      'signaling-server',
      'headless',
      '--config',
      '.dependency-cruiser.cjs',
      '--output-type',
      'err-long',
    ]),
  unused: () => run(binOf('knip', 'knip'), ['--no-progress', '--no-config-hints']),
  format: () => run(binOf('oxfmt', 'oxfmt'), ['--check']),
};

const CHECK_NAMES = Object.keys(CHECKS);

/** The three programs one after the other, so that a fault in each is told at once. */
async function checkTypes() {
  const tsc = binOf('typescript-7', 'tsc');
  let output = '';
  let seconds = 0;
  let ok = true;
  for (const program of ['core', 'browser', 'node']) {
    const result = await run(tsc, ['-p', `tsconfig.${program}.json`, '--pretty', 'false']);
    output += result.output;
    seconds += result.seconds;
    ok &&= result.ok;
  }
  return { ok, output, seconds };
}

/**
 * Runs the named checks (all of them when none is named), telling each as it ends.
 * @param {readonly string[]} names
 * @returns {Promise<import("./test/results.mjs").Result[]>}
 */
export async function runChecks(names = []) {
  const unknown = names.filter(name => !Object.hasOwn(CHECKS, name));
  if (unknown.length > 0) {
    throw new Error(`There is no check called ${unknown.join(', ')}; there are ${CHECK_NAMES.join(', ')}.`);
  }
  const waiting = names.length > 0 ? [...names] : [...CHECK_NAMES];
  const results = [];
  const worker = async () => {
    for (let name = waiting.shift(); name !== undefined; name = waiting.shift()) {
      const { ok, output, seconds } = await CHECKS[name]();
      results.push({ name, state: ok ? 'passed' : 'failed', detail: output });
      if (!ok && output.trim()) process.stdout.write(`${output.trimEnd()}\n`);
      process.stdout.write(`${name} ${ok ? 'ok' : 'failed'} (${inSeconds(seconds)})\n`);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, worker));
  return results;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  try {
    await ensureInstalled();
    const results = await runChecks(process.argv.slice(2));
    process.exitCode = results.some(({ state }) => state === 'failed') ? 1 : 0;
  } catch (error) {
    process.stderr.write(`${error.message}\n`);
    process.exitCode = 1;
  }
}
