/** `npm run swarm`: many real browsers, seeded faults, checks and a report (docs/swarm.md). */
import { mkdir, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import process from 'node:process';
import { build } from 'vite';
import { buildCommands } from '../../scripts/build-package.mjs';
import { shellLaunch, wholeLaunch } from '../../scripts/chromium.mjs';
import { errorMessage } from '../../src/base/errors.ts';
import { chromium } from '../support/browsers.ts';
import { AppServer } from '../support/server.ts';
import { commandOf, readOptions, usage, type Options } from './options.ts';
import { extentOf, paceOf, reportOf, verdictOf } from '../../src/playwright/chaos/report.ts';
import type { Timeline } from '../../src/playwright/chaos/timeline.ts';
import { runSwarm } from './swarm.ts';

const exitStatus = { passed: 0, violated: 1, notMade: 2 };
const reportFolder = join('test-results', 'swarm');

const say = (line: string): void => void process.stderr.write(`${line}\n`);

async function makeRun(options: Options): Promise<Timeline> {
  if (process.env.PEERLOOM_BUILT !== '1') {
    say('Building the app …');
    await build({ logLevel: 'error' });
    await buildCommands();
  }
  const { isHeaded } = options;
  const browser = await chromium.launch({
    headless: !isHeaded,
    ...((isHeaded ? undefined : shellLaunch()) ?? wholeLaunch()),
  });
  try {
    // The links alone must repair everything.
    const server = await AppServer.start(['--no-mailboxes']);
    return await runSwarm(browser, server, options, say).finally(() => server.stop());
  } finally {
    await browser.close();
  }
}

async function main(options: Options): Promise<number> {
  say(`Seed ${String(options.seed)}: ${String(options.peers)} peers for ${String(options.seconds)} s.`);
  const run = await makeRun(options);
  const { plan, violations, checks, operations, faults, leaders, heals, starved, playedMs } = run;
  const report = resolve(reportFolder, `seed-${String(plan.seed)}.html`);
  const command = commandOf(plan);
  await mkdir(reportFolder, { recursive: true });
  await writeFile(report, reportOf(run, command));
  const lines = [
    '',
    ...violations.map(({ check, text }) => `${check}: ${text}`),
    `Checked: ${checks.map(check => `${check.name} (${extentOf(check)})`).join('; ')}.`,
    paceOf(run),
    `Report: ${report}`,
    verdictOf(run),
    `This repeats the schedule, not the timing: ${command}`,
  ];
  const summary = {
    passed: violations.length === 0,
    command,
    report,
    violations,
    operations: operations.length,
    faults,
    leaders,
    heals,
    checks,
    starved,
    playedMs,
  };
  if (options.isJson) say(lines.join('\n'));
  process.stdout.write(`${options.isJson ? JSON.stringify(summary) : lines.join('\n')}\n`);
  return violations.length === 0 ? exitStatus.passed : exitStatus.violated;
}

try {
  const options = readOptions(process.argv.slice(2));
  if (options === undefined) process.stdout.write(`${usage}\n`);
  else process.exitCode = await main(options);
} catch (error) {
  say(`The run could not be made: ${errorMessage(error)}\n\n${usage}`);
  // Timers of the schedule may be left.
  process.exit(exitStatus.notMade);
}
