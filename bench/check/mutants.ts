/**
 * `node bench/check/mutants.ts [--seeds N] [--only PATTERN] [--correct]`: the table of mutants in
 * docs/check-mutants.md. With `--correct` it runs the unchanged nodes instead.
 */
import { parseArgs } from 'node:util';
import { runSeeds } from '../../src/toolkit/coursework/mutants/measure.testing.ts';
import { subjects } from '../../src/toolkit/coursework/mutants/mutants.testing.ts';
import { VirtualRunner } from '../../src/toolkit/coursework/virtual/runner.ts';
import { wholeOption } from '../report.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string' },
    only: { type: 'string', default: '' },
    correct: { type: 'boolean', default: false },
  },
});
const seeds = wholeOption('seeds', values.seeds ?? '20');
const runner = new VirtualRunner(60_000);
const print = (...cells: readonly (string | number)[]) => process.stdout.write(`| ${cells.join(' | ')} |\n`);

const columns = ['workload', 'mistake', 'took effect', 'failed', 'first at seed', 'as', 'lost writes caught'];
print(...columns);
print(...columns.map(() => '---'));
for (const subject of subjects)
  for (const [name, edits] of Object.entries(values.correct ? { none: [] } : subject.mutants)) {
    if (!new RegExp(values.only).test(`${subject.workload} ${name}`)) continue;
    const runs = [];
    let firstSeed: number | undefined;
    // A mutant that survives the counted seeds gets the rest of the default run.
    for await (const run of runSeeds(
      runner,
      subject,
      edits,
      values.seeds === undefined ? undefined : seeds,
    )) {
      if (run.seed <= seeds) runs.push(run);
      if (run.failure !== null) firstSeed ??= run.seed;
      if (run.seed >= seeds && firstSeed !== undefined) break;
    }
    const failed = runs.filter(({ failure }) => failure !== null);
    const losses = runs.filter(({ hasLostWrite }) => hasLostWrite);
    print(
      subject.workload.replace(' --consistency-models', ','),
      name,
      runs.filter(({ tookEffect }) => tookEffect).length,
      failed.length,
      firstSeed ?? 'none',
      [...new Set(failed.map(({ failure }) => failure?.kind))].join(', '),
      losses.length === 0
        ? ''
        : `${losses.filter(({ failure }) => failure?.kind === 'not-linearizable').length} of ${losses.length}`,
    );
  }
await runner.close();
