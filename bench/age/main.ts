/** `npm run bench -- age`: what a space costs after much typing, one batch a key. See bench/README.md. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { conclude, median, ROOT, rowOf, warnWhenBusy, wholeOption, type Target } from '../report.ts';
import { readTrace } from '../text/traces.ts';
import { Peerloom } from '../typing/peerloom.ts';
import { YWebrtc } from '../typing/y-webrtc.ts';
import { allActions, everydayActions } from './actions.ts';
import { keysOf } from './history.ts';
import { measurePeerloom, measureYjs, type Note } from './measures.ts';

const conformance = process.env.PEERLOOM_CONFORMANCE ?? join(ROOT, '..', 'shared', 'conformance');
const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    trace: { type: 'string', default: join(conformance, 'traces', 'automerge-paper.json.gz') },
    keys: { type: 'string', default: '26000,259778,1040000,2597780' },
    writers: { type: 'string', default: '1,3' },
    runs: { type: 'string', default: '5' },
    parts: { type: 'string', default: 'mailbox,reopening,actions' },
    alone: { type: 'boolean', default: false },
  },
});
const listOf = (name: 'keys' | 'writers') => values[name].split(',').map(one => wholeOption(name, one));
const [sizes, teams, runs] = [listOf('keys'), listOf('writers'), wholeOption('runs', values.runs)];
const trace = readTrace(values.trace);
const firstEdit = 'a guest’s first edit';
const guest = 'a guest has verified all';
const reopened = 'reopened, until an edit reaches a peer';
const parts = values.parts.split(',').filter(Boolean);
for (const part of parts)
  if (!['mailbox', 'reopening', 'actions'].includes(part))
    throw new Error(`--parts takes mailbox, reopening and actions; got ${part}`);

/** By subject, library and measure, with tabs between them. */
const samples = new Map<string, number[]>();
const noteFor =
  (subject: string, library = 'peerloom'): Note =>
  (measure, value) => {
    const key = [subject, library, measure].join('\t');
    samples.set(key, [...(samples.get(key) ?? []), value]);
    process.stderr.write(`${key}\t${value.toFixed(0)}\n`);
  };
const medianOf = (subject: string, measure: string, library = 'peerloom'): number =>
  median(samples.get([subject, library, measure].join('\t')) ?? []);
const subjectOf = (keys: number, writers: number): string => `${keys} keys by ${writers}`;

/** For the whole trace, and for ten times that. Those whose parts were not measured are left out. */
function targetsOf(writers: number): Target[] {
  const keys = trace.patches;
  const [paper, tenfold] = [subjectOf(keys, writers), subjectOf(10 * keys, writers)];
  const of = (measure: string, library?: string): number => medianOf(paper, measure, library);
  const toPasted = (subject: string): number =>
    medianOf(subject, reopened) / medianOf(subject, reopened, 'pasted once');
  const ofYjs = medianOf(subjectOf(keys, 1), firstEdit, 'y-webrtc');
  const ofMillion = (measure: string): number => medianOf(subjectOf(1_040_000, writers), measure);
  type Ratio = [name: string, value: number, limit: number];
  const ratios: Ratio[] = [
    ...[firstEdit, `${firstEdit}, by mailbox`].flatMap((measure): Ratio[] => [
      [`${measure} ÷ y-webrtc`, of(measure) / ofYjs, 2],
      [`${measure}, ten times the history`, medianOf(tenfold, measure) / of(measure), 1.5],
    ]),
    ...everydayActions.map((name): Ratio => [
      `${name}, CPU at ten times the history`,
      medianOf(tenfold, `CPU: ${name}`) / of(`CPU: ${name}`),
      2,
    ]),
    ...allActions.flatMap((name): Ratio[] => [
      [`${name}, MB of heap at a million keys`, ofMillion(`bytes of peak heap: ${name}`) / 1e6, 150],
      [
        `${name}, longest task at a million keys ÷ reopening`,
        ofMillion(`longest task: ${name}`) / ofMillion('longest task: reopening'),
        2,
      ],
    ]),
    ['guest, seconds', of(guest) / 1000, 8],
    ['downloaded, bytes a key', of('bytes downloaded until then') / keys, 2],
    ['downloaded by mailbox, bytes a key', of('bytes downloaded, by mailbox') / keys, 2],
    ['reopened ÷ pasted once', toPasted(paper), 1.25],
    ['on disk, bytes a key', of('bytes on disk') / keys, 3.5],
    ['reopened, ten times the history', toPasted(tenfold) / toPasted(paper), 1.5],
    ['guest, ten times the history', medianOf(tenfold, guest) / of(guest), 11],
    [
      'heap, bytes a further key',
      (medianOf(tenfold, 'bytes of heap') - of('bytes of heap')) / (9 * keys),
      16,
    ],
  ];
  return ratios
    .filter(([, value]) => !Number.isNaN(value))
    .map(([name, value, limit]) => ({ name: `${name}, ${paper}`, value, limit, holds: value <= limit }));
}

warnWhenBusy();
const mailboxes = mkdtempSync(join(tmpdir(), 'peerloom-age-'));
const [peerloom, yWebrtc] = [new Peerloom(['--mailboxes', mailboxes]), new YWebrtc({ stores: true })];
try {
  await peerloom.prepare();
  if (!values.alone) await yWebrtc.prepare();
  for (const [keys, writers] of sizes.flatMap(size => teams.map(team => [size, team] as const))) {
    const [subject, isLong] = [subjectOf(keys, writers), keys > trace.patches];
    const changes = keysOf(trace, Math.ceil(keys / writers));
    // A guest of the longest history takes a minute, which varies little.
    const plan = {
      changes,
      writers,
      runs: isLong ? 1 : runs,
      parts,
    };
    const text = await measurePeerloom(peerloom, plan, noteFor(subject), noteFor(subject, 'pasted once'));
    // y-webrtc sends a document as one message, and Chromium's data channels limit its size.
    if (isLong || writers > 1 || values.alone) continue;
    await measureYjs(yWebrtc, plan, text, noteFor(subject, 'y-webrtc'));
  }
} finally {
  await yWebrtc.close();
  rmSync(mailboxes, { recursive: true, force: true });
}
const rows = [...samples].map(([key, all]) => {
  const [subject = '', library = '', measure = ''] = key.split('\t');
  return rowOf(
    { subject, library, measure, unit: measure.startsWith('bytes') ? 'bytes' : 'ms' },
    all,
    undefined,
  );
});
conclude({ suite: 'age', rows, targets: teams.flatMap(targetsOf) }, values.json);
