/**
 * `npm test`: all kinds of tests, from a fresh clone, in the order in which a fault is cheapest to
 * understand: checks, simulation, the build and its size and unit tests, beside tests in a real
 * browser; end to end. A stage that fails does not stop the ones after it. The last line is the
 * count; a runner that crashes or finds no test counts as a failure. What failed is told again
 * before the count, since of a long log often only the end is kept. Of what takes long the commit's
 * hash draws a part (commit.mjs). With `CI` set an end-to-end test that fails is run once more,
 * alone, and those that passed only then are listed as well.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import process from 'node:process';
import { stripVTControlCharacters } from 'node:util';
import { runChecks } from './check.mjs';
import { ensureChromium, ensureShell } from './chromium.mjs';
import { drawn, playsAll } from './commit.mjs';
import { leftOut } from './long-tests.mjs';
import { ROOT, binOf, inSeconds, run } from './run.mjs';
import { ensureInstalled } from './setup.mjs';
import { simulate } from './sim/stage.mjs';

const folder = mkdtempSync(join(tmpdir(), 'peerloom-test-'));
const total = { passed: 0, failed: 0, skipped: 0 };
/** What failed, by name, and how. */
const failures = [];
/** What passed only when it was run again, and what was wrong before. */
const unsteady = [];

/**
 * How long a runner may take: at least twice what it takes on two idle cores, and with what is
 * run again less than 90 minutes for all. One that hangs is then a failure that is told, and the
 * stages after it still run. The checks, the simulation and the build wait for nobody outside of
 * their own process. `PEERLOOM_SEED=all` gets more.
 */
const MINUTES_MAX = playsAll
  ? { unit: 60, browser: 60, besideEachOther: 120, alone: 60, again: 30 }
  : { unit: 20, browser: 24, besideEachOther: 24, alone: 16, again: 8 };

/** Of one failure's message, in the list at the end. */
const TOLD_CHARS_MAX = 1_500;

const say = line => process.stdout.write(`${line}\n`);

/** A failure as the list at the end tells it: its name, and its message below, indented. */
function told(name, message) {
  const text = stripVTControlCharacters(message).trimEnd().slice(0, TOLD_CHARS_MAX);
  return `${name}\n${text.replace(/^(?=.)/gm, '    ')}`;
}

/** Runs one stage, adds its count to the total and says how long it took. */
async function stage(name, work) {
  const started = performance.now();
  let count = { passed: 0, failed: 0, skipped: 0 };
  say(`\n${name}`);
  try {
    count = { ...count, ...(await work()) };
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    say(`${name} did not finish: ${message}`);
    count = { ...count, failed: 1, failures: [told(`${name} did not finish`, message)] };
  }
  for (const kind of Object.keys(total)) total[kind] += count[kind];
  failures.push(...(count.failures ?? []));
  // A stage that counts a failure without naming it is listed under its own name.
  if (count.failed > 0 && !count.failures?.length) failures.push(`${name}: ${count.failed}, see above`);
  say(`${name}: ${inLine(count)} (${inSeconds((performance.now() - started) / 1000)})`);
}

function inLine({ passed, failed, skipped }) {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}

/**
 * A runner's exit status and its report must agree: one that fails without a failed test crashed,
 * and one that ran nothing proved nothing.
 */
function judge(what, exit, count) {
  if (count.passed + count.failed + count.skipped === 0) {
    say(`${what} ran no test.`);
    return { ...count, failed: 1 };
  }
  if (!exit.ok && count.failed === 0) {
    say(`${what} ended with status ${exit.code} although no test failed.`);
    return { ...count, failed: 1 };
  }
  return count;
}

/** A runner's JSON report; undefined when it crashed before writing one. */
function readReport(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return undefined;
  }
}

/** `others`: the tests that are not this commit's. Vitest calls them skipped; here they do not count. */
async function vitest(kind, others = { args: [], has: () => false }) {
  const report = join(folder, `${kind}.json`);
  const args = [
    'run',
    kind === 'browser' ? '--project=browser' : '--project=!browser',
    '--reporter=minimal',
    '--reporter=json',
    `--outputFile.json=${report}`,
    ...others.args,
  ];
  // Bundling the simulator has left `production` in this process.
  const env = { NODE_ENV: 'test' };
  const exit = await run(binOf('vitest', 'vitest'), args, {
    shown: true,
    env,
    minutesMax: MINUTES_MAX[kind],
  });
  const json = readReport(report);
  let broken = 0;
  let undrawn = 0;
  const failures = [];
  for (const { name, status, message, assertionResults } of json?.testResults ?? []) {
    const file = relative(ROOT, name);
    undrawn += assertionResults.filter(test => others.has(test.fullName)).length;
    const failed = assertionResults.filter(test => test.status === 'failed');
    for (const { fullName, failureMessages } of failed)
      failures.push(told(`${file} ${fullName}`, failureMessages.join('\n')));
    // A file that fails to load has no tests in the report: it is a failure of its own.
    if (status !== 'failed' || failed.length > 0) continue;
    broken += 1;
    failures.push(told(file, message));
  }
  return judge(`Vitest (${kind})`, exit, {
    passed: json?.numPassedTests ?? 0,
    failed: (json?.numFailedTests ?? 0) + broken,
    skipped: (json?.numPendingTests ?? 0) + (json?.numTodoTests ?? 0) - undrawn,
    failures,
  });
}

/** Whether dist/ holds what is being tested; a failed build leaves an older one there. */
let isBuilt = false;

async function build() {
  const built = await run(binOf('vite', 'vite'), ['build', '--logLevel', 'warn']);
  say(built.output);
  if (!built.ok) return { failed: 2, failures: [told('build and size', built.output)] };
  isBuilt = true;
  const sized = await run(binOf('size-limit', 'size-limit'), []);
  say(sized.output);
  return sized.ok ? { passed: 2 } : { passed: 1, failed: 1, failures: [told('size', sized.output)] };
}

async function check() {
  const count = await runChecks();
  return { ...count, failures: count.failures.map(({ name, output }) => told(name, output)) };
}

async function simulation() {
  const lines = [];
  const count = await simulate(line => {
    say(line);
    lines.push(line);
  });
  return { ...count, failures: count.failed > 0 ? [told('simulation', lines.join('\n'))] : [] };
}

/** The argument that leaves out all end-to-end tests with the tag `@slow` but this commit's. */
async function drawEndToEnd() {
  const report = join(folder, 'listed.json');
  const env = { PEERLOOM_E2E_REPORT: report };
  await run(binOf('@playwright/test', 'playwright'), ['test', '--list', '--grep=@slow'], { env });
  // None when a file does not load, which the run itself tells.
  const tests = specsIn(readReport(report) ?? {}).map(({ path }) => path.join(' › '));
  const played = drawn(tests, 1);
  const others = tests.filter(test => !played.includes(test));
  const file = join(folder, 'others.txt');
  writeFileSync(file, others.join('\n'));
  return `--test-list-invert=${file}`;
}

/**
 * The end-to-end tests that `choice` chooses. Playwright itself ends them in time, and reports;
 * what hangs even then is ended a little later. Where nobody is there to look (`CI`), whatever
 * failed is run again with nothing beside it, and that counts.
 */
async function endToEnd(choice, minutesMax) {
  const first = await playwright(choice, minutesMax);
  const asItIs = { ...first.count, failures: [...first.failures.values()] };
  if (process.env['CI'] === undefined || first.failures.size === 0) return asItIs;
  say(`\nAgain, one at a time: ${first.failures.size}`);
  const again = await playwright([...choice, '--last-failed', '--workers=1'], MINUTES_MAX.again);
  // What the first run had not come to is no better now.
  if (again.count.passed + again.count.failed !== first.failures.size) return asItIs;
  for (const [id, failure] of first.failures) if (!again.failures.has(id)) unsteady.push(failure);
  return {
    ...first.count,
    passed: first.count.passed + again.count.passed,
    failed: again.count.failed,
    failures: [...again.failures.values()],
  };
}

async function playwright(choice, minutesMax) {
  if (!isBuilt) throw new Error('there is no build to test.');
  const report = join(folder, 'e2e.json');
  rmSync(report, { force: true });
  const args = ['test', ...choice, `--global-timeout=${(minutesMax - 1) * 60_000}`];
  const env = { PEERLOOM_E2E_REPORT: report };
  const exit = await run(binOf('@playwright/test', 'playwright'), args, { shown: true, env, minutesMax });
  const json = readReport(report);
  const { expected = 0, unexpected = 0, skipped = 0 } = json?.stats ?? {};
  const count = judge('Playwright', exit, { passed: expected, failed: unexpected, skipped });
  return { count, failures: new Map(failuresIn(json ?? {})) };
}

/** The tests of a report, each with its `path`: the file, the groups around it, its title. */
function specsIn({ suites = [], specs = [] }, above = []) {
  return [
    ...specs.map(spec => ({ ...spec, path: [...above, spec.title] })),
    ...suites.flatMap(suite => specsIn(suite, [...above, suite.title])),
  ];
}

/** By the tests' ids in the report: what failed, and how. */
function failuresIn(report) {
  return specsIn(report).flatMap(({ id, file, line, title, tests }) =>
    tests
      .filter(({ status }) => status === 'unexpected')
      .map(({ results }) => {
        const { message = 'no message' } = results[0]?.error ?? {};
        return [id, told(`${file}:${line} ${title}`, message)];
      }),
  );
}

const started = performance.now();
try {
  const installing = ensureInstalled();
  ensureShell();
  await installing;
  ensureChromium();
  // Beside the stages that need none of them.
  const programs = run(join(ROOT, 'scripts', 'programs.mjs'), []);
  // In the browser one page at a time has the focus, and it often waits for a frame. That leaves
  // a core to the other stages.
  const [others] = await Promise.all([
    (async () => {
      await stage('checks', check);
      await stage('simulation', simulation);
      await stage('build', build);
      const others = await drawEndToEnd();
      await programs;
      await stage('unit tests', () => vitest('unit', leftOut()));
      return others;
    })(),
    stage('browser tests', () => vitest('browser')),
  ]);
  // One for each core: a test's pages and server fill one, even while it waits.
  await stage('end-to-end tests', () =>
    endToEnd(['--grep-invert=@alone', others, '--workers=100%'], MINUTES_MAX.besideEachOther),
  );
  await stage('end-to-end tests that need the machine to themselves', () =>
    // What is left of the others' failures stays.
    endToEnd(['--grep=@alone', others, '--output=test-results/alone'], MINUTES_MAX.alone),
  );
} catch (error) {
  say(error instanceof Error ? error.message : String(error));
  total.failed += 1;
} finally {
  rmSync(folder, { recursive: true, force: true });
}
if (failures.length > 0) say(`\nFailed:\n${failures.join('\n')}`);
if (unsteady.length > 0)
  say(`\nPassed only when run again, which is to be looked into:\n${unsteady.join('\n')}`);
say(`\nin ${inSeconds((performance.now() - started) / 1000)}`);
say(inLine(total));
process.exitCode = total.failed > 0 || total.passed === 0 ? 1 : 0;
