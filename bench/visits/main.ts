/**
 * `npm run bench -- visits [--seeds N] [--days N] [--only NAME] [--json]`: how long people who look
 * in wait until a booking is certain, by the policy of voters that ships, on a model of visits
 * (src/sim/consensus/waits.ts). It is virtual time, so a busy machine changes nothing.
 */
import process from 'node:process';
import { parseArgs } from 'node:util';
import { habits, type Habit } from '../../src/sim/consensus/habits.ts';
import { waitsOf, type Setting, type Waits } from '../../src/sim/consensus/waits.ts';
import { quantile, wholeOption, type Target } from '../report.ts';
import { errorMessage } from '../../src/base/errors.ts';

/** Of requests that their own device submits, those that are to be certain at once, in hundredths. */
const leastSoon: Readonly<Record<string, number>> = {
  'visits-couple': 44,
  'visits-three': 30,
  'visits-club': 26,
  'visits-often': 46,
  'visits-team': 37,
};
const soonMs = 10_000;

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    json: { type: 'boolean', default: false },
    seeds: { type: 'string', default: '20' },
    days: { type: 'string', default: '30' },
    only: { type: 'string' },
  },
});

interface Column {
  readonly name: string;
  readonly soon: number;
  readonly medianMs: number;
  readonly p90Ms: number;
}
function columnOf(name: string, waits: readonly number[]): Column {
  const soon = (100 * waits.filter(ms => ms <= soonMs).length) / waits.length;
  return { name, soon, medianMs: quantile(waits, 0.5), p90Ms: quantile(waits, 0.9) };
}
function timeOf(ms: number): string {
  if (ms === Infinity) return 'never';
  const units = [
    [1000, 's'],
    [60_000, 'min'],
    [3_600_000, 'h'],
    [86_400_000, 'd'],
  ] as const;
  const [unitMs, unit] = units.findLast(([least]) => ms >= 2 * least) ?? units[0];
  return `${String(Math.round(ms / unitMs))} ${unit}`;
}

function waitsOfAll(habit: Habit, seeds: number, days: number, setting?: Setting): Waits {
  const all: Waits = { own: [], carried: [], inHand: [], guests: [] };
  for (let seed = 0; seed < seeds; seed++) {
    const waits = waitsOf(String(seed), habit, days, setting);
    for (const way of ['own', 'carried', 'inHand', 'guests'] as const)
      for (const ms of waits[way]) all[way].push(ms);
  }
  return all;
}

function main(): void {
  const [seeds, days] = [wholeOption('seeds', values.seeds), wholeOption('days', values.days)];
  const targets: Target[] = [];
  const rows = habits
    .filter(
      ({ name, hasServer, speed }) =>
        !hasServer && speed === 1 && (values.only === undefined || name === values.only),
    )
    .map(habit => {
      const { own, carried, inHand } = waitsOfAll(habit, seeds, days);
      const always = waitsOfAll({ ...habit, hasServer: true }, seeds, days);
      const columns = [
        columnOf('own device asks', own),
        columnOf('carried by all', carried),
        columnOf('and 3 in hand', inHand),
        columnOf('always-on copy', always.own),
        ...(['founder', 'most-active', 'majority', 'moving'] as const).flatMap(confirmer => {
          const waits = waitsOfAll(habit, seeds, days, { hasMailbox: true, confirmer });
          return [
            columnOf(`mailbox, ${confirmer}: members`, waits.carried),
            columnOf(`mailbox, ${confirmer}: tickets in hand`, waits.inHand),
            columnOf(`mailbox, ${confirmer}: guests`, waits.guests),
          ];
        }),
        ...[false, true].map(leavesSilently =>
          columnOf(
            `mailbox, chosen majority, ${leavesSilently ? 'silent departures' : 'goodbyes'}: members`,
            waitsOfAll(habit, seeds, days, { hasMailbox: true, confirmer: 'chosen', leavesSilently }).carried,
          ),
        ),
      ];
      const [first] = columns;
      const least = leastSoon[habit.name];
      // A must is something that may not be exceeded: those who have to wait.
      if (first !== undefined && least !== undefined) {
        const [value, limit] = [Math.round(100 - first.soon), 100 - least];
        targets.push({ name: `${habit.name}: % not certain at once`, value, limit, holds: value <= limit });
      }
      return { habit: habit.name, requests: own.length, columns };
    });
  if (values.json)
    process.stdout.write(`${JSON.stringify({ suite: 'visits', seeds, days, rows, targets })}\n`);
  else {
    const names = rows.map(({ habit }) => habit);
    const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |\n`;
    process.stdout.write(`${String(seeds)} seeds of ${String(days)} days: within 10 s / median / p90\n\n`);
    process.stdout.write(line(['', ...names]) + line(['', ...names].map(() => '---')));
    for (const [at, { name }] of rows[0]?.columns.entries() ?? []) {
      const cells = rows
        .flatMap(({ columns }) => columns[at] ?? [])
        .map(({ soon, medianMs, p90Ms }) => `${soon.toFixed(0)} % / ${timeOf(medianMs)} / ${timeOf(p90Ms)}`);
      process.stdout.write(line([name, ...cells]));
    }
    for (const { name, value, limit, holds } of targets)
      if (!holds) process.stdout.write(`${name}: ${String(value)}, at most ${String(limit)}\n`);
  }
  process.exitCode = targets.every(({ holds }) => holds) ? 0 : 1;
}

try {
  main();
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n`);
  process.exitCode = 1;
}
