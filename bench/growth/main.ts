/**
 * `npm run bench -- growth [--only PART,…] [--small] [--json]`: what a space costs as it grows. Ten
 * times as many logs, documents, slots, cards, keys and sagas, ten times as long a paste, and a day of typing;
 * each beside itself a size smaller, in one run. And typing while 200 notes come in. `--small`: a
 * tenth of each.
 */
import { parseArgs } from 'node:util';
import { conclude, targetOf, warnWhenBusy, type Target, type Row } from '../report.ts';
import { buildApp } from '../bundle.ts';
import { bookings, bookingsTarget } from './bookings.ts';
import { cluster, clusterTarget } from './cluster.ts';
import { day } from './day.ts';
import { documents } from './documents.ts';
import { intake, intakeMeasures } from './intake.ts';
import { logs } from './logs.ts';
import { sheets } from './sheets.ts';
import { store, storeMeasures } from './store.ts';
import { errorMessage } from '../../src/base/errors.ts';

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    json: { type: 'boolean', default: false },
    small: { type: 'boolean', default: false },
    only: { type: 'string', default: 'logs,store,cluster,bookings,documents,sheets,intake,day' },
  },
});

/** Of what grows ten times: as late, and as much work, as a size smaller at most. */
const laterMost = 1.5;
const workMost = 12;
const keyMsMost = 50;
/** What a day adds to memory after the first hour, beside the documents. */
const hourBytesMost = 1_000_000;
const runs = 3;

const share = values.small ? 10 : 1;
const sized = (...sizes: readonly number[]): number[] => sizes.map(size => size / share);
const hours = values.small ? 2 : 8;

const parts: Readonly<Record<string, () => Promise<Row[]> | Row[]>> = {
  logs: () => logs(sized(100, 1000, 10_000), runs),
  store: () => store({ keys: sized(5000, 50_000), sagas: sized(200, 2000) }),
  cluster: () => cluster(sized(1000, 10_000)),
  bookings: () => bookings(sized(20, 200), sized(100, 1000)),
  documents: () => documents(sized(20, 200, 2000)),
  sheets: () =>
    sheets({
      slots: sized(200, 2000),
      cards: sized(500, 5000),
      pastes: sized(400_000, 4_000_000, 40_000_000),
    }),
  intake: () => intake(200 / share, runs),
  day: () => day(hours),
};

async function main(): Promise<void> {
  const asked = values.only.split(',');
  const unknown = asked.filter(name => !Object.hasOwn(parts, name));
  if (unknown.length > 0)
    throw new Error(`There is no part ${unknown.join(', ')}; there are ${Object.keys(parts).join(', ')}.`);
  warnWhenBusy();
  if (asked.some(name => !['store', 'cluster', 'bookings', 'day'].includes(name))) await buildApp();
  const rows: Row[] = [];
  for (const name of asked) rows.push(...((await parts[name]?.()) ?? []));
  conclude({ suite: 'growth', rows, targets: targetsOf(rows) }, values.json);
}

function targetsOf(rows: readonly Row[]): Target[] {
  const targets: (Target | undefined)[] = [];
  const [steps, first] = [new Map<string, Row>(), new Map<string, Row>()];
  for (const row of rows) {
    const kind = `${row.subject.replace(/[\d.]+/, 'N')}, ${row.measure}`;
    const [before, least] = [steps.get(kind), first.get(kind)];
    const name = `${row.subject}, ${row.measure}`;
    if (row.subject.endsWith('logs') && !row.measure.includes('processor'))
      targets.push(targetOf(`${name} ÷ the least`, row, least, laterMost));
    if (row.measure === 'all of it there, processor')
      targets.push(targetOf(`${name} ÷ a size smaller`, row, before, workMost));
    if (['first words on the screen', ...Object.values(storeMeasures)].includes(row.measure))
      targets.push(targetOf(`${name} ÷ a size smaller`, row, before, laterMost));
    if (['a click', 'a drag', 'a paste'].includes(row.measure))
      targets.push(targetOf(`${name} ÷ a size smaller`, row, before, workMost));
    const isKey = ['a key', intakeMeasures.key, intakeMeasures.task].includes(row.measure);
    if ((isKey || row.measure.startsWith('thread of a key')) && !('failed' in row))
      targets.push({
        name: `${name}, ms`,
        value: row.median,
        limit: keyMsMost,
        holds: row.median <= keyMsMost,
      });
    targets.push(clusterTarget(name, row, before), bookingsTarget(name, row, before));
    steps.set(kind, row);
    if (least === undefined) first.set(kind, row);
  }
  targets.push(memoryTarget(rows.filter(({ measure }) => measure === 'memory beside the documents')));
  return targets.filter(must => must !== undefined);
}

function memoryTarget(rows: readonly Row[]): Target | undefined {
  const [first, last] = [rows[0], rows.at(-1)];
  if (rows.length < 2 || first === undefined || last === undefined || 'failed' in first || 'failed' in last)
    return undefined;
  const value = (last.median - first.median) / (rows.length - 1);
  return {
    name: 'bytes that an hour adds to memory',
    value,
    limit: hourBytesMost,
    holds: value <= hourBytesMost,
  };
}

try {
  await main();
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n`);
  process.exitCode = 1;
}
