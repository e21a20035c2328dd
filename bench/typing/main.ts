/**
 * `npm run bench -- typing`: how long a keystroke takes to reach the others' editors, what it costs,
 * and what an idle tab costs. See bench/README.md.
 */
import { resolve } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { errorMessage } from '../../src/base/errors.ts';
import { confineTo } from '../processor.ts';
import {
  conclude,
  median,
  quantile,
  rowOf,
  targetOf,
  warnWhenBusy,
  wholeOption,
  type Row,
  type Target,
} from '../report.ts';
import type { Contestant } from './contestant.ts';
import { Peerloom } from './peerloom.ts';
import { keystrokes, prose } from './prose.ts';
import { runOnce, type Figures } from './run.ts';
import { YWebrtc } from './y-webrtc.ts';

const warmUp = 10;
const documentLines = 200;
const contestants: readonly Contestant[] = [new Peerloom(), new YWebrtc(), new YWebrtc({ stores: true })];

const total = (times: ReadonlyMap<string, number>): number =>
  [...times.values()].reduce((sum, ms) => sum + ms, 0);

interface Measure {
  readonly name: string;
  readonly unit: Row['unit'];
  readonly of: (figures: Figures) => number;
  /** The most that Peerloom's figure may be of y-webrtc's, by the number of peers. */
  readonly ratioMax?: Readonly<Record<number, number>>;
  /** The most that it may be by itself. */
  readonly valueMax?: Readonly<Record<number, number>>;
}

const measures: readonly Measure[] = [
  {
    name: 'latency median',
    unit: 'ms',
    of: ({ latencies }) => median(latencies),
    ratioMax: { 3: 1.25, 8: 1.15 },
  },
  {
    name: 'latency p95',
    unit: 'ms',
    of: ({ latencies }) => quantile(latencies, 0.95),
    ratioMax: { 8: 1.25 },
  },
  {
    name: 'CPU per keystroke and tab',
    unit: 'ms',
    of: ({ keystrokeCpu }) => total(keystrokeCpu),
    ratioMax: { 3: 1.15 },
  },
  {
    name: 'idle CPU per second and tab',
    unit: 'ms',
    of: ({ idleCpu }) => total(idleCpu),
    ratioMax: { 8: 1.5 },
  },
  { name: 'idle messages per tab', unit: '1/s', of: ({ idleMessages }) => idleMessages, valueMax: { 8: 9 } },
];

function readOptions() {
  const { values } = parseArgs({
    options: {
      json: { type: 'boolean', default: false },
      threads: { type: 'boolean', default: false },
      peers: { type: 'string', default: '3,8' },
      runs: { type: 'string', default: '5' },
      keys: { type: 'string', default: '60' },
      // One period of y-webrtc's awareness renewal, which is all that it sends when idle.
      idle: { type: 'string', default: '15' },
      settle: { type: 'string', default: '70' },
      cpus: { type: 'string' },
      throttle: { type: 'string', default: '1' },
      interval: { type: 'string', default: '120' },
      beside: { type: 'string' },
      only: { type: 'string' },
    },
  });
  const libraries = contestants.map(({ library }) => library);
  const only = values.only?.split(',') ?? libraries;
  if (!only.every(library => libraries.includes(library)))
    throw new Error(`--only takes some of ${libraries.join(', ')}; got "${values.only}".`);
  const taking = contestants.filter(({ library }) => only.includes(library));
  if (values.beside !== undefined) taking.push(new Peerloom([], resolve(values.beside)));
  return {
    ...values,
    taking,
    keyIntervalMs: wholeOption('interval', values.interval),
    peers: values.peers.split(',').map(count => wholeOption('peers', count, 2)),
    runs: wholeOption('runs', values.runs),
    keys: wholeOption('keys', values.keys),
    throttle: wholeOption('throttle', values.throttle),
    settleMs: 1000 * wholeOption('settle', values.settle),
    idleMs: 1000 * wholeOption('idle', values.idle),
  };
}
type Options = ReturnType<typeof readOptions>;

const say = (line: string): void => void process.stderr.write(`${line}\n`);

function sayThreads(heading: string, times: ReadonlyMap<string, number>): void {
  const largest = [...times].filter(([, ms]) => ms >= total(times) / 100).toSorted(([, a], [, b]) => b - a);
  say(`  ${heading}: ${largest.map(([thread, ms]) => `${thread} ${ms.toFixed(2)}`).join(', ')}`);
}

/** A library that fails stays out of the remaining turns; the others go on. */
async function takeTurns(peers: number, options: Options): Promise<Row[]> {
  const { taking, runs, keys, settleMs, idleMs, throttle, keyIntervalMs, threads } = options;
  const document = prose(documentLines);
  const typing = {
    peers,
    document,
    keys: keystrokes(warmUp + keys),
    warmUp,
    settleMs,
    idleMs,
    throttle,
    keyIntervalMs,
  };
  const results = taking.map(contestant => ({
    contestant,
    done: [] as Figures[],
    failed: undefined as string | undefined,
  }));
  for (let run = 1; run <= runs; run++) {
    for (const result of results.filter(({ failed }) => failed === undefined)) {
      const { library } = result.contestant;
      try {
        const figures = await runOnce(result.contestant, typing);
        result.done.push(figures);
        const said = measures.map(({ name, of }) => `${name} ${of(figures).toFixed(1)}`);
        say(`${peers} peers, run ${run} of ${runs}, ${library}: ${said.join(', ')}`);
        if (threads) sayThreads('keystroke', figures.keystrokeCpu);
        if (threads) sayThreads('idle second', figures.idleCpu);
      } catch (error) {
        result.failed = errorMessage(error);
        say(`${library} failed: ${result.failed}`);
      }
    }
  }
  return measures.flatMap(({ name, unit, of }) =>
    results.map(({ contestant: { library }, done, failed }) =>
      rowOf({ subject: `typing, ${peers} peers`, measure: name, library, unit }, done.map(of), failed),
    ),
  );
}

function targetsOf(peers: number, rows: readonly Row[]): Target[] {
  return measures.flatMap(({ name, ratioMax, valueMax }) => {
    const [ours, plain, storing] = contestants.map(({ library }) =>
      rows.find(row => row.measure === name && row.library === library),
    );
    const [ratio, limit, subject] = [ratioMax?.[peers], valueMax?.[peers], `${peers} peers, ${name}`];
    if (limit !== undefined && ours !== undefined && !('failed' in ours))
      return [{ name: subject, value: ours.median, limit, holds: ours.median <= limit }];
    if (ratio === undefined) return [];
    return [
      targetOf(`${subject} ÷ y-webrtc`, ours, plain, ratio),
      targetOf(`${subject} ÷ y-webrtc with y-indexeddb`, ours, storing, 1),
    ].filter(target => target !== undefined);
  });
}

async function main(): Promise<void> {
  const options = readOptions();
  warnWhenBusy();
  const [rows, targets]: [Row[], Target[]] = [[], []];
  try {
    for (const contestant of options.taking) await contestant.prepare();
    confineTo(options.cpus);
    for (const peers of options.peers) {
      const own = await takeTurns(peers, options);
      rows.push(...own);
      targets.push(...targetsOf(peers, own));
    }
  } finally {
    for (const contestant of options.taking) await contestant.close();
  }
  conclude({ suite: 'typing', rows, targets }, options.json);
}

try {
  await main();
} catch (error) {
  say(errorMessage(error));
  process.exitCode = 1;
}
