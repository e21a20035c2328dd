/**
 * `npm run bench -- newcomer`: somebody opens the link of a space that has a document as long as a
 * paper, with the history it was written in. How long until the text is there, beside y-webrtc with
 * Yjs. See bench/README.md.
 */
import { join, resolve } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import {
  conclude,
  targetOf,
  rowOf,
  wholeOption,
  ROOT,
  warnWhenBusy,
  type Target,
  type Row,
} from '../report.ts';
import { readTrace, type Trace } from '../text/traces.ts';
import type { Contestant } from '../typing/contestant.ts';
import { Peerloom } from '../typing/peerloom.ts';
import { YWebrtc } from '../typing/y-webrtc.ts';
import { Letter } from '../letter.ts';
import { Room, type Arrival } from './room.ts';
import { errorMessage } from '../../src/base/errors.ts';

const conformance = process.env.PEERLOOM_CONFORMANCE ?? join(ROOT, '..', 'shared', 'conformance');
const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    trace: { type: 'string', default: join(conformance, 'traces', 'automerge-paper.json.gz') },
    runs: { type: 'string', default: '5' },
    browsers: { type: 'string', default: '1' },
    'per-batch': { type: 'string', default: '1' },
    only: { type: 'string' },
    beside: { type: 'string' },
    throttle: { type: 'string', default: '1' },
  },
});
/** What is taken from an arrival, in ms; the first is what a person waits for. */
const measures: readonly (readonly [name: string, of: (arrival: Arrival) => number])[] = [
  ['from the navigation until the text is there', ({ shownMs }) => shownMs],
  ['from the first link until the text is there', ({ linkedMs, shownMs }) => shownMs - linkedMs],
  ['from the navigation until the editor holds it', ({ heldMs }) => heldMs],
  ['from the navigation until all is verified', ({ verifiedMs }) => verifiedMs],
  ['in the commit Worker until then', ({ workersMs }) => workersMs],
];

const say = (line: string): void => void process.stderr.write(`${line}\n`);

async function main(): Promise<void> {
  warnWhenBusy();
  const browsers = wholeOption('browsers', values.browsers);
  const trace = readTrace(values.trace);
  const contestants: Contestant[] = [new Peerloom(), new YWebrtc()].filter(
    ({ library }) => values.only === undefined || values.only === library,
  );
  if (contestants.length === 0) throw new Error('--only takes peerloom or y-webrtc.');
  if (values.beside !== undefined) contestants.push(new Peerloom([], resolve(values.beside)));
  const arrivals = new Map(contestants.map(({ library }) => [library, [] as Arrival[]]));
  let failed: string | undefined;
  const letter = await Letter.open();
  try {
    for (const contestant of contestants) await contestant.prepare();
    for (let browser = 1; browser <= browsers; browser++)
      await receive(contestants, letter, trace, ({ library }, arrival) => {
        arrivals.get(library)?.push(arrival);
      });
  } catch (error) {
    failed = errorMessage(error);
  } finally {
    for (const contestant of contestants) await contestant.close();
    await letter.close();
  }
  const rows: Row[] = [];
  const targets: Target[] = [];
  for (const [measure, of] of measures) {
    const [ours, theirs, beside] = ['peerloom', 'y-webrtc', 'beside'].map(library => {
      const values = arrivals.get(library)?.map(of);
      return values && rowOf({ subject: trace.name, measure, library, unit: 'ms' }, values, failed);
    });
    rows.push(...[ours, theirs, beside].filter(row => row !== undefined));
    const must = measure.endsWith('there') && targetOf(`${measure} ÷ y-webrtc`, ours, theirs, 1.0);
    if (must) targets.push(must);
  }
  conclude({ suite: 'newcomer', rows, targets }, values.json);
}

/** Newcomers to rooms that are opened for them, each with a browser of its own. */
async function receive(
  contestants: readonly Contestant[],
  letter: Letter,
  trace: Trace,
  arrived: (room: Room, arrival: Arrival) => void,
): Promise<void> {
  const runs = wholeOption('runs', values.runs);
  const rooms: Room[] = [];
  try {
    for (const contestant of contestants) {
      const room = await Room.open(contestant, letter);
      rooms.push(room);
      const perBatch = wholeOption('per-batch', values['per-batch']);
      // Yjs merges keys, so larger transactions leave the same document.
      await room.write(trace, room.library === 'y-webrtc' ? Math.max(100, perBatch) : perBatch);
      say(`${room.library}: ${trace.name} is written`);
    }
    // The first of each is a warm-up: the page that answers has never answered anybody. The page
    // that is second comes right after the other's has left.
    for (let run = 0; run <= runs; run++)
      for (const room of run % 2 === 0 ? rooms : rooms.toReversed()) {
        const arrival = await room.welcome(wholeOption('throttle', values.throttle));
        if (run > 0) arrived(room, arrival);
        const said = Object.entries(arrival).map(([name, ms]) => `${name} ${(ms as number).toFixed(0)}`);
        say(`${run > 0 ? `run ${run} of ${runs}` : 'warm-up'}, ${room.library}: ${said.join(', ')}`);
      }
  } finally {
    for (const room of rooms) await room.close();
  }
}

try {
  await main();
} catch (error) {
  say(errorMessage(error));
  process.exitCode = 1;
}
