/**
 * `npm test -- [PART…] [--tier NAME] [--shard I/N] [--strict]` builds, and runs one tier in Vitest and
 * Playwright. The runners select, shard and report; this adds up their results (docs/testing.md).
 *
 * A part that fails does not stop the others. Failures are repeated at the end, since often only the
 * end of a long log is kept. The last line is the count.
 */
import { randomInt } from 'node:crypto';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { runChecks } from './check.mjs';
import { ensureChromium } from './chromium.mjs';
import { commitSeed } from './commit.mjs';
import { ROOT, binOf, inSeconds, run } from './run.mjs';
import { ensureInstalled } from './setup.mjs';
import { affectedSince } from './test/changed.mjs';
import { measureCpu } from './test/cpu-time.mjs';
import { untestedFeatures } from './test/features.mjs';
import { shareLibraries } from './test/libraries.mjs';
import {
  checkedAgainst,
  countLine,
  describeFailure,
  fromPlaywright,
  fromVitest,
  strictly,
} from './test/results.mjs';
import { selects, TIERS } from './test/tiers.mjs';

const PARTS = {
  checks: () => runChecks(),
  build,
  unit: options => vitest(['core', 'costs'], options),
  simulation: options => vitest(['simulation'], options),
  plants: options => vitest(['plants'], options),
  browser: options => vitest(['browser'], options),
  e2e: playwright,
};

/** Every randomized test imports one of these. */
const SEED_SOURCES = ['scripts/commit.mjs', 'scripts/test/fast-check.ts'];

const say = line => process.stdout.write(`${line}\n`);

async function tool(name, command, args) {
  const { ok, output } = await run(binOf(command, command), args);
  say(output);
  return { name, state: ok ? 'passed' : 'failed', detail: output };
}

async function build({ tier }) {
  const built = [await tool('build', 'vite', ['build', '--logLevel', 'warn']), await shareLibraries()];
  return selects(tier, ['rest']) ? [...built, await tool('size', 'size-limit', [])] : built;
}

async function runner(script, args, read, { part, tier, shard, report }) {
  rmSync(report, { force: true });
  const exit = await run(script, shard === undefined ? args : [...args, `--shard=${shard}`], {
    shown: true,
    // A test that blocks its thread cannot time out.
    minutesMax: selects(tier, ['slow']) ? 600 : 75,
    // Tests start hundreds of Node processes, which need no outside host. Each would parse these certificates first.
    env: { PLAYWRIGHT_JSON_OUTPUT_FILE: report, NODE_EXTRA_CA_CERTS: undefined },
  });
  const all = existsSync(report) ? read(JSON.parse(readFileSync(report, 'utf8'))) : [];
  return checkedAgainst(
    exit,
    part,
    all.filter(({ state, tags }) => state !== 'skipped' || selects(tier, tags)),
  );
}

function vitest(projects, options) {
  const { tier, related, shard, report } = options;
  const args = [
    ...(related === undefined ? ['run'] : ['related', ...related, '--run']),
    ...projects.map(name => `--project=${name}`),
    ...TIERS[tier].vitest,
    ...(shard === undefined ? [] : ['--passWithNoTests']),
    '--reporter=dot',
    '--reporter=json',
    `--outputFile=${report}`,
  ];
  return runner(binOf('vitest', 'vitest'), args, fromVitest, options);
}

async function playwright(options) {
  const { tier, specs } = options;
  if (specs?.length === 0) return [];
  const files = specs === undefined ? [] : [...specs, '--pass-with-no-tests'];
  const args = ['test', ...files, ...TIERS[tier].playwright, '--reporter=list,json'];
  return runner(binOf('@playwright/test', 'playwright'), args, fromPlaywright, options);
}

function readOptions() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      tier: { type: 'string', default: 'core' },
      all: { type: 'boolean' },
      explore: { type: 'boolean' },
      seeded: { type: 'boolean' },
      strict: { type: 'boolean' },
      shard: { type: 'string' },
      since: { type: 'string' },
    },
  });
  const { explore, seeded, shard, since } = values;
  const tier = values.all ? 'all' : values.tier;
  if (!Object.hasOwn(TIERS, tier))
    throw new Error(`There is no tier "${tier}"; there are ${Object.keys(TIERS).join(', ')}.`);
  const unknown = positionals.find(name => !Object.hasOwn(PARTS, name));
  if (unknown !== undefined)
    throw new Error(`There is no part "${unknown}"; there are ${Object.keys(PARTS).join(', ')}.`);
  const usualParts = Object.keys(PARTS).filter(part => part !== 'checks' || values.all || since);
  const parts = new Set(positionals.length > 0 ? positionals : usualParts);
  if (seeded) parts.delete('e2e');
  if (parts.has('e2e') || parts.has('unit')) parts.add('build');
  return {
    ...values,
    tier,
    parts,
    related: explore || seeded ? SEED_SOURCES : undefined,
    isWhole: positionals.length === 0 && !(explore || seeded || shard || since),
  };
}

const results = [];
const times = [];
let cpuSecondsInAll = 0;
const timeSince = (startedMs, cpuSeconds) =>
  inSeconds((performance.now() - startedMs) / 1000) +
  (cpuSeconds > 0 ? `, ${cpuSeconds.toFixed(0)} s of CPU` : '');

async function runParts(names, options) {
  for (const part of names.filter(name => options.parts.has(name))) {
    const startedMs = performance.now();
    const report = join(ROOT, 'test-results', 'reports', `${options.tier}-${part}.json`);
    say(`\n${part}`);
    const { value, cpuSeconds = 0 } = await measureCpu(() => PARTS[part]({ ...options, part, report }));
    const own = options.strict ? value.map(strictly) : value;
    results.push(...own);
    cpuSecondsInAll += cpuSeconds;
    times.push(`${part} took ${timeSince(startedMs, cpuSeconds)} (${countLine(own)})`);
  }
}

const inState = wanted => results.filter(({ state }) => state === wanted);

async function main() {
  const options = readOptions();
  if (options.tier === 'all') process.env.PEERLOOM_FULL_RUN = 'yes';
  if (options.explore) {
    process.env.PEERLOOM_SEED ??= String(randomInt(2 ** 31));
    process.env.PEERLOOM_DELAY_SCRIPTS = 'yes';
  }
  say(`PEERLOOM_SEED=${commitSeed()}`);
  await ensureInstalled();
  // Each Node process that a test starts would strip the sources' types again, which is most of its start.
  process.env.NODE_COMPILE_CACHE ??= join(ROOT, 'node_modules', '.cache', 'node');
  if (options.parts.has('browser') || options.parts.has('e2e')) ensureChromium();
  if (options.since !== undefined) Object.assign(options, await affectedSince(options.since));
  // Component tests leave a core free, and often wait for a frame.
  await Promise.all([
    runParts(['checks', 'build', 'simulation', 'plants', 'unit'], options),
    runParts(['browser'], options),
  ]);
  // After a failed build, dist/ holds an older one.
  if (!inState('failed').some(({ name }) => name === 'build')) await runParts(['e2e'], options);
  if (options.isWhole && options.tier === 'core') results.push(...untestedFeatures(results));
}

await main().catch(error => results.push({ name: 'npm test', state: 'failed', detail: error.message }));
for (const [heading, lines] of [
  ['Parts', times],
  ['Skipped (docs/testing.md lists what tests need)', inState('skipped').map(({ name }) => name)],
  ['Failed', inState('failed').map(describeFailure)],
])
  if (lines.length > 0) say(`\n${heading}:\n${lines.join('\n')}`);
say(`\nin ${timeSince(0, cpuSecondsInAll)}\n${countLine(results)}`);
process.exitCode = inState('failed').length > 0 ? 1 : 0;
