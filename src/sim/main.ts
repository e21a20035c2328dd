/**
 * One process of `npm run sim` (scripts/sim.mjs starts several). It runs seeds, or shrinks or traces one, and
 * writes the results to standard output, one JSON object a line. Only this module and the scenarios of
 * `year/scenarios.ts` use Node.
 */
import { createWriteStream } from 'node:fs';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import type { Outcome } from './checker.ts';
import type { AsyncScenario, Scenario } from './scenario.ts';
import { scenarios as pureScenarios } from './scenarios.ts';
import { exhaust } from './sync/small-scope.ts';
import { runtimeScenarios } from './year/scenarios.ts';

const scenarios = [...pureScenarios, ...runtimeScenarios];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    scenario: { type: 'string', default: 'sync' },
    minutes: { type: 'string', default: '10' },
    seed: { type: 'string', default: '0' },
    file: { type: 'string', default: '' },
  },
});

const print = (line: object): void => {
  process.stdout.write(`${JSON.stringify(line)}\n`);
};

function scenarioCalled(wanted: string): Scenario | AsyncScenario {
  const scenario = scenarios.find(({ name }) => name === wanted);
  if (scenario === undefined) throw new Error(`There is no scenario called "${wanted}"; --list names them.`);
  return scenario;
}

function reportOf({ seed, violation, atMs, counts, hash }: Outcome, cpuMs: number): object {
  const broken =
    violation === undefined
      ? {}
      : {
          invariant: violation.invariant,
          message: violation.message,
          stack: violation.invariant === 'nothing throws' ? violation.stack : undefined,
        };
  return { seed, ...broken, atMs, counts, hash, cpuMs };
}

interface Run {
  readonly scenario: string;
  readonly minutes: number;
  readonly seed: number;
}

/** Standard input has one `Run` a line, as JSON. The next arrives when this one is reported. */
async function runSeeds(): Promise<void> {
  for await (const line of createInterface({ input: process.stdin })) {
    const { scenario, minutes, seed } = JSON.parse(line) as Run;
    const before = process.cpuUsage();
    const outcome = await scenarioCalled(scenario).run(String(seed), minutes);
    // The CPU time of all its threads: on a busy machine, wall time mostly measures other processes.
    const { user, system } = process.cpuUsage(before);
    print(reportOf(outcome, (user + system) / 1000));
  }
}

async function shrink(): Promise<void> {
  const scenario = scenarioCalled(values.scenario);
  if (scenario.shrink === undefined) throw new Error(`--shrink does not support "${scenario.name}".`);
  print((await scenario.shrink(values.seed, Number(values.minutes))) ?? {});
}

async function trace(): Promise<void> {
  const file = createWriteStream(values.file);
  const scenario = scenarioCalled(values.scenario);
  const outcome = await scenario.run(values.seed, Number(values.minutes), line => file.write(`${line}\n`));
  file.end();
  print(reportOf(outcome, 0));
}

switch (positionals[0]) {
  case 'play':
    await runSeeds();
    break;
  case 'shrink':
    await shrink();
    break;
  case 'trace':
    await trace();
    break;
  case 'exhaust':
    for (const result of exhaust()) print(result);
    break;
  case 'list':
    for (const scenario of scenarios) print(scenario);
    break;
  default:
    throw new Error('Say one of play, shrink, trace, exhaust, list.');
}
