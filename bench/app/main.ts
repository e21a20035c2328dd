/**
 * `npm run bench -- app`: a page as long as a paper, with the history it was written in. How long
 * until its caret blinks when the space is opened from this device's store, and how long a
 * keystroke takes to the screen while others write. And a board: how long its frames are while
 * cards move. And a first visit. See bench/README.md.
 */
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import {
  conclude,
  quantile,
  rowOf,
  wholeOption,
  ROOT,
  warnWhenBusy,
  type Target,
  type Row,
} from '../report.ts';
import { readTrace } from '../text/traces.ts';
import { BoardPage } from './board.ts';
import { AppSpace, prepare } from './space.ts';
import { errorMessage } from '../../src/base/errors.ts';

/** What people wait for without noticing (issue of the workspace, "Speed"). */
const caretMsMax = 300;
const keyMsMax = 16;
const caretMeasure = 'caret from its store';
const keyMeasure = 'keystroke on screen p95';
const bareField = 'a bare text field';
/** Where others write something is drawn most of the time. */
const drawnField = 'a bare text field, a frame always under way';
/** Sixty frames a second, and what a clock of a browser rounds. */
const frameMsMax = 17;
const paintMsMax = 1500;

interface Options {
  readonly json: boolean;
  readonly trace: string;
  readonly runs: number;
  readonly keys: number;
  readonly peers: number;
  readonly perBatch: number;
  readonly cards: number;
  /** What is measured: `page`, `board` or both. */
  readonly only: string;
}

function readOptions(): Options {
  const conformance = process.env.PEERLOOM_CONFORMANCE ?? join(ROOT, '..', 'shared', 'conformance');
  const { values } = parseArgs({
    options: {
      json: { type: 'boolean', default: false },
      trace: { type: 'string', default: join(conformance, 'traces', 'automerge-paper.json.gz') },
      runs: { type: 'string', default: '5' },
      keys: { type: 'string', default: '100' },
      peers: { type: 'string', default: '5' },
      'per-batch': { type: 'string', default: '100' },
      cards: { type: 'string', default: '1000' },
      only: { type: 'string', default: 'page,board' },
    },
  });
  return {
    json: values.json,
    trace: values.trace,
    runs: wholeOption('runs', values.runs),
    keys: wholeOption('keys', values.keys),
    peers: wholeOption('peers', values.peers, 0),
    perBatch: wholeOption('per-batch', values['per-batch']),
    cards: wholeOption('cards', values.cards),
    only: values.only,
  };
}

const say = (line: string): void => void process.stderr.write(`${line}\n`);

function targetFor(row: Row, limit: number): Target[] {
  if ('failed' in row) return [];
  return [{ name: `${row.measure}, ms`, value: row.median, limit, holds: row.median <= limit }];
}

/** Seconds of moves a run. */
const movingS = 4;

/** A first visit, and cards that move. */
async function measureBoard({ runs, cards }: Options): Promise<{ rows: Row[]; targets: Target[] }> {
  const paints: number[] = [];
  const p95s: number[] = [];
  let failed: string | undefined;
  const board = await BoardPage.open();
  try {
    for (let run = 1; run <= runs; run++) {
      paints.push(await board.firstVisit());
      const frames = await board.moveCards(cards, movingS);
      p95s.push(quantile(frames, 0.95));
      say(
        `run ${run} of ${runs}: largest paint ${(paints.at(-1) ?? NaN).toFixed(0)} ms; ${frames.length} frames, median ${quantile(frames, 0.5).toFixed(1)} ms, p95 ${quantile(frames, 0.95).toFixed(1)} ms`,
      );
    }
  } catch (error) {
    failed = errorMessage(error);
  } finally {
    await board.close();
  }
  const row = (subject: string, measure: string, values: readonly number[]): Row =>
    rowOf(
      { subject, measure, library: 'peerloom', unit: 'ms' },
      values,
      values.length < runs ? failed : undefined,
    );
  const paint = row('first visit', 'largest contentful paint', paints);
  const frames = row(`board of ${cards} cards`, 'frame p95 while ten cards a second move', p95s);
  return {
    rows: [paint, frames],
    targets: [...targetFor(paint, paintMsMax), ...targetFor(frames, frameMsMax)],
  };
}

async function main(): Promise<void> {
  const options = readOptions();
  warnWhenBusy();
  await prepare();
  const wanted = options.only.split(',');
  const parts = [
    ...(wanted.includes('page') ? [await measurePage(options)] : []),
    ...(wanted.includes('board') ? [await measureBoard(options)] : []),
  ];
  const rows = parts.flatMap(part => part.rows);
  conclude({ suite: 'app', rows, targets: parts.flatMap(part => part.targets) }, options.json);
}

async function measurePage(options: Options): Promise<{ rows: Row[]; targets: Target[] }> {
  const { trace: file, runs, peers } = options;
  const trace = readTrace(file);
  if (trace.concurrent) throw new Error('A page is typed by one person here: a sequential trace, please.');
  const figures = new Map<string, number[]>();
  let failed: string | undefined;
  const note = (subject: string, measure: string, value: number): void => {
    const row = `${subject}\n${measure}`;
    figures.set(row, [...(figures.get(row) ?? []), value]);
    say(`${subject}, ${measure}: ${value.toFixed(1)} ms`);
  };
  const measureKeys = async (
    subject: string,
    type: (keys: number) => Promise<readonly number[]>,
  ): Promise<void> => {
    for (let run = 1; run <= runs; run++) note(subject, keyMeasure, quantile(await type(options.keys), 0.95));
  };
  const together = `${trace.name}, ${peers} others type`;
  const space = await AppSpace.open();
  try {
    await measureKeys(bareField, keys => space.typeInBareField(keys, false));
    await measureKeys(drawnField, keys => space.typeInBareField(keys, true));
    await space.writeOne();
    for (let run = 1; run <= runs; run++) note('a short page', caretMeasure, await space.reopen());
    await space.invite(0);
    await measureKeys('a short page', keys => space.typeTogether(keys));
    const batches = await space.write(trace, options.perBatch);
    say(`${trace.name}: ${trace.patches} patches in ${batches} batches, kept`);
    for (let run = 1; run <= runs; run++) note(trace.name, caretMeasure, await space.reopen());
    await space.invite(peers);
    await measureKeys(together, keys => space.typeTogether(keys));
  } catch (error) {
    failed = errorMessage(error);
  } finally {
    await space.close();
  }
  const rowFor = (subject: string, measure: string): Row => {
    const values = figures.get(`${subject}\n${measure}`) ?? [];
    return rowOf(
      { subject, measure, library: 'peerloom', unit: 'ms' },
      values,
      values.length < runs ? failed : undefined,
    );
  };
  const caret = rowFor(trace.name, caretMeasure);
  const key = rowFor(together, keyMeasure);
  const rows = [
    rowFor('a short page', caretMeasure),
    caret,
    rowFor(bareField, keyMeasure),
    rowFor(drawnField, keyMeasure),
    rowFor('a short page', keyMeasure),
    key,
  ];
  return { rows, targets: [...targetFor(caret, caretMsMax), ...targetFor(key, keyMsMax)] };
}

try {
  await main();
} catch (error) {
  say(errorMessage(error));
  process.exitCode = 1;
}
