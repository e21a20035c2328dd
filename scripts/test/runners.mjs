/** Runs Vitest and Playwright, and returns their results in the form of results.mjs. */
import { randomUUID } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { binOf, run } from '../run.mjs';
import { checkedAgainst } from './results.mjs';
import { tierInPlaywright } from './tiers.mjs';

/** `report` is undefined if the runner crashed before it wrote one. */
async function runWithReport(script, args, options) {
  const file = join(tmpdir(), `peerloom-report-${randomUUID()}.json`);
  // Tests start hundreds of Node processes, which need no outside host. Each would parse these certificates first.
  const env = { ...options.env, PEERLOOM_REPORT: file, NODE_EXTRA_CA_CERTS: undefined };
  const exit = await run(script, args, { ...options, env });
  try {
    return { exit, report: JSON.parse(readFileSync(file, 'utf8')) };
  } catch {
    return { exit };
  } finally {
    rmSync(file, { force: true });
  }
}

/**
 * `args` begin with Vitest's command. `part` labels the lines of progress.
 * @param {readonly string[]} args
 * @param {{ part: string, minutesMax: number, hasSlowTests?: boolean }} options
 */
export async function vitest(args, { part, minutesMax, hasSlowTests = false }) {
  const reporters = ['--reporter=minimal', '--reporter=./scripts/test/vitest-reporter.mjs'];
  // A slow test may take half an hour.
  const env = { PEERLOOM_PART: part, ...(hasSlowTests ? { PEERLOOM_SILENCE_MS: '1830000' } : {}) };
  const { exit, report = [] } = await runWithReport(binOf('vitest', 'vitest'), [...args, ...reporters], {
    shown: true,
    minutesMax,
    env,
  });
  return checkedAgainst(exit, 'Vitest', report);
}

const STATES = { expected: 'passed', skipped: 'skipped' };

/** `path`: the titles from the file down to this suite. */
function resultsIn({ suites = [], specs = [] }, path = []) {
  const own = specs.flatMap(({ file, title, tags, tests }) =>
    tests.map(({ status, annotations, results }) => ({
      // Playwright's test lists leave out groups without a title.
      name: `e2e/${[...path, title].filter(Boolean).join(' › ')}`,
      file: `e2e/${file}`,
      tier: tierInPlaywright(tags),
      isAlone: tags.includes('alone'),
      state: STATES[status] ?? 'failed',
      detail:
        results[0]?.error?.message ??
        annotations.find(({ type }) => type === 'skip')?.description ??
        'did not run',
      durationMs: results[0]?.duration,
    })),
  );
  return [...own, ...suites.flatMap(suite => resultsIn(suite, [...path, suite.title]))];
}

const runPlaywright = (args, options) =>
  runWithReport(binOf('@playwright/test', 'playwright'), ['test', ...args], options);

/** The end-to-end tests that `args` select, without running them. */
export async function listEndToEnd(args = []) {
  const { exit, report } = await runPlaywright([...args, '--list', '--pass-with-no-tests'], {});
  if (!exit.ok) throw new Error(exit.output);
  return resultsIn(report).map(test => ({ ...test, state: 'unselected' }));
}

/**
 * Runs `tests`, which come from `listEndToEnd`. Playwright stops a minute before `minutesMax`, so
 * that it can still write its report.
 */
export async function playwright(tests, args, minutesMax) {
  const list = join(tmpdir(), `peerloom-tests-${randomUUID()}.txt`);
  writeFileSync(list, tests.map(({ name }) => name.slice('e2e/'.length)).join('\n'));
  const timeout = `--global-timeout=${(minutesMax - 1) * 60_000}`;
  // With only the list, Playwright would load every file.
  const files = new Set(tests.map(({ file }) => file));
  const { exit, report = {} } = await runPlaywright([...files, ...args, `--test-list=${list}`, timeout], {
    shown: true,
    minutesMax,
  });
  rmSync(list);
  const reported = resultsIn(report);
  const results = tests.map(
    test => reported.find(({ name }) => name === test.name) ?? { ...test, state: 'failed' },
  );
  return checkedAgainst(exit, 'Playwright', results);
}
