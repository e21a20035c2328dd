/**
 * `npm run bench -- field`: slow, breaking and changing networks, beside Yjs with y-webrtc or y-websocket. See
 * bench/README.md.
 */
import { execFileSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { errorMessage } from '../../src/base/errors.ts';
import {
  conclude,
  limitOf,
  ROOT,
  rowOf,
  Samples,
  targetOf,
  warnWhenBusy,
  wholeOption,
  type Row,
} from '../report.ts';
import * as app from './app.ts';
import type { Cell } from './cell.ts';
import { transferLines } from './faults.ts';
import * as programs from './programs.ts';

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    runs: { type: 'string', default: '3' },
    windows: { type: 'string', default: '14' },
    only: { type: 'string', default: '' },
    alone: { type: 'boolean', default: false },
    beside: { type: 'string' },
    'at-once': { type: 'string', default: '1' },
  },
});

interface Subject {
  readonly name: string;
  /** The library that Peerloom is compared with, if there is one. */
  readonly peer: 'y-webrtc' | 'y-websocket' | undefined;
  /** Each runs in a cell of its own. */
  readonly measures: readonly ((cell: Cell) => Promise<void>)[];
}

const onEachLine = (measure: (cell: Cell, line: (typeof transferLines)[number]) => Promise<void>) =>
  transferLines.map(line => (cell: Cell) => measure(cell, line));

const transfers: Subject[] = [
  ...programs.routes.flatMap(route =>
    (Object.keys(programs.loads) as (keyof typeof programs.loads)[]).map(load => ({
      name: `program, ${route}, ${load}`,
      peer: route === 'relay' && load !== 'a file' ? ('y-websocket' as const) : undefined,
      measures: onEachLine((cell, line) => programs.transfer(cell, load, route, line)),
    })),
  ),
  { name: 'app, direct, pastes', peer: 'y-webrtc', measures: onEachLine(app.pastes) },
  { name: 'app, offline copy', peer: undefined, measures: onEachLine(app.offlineCopy) },
];

const subjects: Subject[] = [
  ...transfers,
  { name: 'program, keys beside a file', peer: 'y-websocket', measures: [programs.keysBesideFile] },
  ...(['handover', 'unannounced', 'portal', 'windows'] as const).map(name => ({
    name: `program, ${name}`,
    peer: 'y-websocket' as const,
    measures: [programs[name]],
  })),
  ...(['handover', 'waking', 'portal', 'windows'] as const).flatMap(name =>
    (['direct', 'relayed'] as const).map(route => ({
      name: `app, ${route}, ${name}`,
      peer: route === 'direct' ? ('y-webrtc' as const) : undefined,
      measures: [(cell: Cell) => app[name](cell, route)],
    })),
  ),
  { name: 'app, two tabs', peer: undefined, measures: [app.twoTabs] },
];

const samples = new Samples();
const emptyWindows = 'windows without an edit';
const say = (line: string): void => void process.stderr.write(`${line}\n`);

async function runCell(
  subject: string,
  library: string,
  given: Pick<Cell, 'checkout' | 'run'>,
  measure: Subject['measures'][number],
) {
  const closers: (() => unknown)[] = [];
  const add: Cell['add'] = (name, unit, value) => {
    samples.add({ subject, measure: name, library, unit }, value);
    say(`${subject}, ${library}, run ${String(given.run)}: ${name} ${value.toFixed(0)}`);
  };
  const addWindows: Cell['addWindows'] = delaysMs => {
    add(emptyWindows, 'count', delaysMs.filter(ms => ms === Infinity).length);
    const crossed = delaysMs.filter(ms => ms < Infinity);
    if (crossed.length > 0) add('edits flow in the others, at worst', 'ms', Math.max(...crossed));
  };
  const windows = wholeOption('windows', values.windows);
  try {
    await measure({ ...given, windows, add, addWindows, atEnd: close => closers.push(close) });
  } finally {
    for (const close of closers.toReversed()) await close();
  }
}

function targets() {
  const ours = (subject: string, measure: string) => samples.row(subject, measure, 'peerloom');
  const flowing = (subject: string, limitMs: number, peer?: string) => [
    limitOf(ours(subject, 'edits flow'), limitMs),
    peer &&
      targetOf(
        `${subject} ÷ ${peer}`,
        ours(subject, 'edits flow'),
        samples.row(subject, 'edits flow', peer),
        0.5,
      ),
  ];
  const tabs = (measure: string) => ours('app, two tabs', measure);
  return [
    ...transfers.flatMap(({ name }) => [
      targetOf(`${name}: bytes, slow ÷ good`, ours(name, 'bytes, slow'), ours(name, 'bytes, good'), 1.1),
      targetOf(
        `${name}: time with resets ÷ without`,
        ours(name, 'time, slow with resets'),
        ours(name, 'time, slow'),
        2,
      ),
    ]),
    ...flowing('app, direct, handover', 1500, 'y-webrtc'),
    ...flowing('app, relayed, handover', 1500),
    ...flowing('program, handover', 1500, 'y-websocket'),
    ...flowing('app, direct, waking', 2500, 'y-webrtc'),
    ...flowing('app, relayed, waking', 2500),
    ...['program', 'app, direct', 'app, relayed'].flatMap(where => flowing(`${where}, portal`, 5000)),
    ...['program', 'app, relayed'].map(where => limitOf(ours(`${where}, windows`, emptyWindows), 0)),
    targetOf(
      'two tabs, a silent server ÷ none',
      tabs('beside a silent server'),
      tabs('without a server'),
      1.2,
    ),
  ].filter(target => typeof target === 'object');
}

const failedIfEndless = (row: Row): Row => {
  if ('failed' in row || row.median < Infinity) return row;
  const { subject, measure, library, unit } = row;
  return rowOf({ subject, measure, library, unit }, [], 'did not end in time', false);
};

async function main(): Promise<void> {
  const chosen = subjects.filter(({ name }) => new RegExp(values.only).test(name));
  if (chosen.length === 0)
    throw new Error(`--only matches none of: ${subjects.map(({ name }) => name).join('; ')}.`);
  warnWhenBusy();
  if (process.env.PEERLOOM_BUILT !== '1')
    execFileSync(process.execPath, [join(ROOT, 'scripts', 'build-package.mjs')]);
  const cells: (() => Promise<void>)[] = [];
  for (let run = 1; run <= wholeOption('runs', values.runs); run++)
    for (const { name, peer, measures } of chosen) {
      const checkouts = new Map<string, string | undefined>([['peerloom', ROOT]]);
      if (values.beside !== undefined) checkouts.set('other version', resolve(values.beside));
      if (peer !== undefined && !values.alone) checkouts.set(peer, undefined);
      for (const measure of measures)
        for (const [library, checkout] of checkouts)
          cells.push(() => runCell(name, library, { checkout, run }, measure));
    }
  const work = async (): Promise<void> => {
    for (let cell = cells.shift(); cell !== undefined; cell = cells.shift()) await cell();
  };
  await Promise.all(Array.from({ length: wholeOption('at-once', values['at-once']) }, work));
  conclude({ suite: 'field', rows: samples.rows().map(failedIfEndless), targets: targets() }, values.json);
}

try {
  await main();
} catch (error) {
  say(errorMessage(error));
  process.exitCode = 1;
}
