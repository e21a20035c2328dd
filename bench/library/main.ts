/** What each public call of `peerloom/space` and `peerloom/workspace` costs in a real space, as the space grows. */
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { buildLibraries } from '../../scripts/build-package.mjs';
import {
  conclude,
  ROOT,
  Samples,
  targetOf,
  warnWhenBusy,
  wholeOption,
  type Row,
  type Target,
} from '../report.ts';
import { measure, modes, nextSnapshot, reopening, type Library, type Mode, type Options } from './measure.ts';
import { collection } from './records.ts';
import type { Subject } from './subject.ts';
import { subjects } from './subjects.ts';
import { map } from './values.ts';

const { values } = parseArgs({
  options: {
    sizes: { type: 'string', default: '100,1000,10000' },
    only: { type: 'string' },
    calls: { type: 'string' },
    package: { type: 'string' },
    runs: { type: 'string', default: '5' },
    json: { type: 'boolean', default: false },
  },
});
const sizes = values.sizes.split(',').map(size => wholeOption('sizes', size, 10));
const runs = wholeOption('runs', values.runs);
const calls = values.calls === undefined ? undefined : new RegExp(values.calls);
const chosen = subjects.filter(({ name }) => values.only?.split(',').includes(name) !== false);
const growthLimit = 2.5;
const deletionsLimit = 2;
const reopeningLimit = 2;

warnWhenBusy();
if (values.package === undefined) await buildLibraries();
const packaged = createRequire(join(resolve(values.package ?? ROOT), 'package.json'));
const load = (name: string): Promise<object> =>
  import(pathToFileURL(packaged.resolve(`peerloom/${name}`)).href);
const library = { ...(await load('testing')), ...(await load('workspace')) } as Library;

const samples = new Samples();
const nameOf = (subject: Subject, size: number | string): string => `${subject.name}, ${size}`;
const run = (subject: Subject, name: string, options: Options): Promise<void> =>
  measure(library, subject, options, ({ call, mode, library: timed, microseconds }) =>
    samples.add({ subject: name, measure: `${call}, ${mode}`, library: timed, unit: 'µs' }, microseconds),
  );
function sizesOf({ sizeMax = Infinity }: Subject): number[] {
  const scale = Math.min(1, sizeMax / Math.max(...sizes));
  return sizes.map(size => Math.ceil(size * scale));
}

for (const subject of chosen) {
  process.stderr.write(`${subject.name} …\n`);
  // Warms the code up.
  await measure(library, subject, { size: 500, runs: 1, isBeside: true, calls }, () => undefined);
  for (const size of sizesOf(subject))
    await run(subject, nameOf(subject, size), { size, runs, isBeside: true, calls });
  if (subject !== collection && subject !== map) continue;
  const edit = new RegExp(`^${subject.snapshotLimit?.call}$`);
  for (const deleted of [0, Math.max(...sizes)])
    await run(subject, nameOf(subject, `20 after ${deleted} deletions`), {
      size: 20,
      runs,
      isBeside: false,
      deleted,
      calls: edit,
    });
}

const rows = samples.rows();
// Other threads compile and collect garbage during some rounds, so the table and the targets take the least.
const least = (row: Row): Row => ('failed' in row ? row : { ...row, median: row.min });
const byName = new Map(rows.map(row => [[row.subject, row.measure, row.library].join(), least(row)]));
const rowOf = (
  subject: Subject,
  size: number | string,
  call: string,
  mode: Mode,
  timed = 'peerloom',
): Row | undefined => byName.get([nameOf(subject, size), `${call}, ${mode}`, timed].join());

function targetsOf(subject: Subject): (Target | undefined)[] {
  const { name, peerLimit, snapshotLimit } = subject;
  const [size = 0, smaller = 0] = sizesOf(subject).reverse();
  const peer = subject.peer?.library ?? '';
  const ours = (call: string, mode: Mode, at: number | string = size) => rowOf(subject, at, call, mode);
  const theirs = (call: string, mode: Mode) => rowOf(subject, size, call, mode, peer);
  const onOneItem = Object.entries(subject.calls).filter(
    ([, type]) => type !== 'whole' && type !== 'rewrite',
  );
  const { call: edit = '', limit = 0 } = snapshotLimit ?? {};
  const after = (deleted: number) => ours(edit, 'subscribed', `20 after ${deleted} deletions`);
  return [
    ...onOneItem.flatMap(([call]) => [
      targetOf(
        `${name}: ${call} ÷ at ${smaller}`,
        ours(call, 'alone'),
        ours(call, 'alone', smaller),
        growthLimit,
      ),
      targetOf(
        `${name}: ${call} ÷ ${peer}`,
        ours(call, 'alone'),
        theirs(call, 'alone'),
        peerLimit ?? Infinity,
      ),
    ]),
    targetOf(
      `${name}: an edit and a snapshot ÷ ${peer}’s snapshot`,
      ours(edit, 'subscribed'),
      theirs(nextSnapshot, 'alone'),
      limit,
    ),
    targetOf(`${name}: 20 items after ${size} deletions ÷ after none`, after(size), after(0), deletionsLimit),
    targetOf(
      `${name}: reopening ÷ ${peer}`,
      ours(reopening, 'alone'),
      theirs(reopening, 'alone'),
      reopeningLimit,
    ),
  ];
}

/** One line for each call, where the general table would have two dozen. */
function tableOf(subject: Subject): string {
  const shown = (row: Row | undefined): string =>
    row === undefined || 'failed' in row ? '–' : row.median.toFixed(row.median < 10 ? 1 : 0);
  const cell = (size: number, call: string, mode: Mode): string =>
    `${shown(rowOf(subject, size, call, mode))}/${shown(rowOf(subject, size, call, mode, subject.peer?.library ?? ''))}`;
  const columns = modes.flatMap(mode => sizesOf(subject).map(size => ({ mode, size })));
  const lines = [
    [
      `${subject.name}: µs, peerloom/${subject.peer?.library ?? '–'}`,
      ...columns.map(({ mode, size }) => `${mode} ${size}`),
    ],
    ...[...Object.keys(subject.calls), nextSnapshot, reopening]
      .filter(call => columns.some(({ mode, size }) => rowOf(subject, size, call, mode)))
      .map(call => [call, ...columns.map(({ mode, size }) => cell(size, call, mode))]),
  ];
  const widthOf = (at: number): number => Math.max(...lines.map(line => line[at]?.length ?? 0));
  return lines
    .map(line =>
      line
        .map((text, at) => text.padEnd(widthOf(at)))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

if (!values.json) process.stdout.write(`${chosen.map(tableOf).join('\n\n')}\n\n`);
const targets = chosen.flatMap(subject => targetsOf(subject).flatMap(target => target ?? []));
const isInTable = ({ subject }: Row): boolean => !subject.endsWith('deletions');
const others = rows.filter(row => !isInTable(row) || row.measure.startsWith(reopening));
conclude(
  { suite: 'library', rows: values.json || others.length === 0 ? rows : others, targets },
  values.json,
);
