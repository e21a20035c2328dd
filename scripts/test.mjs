/**
 * `npm test -- [PART…] [--shard I/N] [--strict]` runs the same tests on every commit, and counts the
 * slow ones as skipped. `npm run test:all` (`--all`) runs those too, and
 * `npm run test:changed` (`--since REF`) only those that a change affects. docs/testing.md has the details.
 *
 * A part that fails does not stop the others. Failures are repeated at the end, since often only the
 * end of a long log is kept. The last line is the count.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { runChecks } from './check.mjs';
import { ensureChromium } from './chromium.mjs';
import { commitSeed } from './commit.mjs';
import { ROOT, binOf, inSeconds, run } from './run.mjs';
import { ensureInstalled } from './setup.mjs';
import { changesSince, selectionFor } from './test/changed.mjs';
import { shareLibraries } from './test/libraries.mjs';
import { countLine, describeFailure, skipLines, strictly } from './test/results.mjs';
import { listedAsSlow, listedSpecs, playwright, vitest } from './test/runners.mjs';

/** Each returns its results. The numbers are minutes after which a runner of `npm test` counts as hung. */
const PARTS = {
  checks: () => runChecks(),
  build: async () => [await build(), await size(), await shareLibraries()],
  unit: options => inVitest(['--project=core', '--project=costs'], 25, options),
  simulation: options => inVitest(['--project=simulation'], 14, options),
  plants: options => inVitest(['--project=plants'], 12, options),
  browser: options => inVitest(['--project=browser'], 30, options),
  // One worker for each core: a test's pages and server fill one.
  e2e: options => endToEnd('^(?!.*@alone)', ['--workers=100%'], 42, options),
  'e2e-alone': options => endToEnd('^(?=.*@alone)', ['--output=test-results/alone'], 12, options),
};

const say = line => process.stdout.write(`${line}\n`);
const limitOf = (minutes, { all }) => (all ? 10 * minutes : minutes);
const shardArgs = ({ shard }) => (shard === undefined ? [] : [`--shard=${shard}`]);

async function tool(name, command, args) {
  const { ok, output } = await run(binOf(command, command), args);
  say(output);
  return { name, state: ok ? 'passed' : 'failed', detail: output };
}

let building;
const build = () => (building ??= tool('build', 'vite', ['build', '--logLevel', 'warn']));
const size = () => tool('size', 'size-limit', []);

/** Tests that passed only when they were run again, with their first error. */
const flaky = [];

/** With `CI` set, files that hung run once more, and the second result counts. */
async function inVitest(args, minutes, options) {
  const filter = options.all ? [] : ['--tagsFilter=!slow'];
  const first = await vitest([...args, ...filter, ...shardArgs(options)], limitOf(minutes, options));
  const hung = first.filter(({ isHung }) => isHung);
  if (process.env.CI === undefined || hung.length === 0) return first;
  say(`\nAgain, since they hung: ${hung.length}`);
  const again = await vitest(
    [...args, ...filter, ...hung.map(({ name }) => name)],
    limitOf(minutes, options),
  );
  if (again.every(({ state }) => state !== 'failed')) flaky.push(...hung);
  return [...first.filter(({ isHung }) => !isHung), ...again];
}

/** With `CI` set, failed tests run once more, one at a time, and the second result counts. */
async function endToEnd(grep, more, minutes, options) {
  // After a failed build, dist/ holds an older one.
  if ((await build()).state !== 'passed') throw new Error('There is no build to test.');
  const args = [`--grep=${grep}`, ...(options.all ? [] : ['--grep-invert=@slow']), ...more];
  const slow = options.all ? [] : await listedAsSlow([`--grep=${grep}.*@slow`, ...shardArgs(options)]);
  const first = await playwright([...args, ...shardArgs(options)], limitOf(minutes, options));
  const failed = first.filter(({ state }) => state === 'failed');
  if (process.env.CI === undefined || failed.length === 0) return [...first, ...slow];
  say(`\nAgain, one at a time: ${failed.length}`);
  const again = await playwright([...args, '--last-failed', '--workers=1'], limitOf(8, options));
  const passed = new Set(again.filter(({ state }) => state === 'passed').map(({ name }) => name));
  flaky.push(...failed.filter(({ name }) => passed.has(name)));
  return [
    ...first.map(result => (passed.has(result.name) ? { ...result, state: 'passed' } : result)),
    ...slow,
  ];
}

function readOptions() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      all: { type: 'boolean' },
      strict: { type: 'boolean' },
      shard: { type: 'string' },
      since: { type: 'string' },
    },
  });
  const unknown = positionals.find(name => !Object.hasOwn(PARTS, name));
  if (unknown !== undefined)
    throw new Error(`There is no part "${unknown}"; there are ${Object.keys(PARTS).join(', ')}.`);
  if (values.since !== undefined && (positionals.length > 0 || Object.keys(values).length > 1))
    throw new Error('--since chooses the tests itself, and takes no part or other option.');
  const [index, count] = (values.shard ?? '1/1').split('/').map(Number);
  if (!(Number.isInteger(index) && Number.isInteger(count) && index >= 1 && index <= count))
    throw new Error(`--shard takes I/N with 1 ≤ I ≤ N, such as 2/4; got "${values.shard}".`);
  return { ...values, parts: positionals.length > 0 ? positionals : Object.keys(PARTS) };
}

const results = [];
const secondsSince = startedMs => inSeconds((performance.now() - startedMs) / 1000);
const failureOf = (name, error) => ({ name, state: 'failed', detail: error.message });

async function runParts(names, options) {
  for (const name of names.filter(part => options.parts.includes(part))) {
    const startedMs = performance.now();
    say(`\n${name}`);
    const own = await PARTS[name](options).catch(error => [failureOf(name, error)]);
    results.push(...(options.strict ? own.map(strictly) : own));
    say(`${name} took ${secondsSince(startedMs)} (${countLine(results.slice(-own.length))})`);
  }
}

async function runChanged(since) {
  const { base, files } = changesSince(since);
  say(`Files changed since ${since}: ${files.length}`);
  results.push(...(await runChecks()));
  if (files.length === 0) return;
  const { related, specs, touchesCode } = selectionFor(
    files,
    readdirSync(join(ROOT, 'e2e')).map(name => `e2e/${name}`),
  );
  results.push(...(await vitest(['--tagsFilter=!slow', ...related], 40, ['related', '--run'])));
  if (touchesCode) {
    // Planted bugs patch the text of the sources.
    const plants = await vitest(['--project=plants', '--testNamePattern=fits the code'], 5);
    results.push(...plants.filter(({ state }) => state !== 'skipped'), await build(), await size());
  }
  const fast = '--grep-invert=@slow';
  if (files.some(file => file.startsWith('e2e/')))
    specs.push(...(await listedSpecs([fast, `--only-changed=${base}`])));
  if (specs.length === 0) return;
  if ((await build()).state !== 'passed') throw new Error('There is no build to test.');
  results.push(...(await playwright([fast, ...specs], 60)));
}

const startedMs = performance.now();
try {
  const options = readOptions();
  // `PEERLOOM_SEED=all npm test` is the older spelling of `npm run test:all`.
  if (process.env.PEERLOOM_SEED === 'all') {
    options.all = true;
    delete process.env.PEERLOOM_SEED;
  }
  if (options.all) process.env.PEERLOOM_FULL_RUN = 'yes';
  say(`Seed ${commitSeed()}`);
  await ensureInstalled();
  if (options.parts.some(part => /^(?:browser|e2e)/.test(part))) ensureChromium();
  if (options.since === undefined) {
    // The browser tests run one page at a time and often wait for a frame, which leaves a core free.
    await Promise.all([
      runParts(['checks', 'build', 'simulation', 'plants', 'unit'], options),
      runParts(['browser'], options),
    ]);
    await runParts(['e2e', 'e2e-alone'], options);
  } else await runChanged(options.since);
} catch (error) {
  results.push(failureOf('npm test', error));
}
const failed = results.filter(({ state }) => state === 'failed');
for (const [heading, lines] of [
  ['Skipped', skipLines(results)],
  ['Passed only when run again, which needs looking into', flaky.map(describeFailure)],
  ['Failed', failed.map(describeFailure)],
])
  if (lines.length > 0) say(`\n${heading}:\n${lines.join('\n')}`);
say(`\nin ${secondsSince(startedMs)}\n${countLine(results)}`);
process.exitCode = failed.length > 0 ? 1 : 0;
