/** `npm run bench -- check [--node FILE] [--runs N] [--json]`: virtual seconds for each second of CPU. */
import { parseArgs } from 'node:util';
import { check } from '../../src/toolkit/coursework/check.ts';
import { parseOptions } from '../../src/toolkit/coursework/options.ts';
import { VirtualRunner } from '../../src/toolkit/coursework/virtual/runner.ts';
import { conclude, median, rowOf, warnWhenBusy, wholeOption } from '../report.ts';

const { values } = parseArgs({
  options: {
    node: { type: 'string', default: 'examples/coursework/solutions/gossip.mjs' },
    runs: { type: 'string', default: '5' },
    json: { type: 'boolean', default: false },
  },
});
const flags = '-w broadcast --node-count 5 --rate 10 --time-limit 60 --nemesis partition --seeds 20';
const options = parseOptions([values.node, ...flags.split(' ')]);

warnWhenBusy();
const speeds: number[] = [];
let failure: string | undefined;
while (speeds.length < wholeOption('runs', values.runs)) {
  // The CPU time is that of all threads, with the Worker's start. Only virtual time under load counts.
  const before = process.cpuUsage();
  const runner = new VirtualRunner(options.stepTimeoutMs);
  const { run, outcomes } = await check(options, runner);
  await runner.close();
  const { user, system } = process.cpuUsage(before);
  speeds.push((outcomes.length * options.settings.durationMs * 1000) / (user + system));
  failure ??= run.failure?.text;
}
const subject = {
  subject: 'five gossip nodes',
  measure: 'virtual s per CPU s',
  library: 'peerloom',
  unit: 'times real time',
} as const;
const value = 200 / median(speeds);
const target = { name: 'CPU seconds for 200 virtual seconds', value, limit: 1, holds: value <= 1 };
conclude({ suite: 'check', rows: [rowOf(subject, speeds, failure)], targets: [target] }, values.json);
