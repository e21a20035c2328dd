/**
 * `npm run bench -- membership [--sizes 8,32,100,1000] [--runs N] [--minutes M] [--whole]
 * [--json]`: how fast a newcomer and a crash are known to all, what an idle member sends, and
 * whether anybody well is taken for dead on a bad road. In virtual time, so a busy machine changes
 * nothing.
 *
 * An hour of a thousand members costs a core the better part of an hour: beyond a hundred, so many
 * minutes are played that the members together live as long as a hundred do; with `--whole`, all of
 * them.
 */
import process from 'node:process';
import { parseArgs } from 'node:util';
import { bundle } from '../bundle.ts';
import { conclude, targetOf, rowOf, wholeOption, type Target, type Row } from '../report.ts';
import { Turns } from '../turns.ts';
import { errorMessage } from '../../src/base/errors.ts';

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    json: { type: 'boolean', default: false },
    runs: { type: 'string', default: '5' },
    sizes: { type: 'string', default: '8,32,100,1000' },
    minutes: { type: 'string', default: '60' },
    whole: { type: 'boolean', default: false },
  },
});

/**
 * At 32 members. memberlist with its defaults for local networks: 8.0 to 8.4 s until a crash is
 * known to all.
 */
const limitsAt32 = {
  'suspected everywhere': 3000,
  'dead everywhere': 6000,
  'idle bytes a second': 200,
} as const;
/**
 * From 100 to 1,000: times grow as the logarithm at most; bytes do not, but for what chance does to
 * degrees.
 */
const growth = { 'join converged': 1.5, 'dead everywhere': 1.5, 'idle bytes a second': 1.1 } as const;

const unitOf = (measure: string) =>
  measure === 'idle bytes a second'
    ? 'bytes'
    : measure === 'false deaths' || measure === 'accusations'
      ? 'count'
      : 'ms';

function minutesAt(size: number): number {
  const minutes = wholeOption('minutes', values.minutes);
  return values.whole || size <= 100 ? minutes : Math.max(1, Math.round((minutes * 100) / size));
}

async function main(): Promise<void> {
  const runs = wholeOption('runs', values.runs);
  const sizes = values.sizes.split(',').map(size => wholeOption('sizes', size, 2));
  const worker = await bundle('bench/membership/worker.ts', 'membership-worker');
  const turns = new Turns(worker, line => process.stderr.write(`${line}\n`));
  const rows: Row[] = [];
  for (const size of sizes) {
    const subject = `${String(size)} members`;
    const played = [
      ...Array.from({ length: runs }, (_, run) => ['speed', run + 1] as const),
      ['hour', 1] as const,
    ];
    const figures = new Map<string, number[]>();
    for (const [what, seed] of played) {
      const cell = {
        library: 'peerloom',
        measure: `${subject}, ${what}`,
        args: [what, size, seed, minutesAt(size)].map(String),
      };
      const outcome = (await turns.take([cell], 1, 4 * 3600)).get('peerloom');
      if (outcome?.failed !== undefined)
        rows.push(
          rowOf(
            { subject, measure: what, library: 'peerloom', unit: 'count' },
            [],
            outcome.failed.reason,
            outcome.failed.wrong,
          ),
        );
      for (const [measure, [figure = Number.NaN]] of outcome?.figures ?? [])
        figures.set(measure, [...(figures.get(measure) ?? []), figure]);
    }
    for (const [measure, all] of figures)
      rows.push(rowOf({ subject, measure, library: 'peerloom', unit: unitOf(measure) }, all, undefined));
  }
  conclude({ suite: 'membership', rows, targets: targetsOf(rows, sizes) }, values.json);
}

function targetsOf(rows: readonly Row[], sizes: readonly number[]): Target[] {
  const find = (size: number, measure: string) =>
    rows.find(row => row.subject === `${String(size)} members` && row.measure === measure);
  const targets: (Target | undefined)[] = [];
  for (const [measure, limit] of Object.entries(limitsAt32)) {
    const row = find(32, measure);
    // The slowest run counts: nobody is suspected in the median.
    if (row !== undefined && 'max' in row)
      targets.push({ name: `${measure}, 32 members`, value: row.max, limit, holds: row.max <= limit });
  }
  for (const size of sizes) {
    const row = find(size, 'false deaths');
    if (row !== undefined && 'max' in row)
      targets.push({
        name: `false deaths in ${String(minutesAt(size))} simulated minutes, ${row.subject}`,
        value: row.max,
        limit: 0,
        holds: row.max === 0,
      });
  }
  for (const [measure, limit] of Object.entries(growth))
    targets.push(targetOf(`${measure}, 1,000 ÷ 100 members`, find(1000, measure), find(100, measure), limit));
  return targets.filter(must => must !== undefined);
}

try {
  await main();
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n`);
  process.exitCode = 1;
}
