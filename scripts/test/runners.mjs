/** Runs Vitest and Playwright, and returns their results in the form of results.mjs. */
import { randomUUID } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { binOf, run } from '../run.mjs';
import { checkedAgainst } from './results.mjs';

/** `report` is undefined if the runner crashed before it wrote one. */
async function runWithReport(script, args, options) {
  const file = join(tmpdir(), `peerloom-report-${randomUUID()}.json`);
  const exit = await run(script, args, { ...options, env: { PEERLOOM_REPORT: file } });
  try {
    return { exit, report: JSON.parse(readFileSync(file, 'utf8')) };
  } catch {
    return { exit };
  } finally {
    rmSync(file, { force: true });
  }
}

export async function vitest(args, minutesMax, command = ['run']) {
  const reporters = ['--reporter=minimal', '--reporter=./scripts/test/vitest-reporter.mjs'];
  const { exit, report = [] } = await runWithReport(
    binOf('vitest', 'vitest'),
    [...command, ...reporters, ...args],
    {
      shown: true,
      minutesMax,
    },
  );
  return checkedAgainst(exit, 'Vitest', report);
}

const STATES = { expected: 'passed', skipped: 'skipped' };

function resultsIn({ suites = [], specs = [] }) {
  const own = specs.flatMap(({ file, line, title, tests }) =>
    tests.map(({ status, annotations, results }) => ({
      name: `e2e/${file}:${line} ${title}`,
      state: STATES[status] ?? 'failed',
      detail:
        results[0]?.error?.message ??
        annotations.find(({ type }) => type === 'skip')?.description ??
        'did not run',
    })),
  );
  return [...own, ...suites.flatMap(resultsIn)];
}

const runPlaywright = (args, options) =>
  runWithReport(binOf('@playwright/test', 'playwright'), ['test', ...args], options);

/** Playwright stops a minute before `minutesMax`, so that it can still write its report. */
export async function playwright(args, minutesMax) {
  const timeout = `--global-timeout=${(minutesMax - 1) * 60_000}`;
  const { exit, report = {} } = await runPlaywright([...args, timeout], { shown: true, minutesMax });
  return checkedAgainst(exit, 'Playwright', resultsIn(report));
}

/** The files of the end-to-end tests that `args` select. */
export async function listedSpecs(args) {
  const { exit, report } = await runPlaywright([...args, '--list', '--pass-with-no-tests'], {});
  if (!exit.ok) throw new Error(exit.output);
  return report.suites.map(({ file }) => `e2e/${file}`);
}

/** The end-to-end tests that `args` select, counted as skipped because they are slow. */
export async function listedAsSlow(args) {
  const { report = {} } = await runPlaywright([...args, '--list'], {});
  return resultsIn(report).map(({ name }) => ({ name, state: 'skipped', detail: 'slow' }));
}
