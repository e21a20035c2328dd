/**
 * `npm test -- [PART…] [--tier NAME] [--shard I/N] [--seeded] [--strict]` runs one tier of tests, by
 * default the first. `npm run test:all` (`--all`) runs every tier, and `npm run test:changed`
 * (`--since REF`) the tests that a change affects. docs/testing.md has the details.
 *
 * A part that fails does not stop the others. Failures are repeated at the end, since often only the
 * end of a long log is kept. The last line is the count.
 */
import process from 'node:process';
import { parseArgs } from 'node:util';
import { CHECK_NAMES, runChecks } from './check.mjs';
import { ensureChromium } from './chromium.mjs';
import { commitSeed } from './commit.mjs';
import { binOf, inSeconds, run } from './run.mjs';
import { ensureInstalled } from './setup.mjs';
import { changesSince, selectionFor } from './test/changed.mjs';
import { measureCpu } from './test/cpu-time.mjs';
import { untestedFeatures } from './test/features.mjs';
import { reuseLibraries, shareLibraries } from './test/libraries.mjs';
import { countLine, describeFailure, longestLines, skipLines, strictly, tierLines } from './test/results.mjs';
import { listEndToEnd, playwright, vitest } from './test/runners.mjs';
import { readRun, saveRun, splitByFile } from './test/saved-run.mjs';
import { parseShard, shardOf, TIERS } from './test/tiers.mjs';

/** Each returns its results. The numbers are minutes after which a runner without slow tests counts as hung. */
const PARTS = {
  checks: async ({ tiers }) =>
    tiers.includes('core') ? runChecks() : CHECK_NAMES.map(name => unselected({ name })),
  build: buildAll,
  unit: options => inVitest(['--project=core', '--project=costs'], 25, options),
  simulation: options => inVitest(['--project=simulation'], 20, options),
  plants: options => inVitest(['--project=plants'], 12, options),
  browser: options => inVitest(['--project=browser'], 30, options),
  // A test waits for timers about a third of its time, so three of them fill two cores.
  e2e: options => endToEnd(test => !test.isAlone, ['--workers=150%'], 55, options),
  'e2e-alone': options =>
    endToEnd(test => test.isAlone && !isClass(test), ['--output=test-results/alone'], 12, options),
  'e2e-class': options => endToEnd(isClass, ['--output=test-results/class'], 18, options),
};

/** Every randomized test imports one of these, and is in one of these parts. */
const SEED_SOURCES = ['scripts/commit.mjs', 'scripts/test/fast-check.ts'];
const SEEDED_PARTS = ['unit', 'simulation', 'browser'];

const isClass = ({ file }) => file === 'e2e/class.spec.ts';
const commit = () => commitSeed({ PEERLOOM_SEED: 'commit' });
const say = line => process.stdout.write(`${line}\n`);
const limitOf = (minutes, { tiers }) => (tiers.includes('slow') ? 10 * minutes : minutes);
const unselected = result => ({ ...result, state: 'unselected' });

async function tool(name, command, args) {
  const { ok, output } = await run(binOf(command, command), args);
  say(output);
  return { name, state: ok ? 'passed' : 'failed', detail: output };
}

let building;
const build = () => (building ??= tool('build', 'vite', ['build', '--logLevel', 'warn']));
const size = () => tool('size', 'size-limit', []);

/** Every tier needs the builds, but they count as tests of the first, unless they fail. */
async function buildAll({ tiers, savedTests }) {
  if (savedTests !== undefined) return ['build', 'libraries', 'size'].map(name => unselected({ name }));
  const built = [await build(), await shareLibraries(), await size()];
  return built.map(result =>
    tiers.includes('core') || result.state === 'failed' ? result : unselected(result),
  );
}

/** Tests that passed only when they were run again, with their first error. */
const flaky = [];

/** Runs the tests of `options.tiers`. With `CI` set, files that hung run once more, and the second result counts. */
async function vitestTiers(command, args, minutes, options) {
  const { tiers, part } = options;
  const filter = `--tagsFilter=${tiers.map(tier => `(${TIERS[tier].filter})`).join(' || ')}`;
  const settings = { part, minutesMax: limitOf(minutes, options), hasSlowTests: tiers.includes('slow') };
  let all = await vitest([...command, ...args, filter], settings);
  const hung = all.filter(({ isHung }) => isHung);
  if (process.env.CI !== undefined && hung.length > 0) {
    say(`\nAgain, since they hung: ${hung.length}`);
    const again = await vitest(['run', ...hung.map(({ name }) => name), ...args, filter], settings);
    if (again.every(({ state }) => state !== 'failed')) flaky.push(...hung);
    all = [...all.filter(({ isHung }) => !isHung), ...again];
  }
  return all.map(test => (test.state === 'skipped' && !tiers.includes(test.tier) ? unselected(test) : test));
}

const savedTestsOf = ({ savedTests, part }) => savedTests?.filter(test => test.part === part);

/** Vitest's own shards are whole files, and one file can have a hundred slow tests. So list, choose, and run by name. */
async function slowShard(projects, minutes, options) {
  const listed =
    savedTestsOf(options) ??
    (await vitestTiers(['run'], [...projects, '--testNamePattern=^$'], minutes, options));
  const chosen = shardOf(
    listed.filter(({ tier }) => tier === 'slow'),
    options.shard,
  );
  const isChosen = test => chosen.some(({ name }) => name === test.name);
  const others = listed
    .filter(test => !isChosen(test))
    .map(test => (test.state === 'failed' ? test : unselected(test)));
  if (chosen.length === 0) return others;
  const names = chosen.map(({ titles }) => titles.join(' ').replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  const files = new Set(chosen.map(({ file }) => file));
  const pattern = `--testNamePattern=^(?:${names.join('|')})$`;
  const ran = await vitestTiers(['run', ...files], [...projects, pattern], minutes, options);
  return [...others, ...ran.filter(test => isChosen(test) || test.state === 'failed')];
}

async function inVitest(projects, minutes, options) {
  const { shard, seeded, tier } = options;
  if (shard !== undefined && tier === 'slow') return slowShard(projects, minutes, options);
  const saved = savedTestsOf(options);
  if (saved !== undefined && !seeded && shard === undefined) {
    const { files, others } = splitByFile(saved, options.tiers);
    // Vitest also runs files whose path merely contains one of these.
    const ran = files.length === 0 ? [] : await vitestTiers(['run', ...files], projects, minutes, options);
    return [...ran, ...others.filter(({ file }) => !ran.some(test => test.file === file))];
  }
  const command = seeded ? ['related', ...SEED_SOURCES, '--run'] : ['run'];
  if (shard !== undefined) command.push(`--shard=${shard.index}/${shard.count}`);
  return vitestTiers(command, projects, minutes, options);
}

let listing;
const allEndToEnd = () => (listing ??= listEndToEnd());

/** With `CI` set and without `--strict`, failed tests run once more, one at a time, and the second result counts. */
async function endToEnd(isOfPart, args, minutes, options) {
  const all = await allEndToEnd();
  const ofTiers = all.filter(({ tier }) => options.tiers.includes(tier));
  const chosen = shardOf(ofTiers, options.shard).filter(isOfPart);
  const others = all.filter(test => isOfPart(test) && !chosen.includes(test));
  if (chosen.length === 0) return others;
  // After a failed build, dist/ holds an older one.
  if (options.savedTests === undefined && (await build()).state !== 'passed')
    throw new Error('There is no build to test.');
  const first = await playwright(chosen, args, limitOf(minutes, options));
  const failed = first.filter(({ state, file }) => state === 'failed' && file !== undefined);
  if (process.env.CI === undefined || options.strict || failed.length === 0) return [...first, ...others];
  say(`\nAgain, one at a time: ${failed.length}`);
  const again = await playwright(failed, [...args, '--workers=1'], limitOf(8, options));
  const passed = new Set(again.filter(({ state }) => state === 'passed').map(({ name }) => name));
  flaky.push(...failed.filter(({ name }) => passed.has(name)));
  return [
    ...first.map(result => (passed.has(result.name) ? { ...result, state: 'passed' } : result)),
    ...others,
  ];
}

function readOptions() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      all: { type: 'boolean' },
      tier: { type: 'string' },
      seeded: { type: 'boolean' },
      strict: { type: 'boolean' },
      shard: { type: 'string' },
      since: { type: 'string' },
      save: { type: 'string' },
      reuse: { type: 'string' },
    },
  });
  const unknown = positionals.find(name => !Object.hasOwn(PARTS, name));
  if (unknown !== undefined)
    throw new Error(`There is no part "${unknown}"; there are ${Object.keys(PARTS).join(', ')}.`);
  if (values.since !== undefined && (positionals.length > 0 || Object.keys(values).length > 1))
    throw new Error('--since chooses the tests itself, and takes no part or other option.');
  // `PEERLOOM_SEED=all npm test` is the older spelling of `npm run test:all`.
  if (process.env.PEERLOOM_SEED === 'all') {
    values.all = true;
    delete process.env.PEERLOOM_SEED;
  }
  const { all, tier = 'core', shard, seeded, since } = values;
  if (!Object.hasOwn(TIERS, tier))
    throw new Error(`There is no tier "${tier}"; there are ${Object.keys(TIERS).join(', ')}.`);
  if (all && values.tier !== undefined) throw new Error('--all runs every tier, and takes no --tier.');
  const usualParts = seeded ? SEEDED_PARTS : Object.keys(PARTS);
  const isWholeTier = positionals.length === 0 && [shard, seeded, since].every(value => value === undefined);
  if (values.save !== undefined && !isWholeTier)
    throw new Error('--save needs a whole tier, and takes no part, --shard or --seeded.');
  return {
    ...values,
    tiers: all ? Object.keys(TIERS) : [tier],
    shard: shard === undefined ? undefined : parseShard(shard, commit()),
    parts: positionals.length > 0 ? positionals : usualParts,
    isWholeTier,
    savedTests: values.reuse === undefined ? undefined : readRun(values.reuse, commit()),
  };
}

const results = [];
const secondsSince = startedMs => inSeconds((performance.now() - startedMs) / 1000);
const failureOf = (name, error) => ({ name, state: 'failed', detail: error.message });

/** One line for each finished part, and the sum of their CPU time where it is measured. */
const partLines = [];
let cpuSecondsInAll;
const timesOf = (startedMs, cpuSeconds) =>
  secondsSince(startedMs) + (cpuSeconds === undefined ? '' : `, ${cpuSeconds.toFixed(0)} s of CPU`);

async function runParts(names, options) {
  for (const part of names.filter(name => options.parts.includes(name))) {
    const startedMs = performance.now();
    say(`\n${part}`);
    const { value, cpuSeconds } = await measureCpu(() =>
      PARTS[part]({ ...options, part }).catch(error => [failureOf(part, error)]),
    );
    const own = options.strict ? value.map(strictly) : value;
    results.push(...own.map(result => ({ ...result, part })));
    if (cpuSeconds !== undefined) cpuSecondsInAll = (cpuSecondsInAll ?? 0) + cpuSeconds;
    const line = `${part} took ${timesOf(startedMs, cpuSeconds)} (${countLine(own)})`;
    partLines.push(`  ${line}`);
    say([line, ...longestLines(own)].join('\n'));
  }
}

async function runChanged(since) {
  const { base, files } = changesSince(since);
  say(`Files changed since ${since}: ${files.length}`);
  results.push(...(await runChecks()));
  if (files.length === 0) return;
  const options = { part: 'changed', tiers: ['core', 'rest'] };
  const { related, specs, touchesCode } = selectionFor(
    files,
    (await allEndToEnd()).map(({ file }) => file),
  );
  results.push(...(await vitestTiers(['related', ...related, '--run'], [], 40, options)));
  if (touchesCode) {
    // Planted bugs patch the text of the sources.
    const plants = await inVitest(['--project=plants', '--testNamePattern=fits the code'], 5, options);
    results.push(...plants.filter(({ state }) => state !== 'skipped'), await build(), await size());
  }
  if (files.some(file => file.startsWith('e2e/')))
    specs.push(...(await listEndToEnd([`--only-changed=${base}`])).map(({ file }) => file));
  results.push(...(await endToEnd(({ file }) => specs.includes(file), [], 60, options)));
}

const startedMs = performance.now();
try {
  const options = readOptions();
  if (options.all) process.env.PEERLOOM_FULL_RUN = 'yes';
  say(`Seed ${commitSeed()}`);
  if (options.shard !== undefined) say(`Shard ${options.shard.index}/${options.shard.count}`);
  await ensureInstalled();
  if (options.savedTests !== undefined) reuseLibraries();
  if (options.parts.some(part => /^(?:browser|e2e)/.test(part))) ensureChromium();
  if (options.since === undefined) {
    // The browser tests run one page at a time and often wait for a frame, which leaves a core free.
    await Promise.all([
      runParts(['checks', 'build', 'simulation', 'plants', 'unit'], options),
      runParts(['browser'], options),
    ]);
    await runParts(['e2e', 'e2e-alone', 'e2e-class'], options);
  } else await runChanged(options.since);
  if (options.isWholeTier) results.push(...untestedFeatures(results));
  // After a failure, the builds or the list may be incomplete.
  if (options.save !== undefined && results.every(({ state }) => state !== 'failed'))
    saveRun(options.save, commit(), results);
} catch (error) {
  results.push(failureOf('npm test', error));
}
const failed = results.filter(({ state }) => state === 'failed');
for (const [heading, lines] of [
  ['Parts', partLines],
  ['Tests found, by the command that runs them', results.some(({ tier }) => tier) ? tierLines(results) : []],
  ['Skipped', skipLines(results)],
  ['Passed only when run again, which needs looking into', flaky.map(describeFailure)],
  ['Failed', failed.map(describeFailure)],
])
  if (lines.length > 0) say(`\n${heading}:\n${lines.join('\n')}`);
say(`\nin ${timesOf(startedMs, cpuSecondsInAll)}\n${countLine(results)}`);
process.exitCode = failed.length > 0 ? 1 : 0;
