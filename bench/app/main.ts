/**
 * `npm run bench -- app`: opening a page, a first visit, a key to the screen and a board's frames, each
 * beside a bare CodeMirror page with y-indexeddb. See bench/README.md.
 */
import { join, resolve } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { errorMessage } from '../../src/base/errors.ts';
import { launchBrowser } from '../browser.ts';
import { buildApp } from '../bundle.ts';
import { confineTo } from '../processor.ts';
import {
  conclude,
  limitOf,
  quantile,
  ROOT,
  rowOf,
  targetOf,
  warnWhenBusy,
  wholeOption,
  type Row,
  type Target,
} from '../report.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { startServer } from '../server.ts';
import { readTrace } from '../text/traces.ts';
import { Peerloom } from '../typing/peerloom.ts';
import { serveBare } from './bare.ts';
import { moveCards } from './board.ts';
import { Others } from './others.ts';
import { Records } from './records.ts';
import { firstVisit, Profile } from './profile.ts';

const conformance = process.env.PEERLOOM_CONFORMANCE ?? join(ROOT, '..', 'shared', 'conformance');
const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    trace: { type: 'string', default: join(conformance, 'traces', 'automerge-paper.json.gz') },
    runs: { type: 'string', default: '5' },
    keys: { type: 'string', default: '100' },
    peers: { type: 'string', default: '5' },
    'per-batch': { type: 'string', default: '1' },
    cards: { type: 'string', default: '1000' },
    processor: { type: 'boolean', default: false },
    rows: { type: 'string', default: '1000,10000' },
    cpus: { type: 'string' },
    throttle: { type: 'string', default: '1' },
    beside: { type: 'string' },
    only: { type: 'string', default: 'visit,key,page,table,lines,board,records' },
  },
});
const runs = wholeOption('runs', values.runs);
const keys = wholeOption('keys', values.keys);
const peers = wholeOption('peers', values.peers, 0);
const perBatch = wholeOption('per-batch', values['per-batch']);
const cards = wholeOption('cards', values.cards);
const throttleRate = wholeOption('throttle', values.throttle);
const wanted = values.only.split(',');
const movingSeconds = 4;

const say = (line: string): void => void process.stderr.write(`${line}\n`);
const p95 = async (times: Promise<readonly number[]>): Promise<number> => quantile(await times, 0.95);
const [rows, targets]: [Row[], Target[]] = [[], []];

/** Measures ours and the bare page in turns. `limit`: the most that their ratio may be. */
async function compare(
  subject: string,
  measure: string,
  limit: number,
  sides: readonly [ours: () => Promise<number>, bare: () => Promise<number>],
  other = 'bare page',
): Promise<void> {
  const figures: [number[], number[]] = [[], []];
  let failed: string | undefined;
  try {
    for (let run = 1; run <= runs; run++) {
      for (const side of [0, 1] as const) figures[side].push(await sides[side]());
      say(`${subject}, ${measure}: ${figures.map(all => all.at(-1)?.toFixed(1)).join(' and ')} ms`);
    }
  } catch (error) {
    failed = errorMessage(error);
  }
  const ours = rowOf({ subject, measure, library: 'peerloom', unit: 'ms' }, figures[0], failed);
  const bare = rowOf({ subject, measure, library: other, unit: 'ms' }, figures[1], failed);
  rows.push(ours, bare);
  const target = targetOf(`${subject}, ${measure} ÷ ${other}`, ours, bare, limit);
  if (target !== undefined) targets.push(target);
}

/** `earlier`: a profile of the version of `--beside`. */
async function comparePages(ours: Profile, bare: Profile, earlier: Profile | undefined): Promise<void> {
  const trace = readTrace(values.trace);
  if (trace.concurrent) throw new Error('--trace takes a sequential trace: one person types the page.');
  const history = trace.transactions.flatMap(({ patches }) =>
    patches.map(([from, deleted, insert]) => ({ from, to: from + deleted, insert })),
  );
  const caret = async (subject: string, text: string) => {
    const reopen = (side: Profile) => () => side.reopen(text, throttleRate);
    await compare(subject, 'caret', 1.3, [reopen(ours), reopen(bare)]);
    if (earlier !== undefined)
      await compare(subject, 'caret, beside', 1, [reopen(ours), reopen(earlier)], 'other version');
  };
  const apps = earlier === undefined ? [ours] : [ours, earlier];
  await Promise.all([...apps, bare].map(side => side.write([{ from: 0, to: 0, insert: 'a' }], perBatch)));
  await caret('a short page', 'a');
  // Yjs merges keys, so larger transactions leave the same document, many minutes sooner.
  await Promise.all([
    ...apps.map(side => side.write(history, perBatch)),
    bare.write(history, Math.max(100, perBatch)),
  ]);
  await caret(trace.name, trace.end);
  if (peers === 0) return;
  const others = new Others(ours);
  try {
    await others.join(peers);
    await compare(`${trace.name}, ${peers} others type`, 'key p95', 1.25, [
      () => others.typeDuring(() => p95(ours.type(keys))),
      () => p95(bare.type(keys, true)),
    ]);
  } finally {
    others.leave();
  }
}

/** Tables of each size of `--rows`. An edit in the largest is compared with one among 100 rows. */
async function measureRecords(fill: (rowCount: number) => Promise<Records>): Promise<void> {
  const sizes = values.rows.split(',').map(size => wholeOption('rows', size));
  for (const size of sizes) {
    const [records, subject] = [await fill(size), `table of ${size} rows`];
    records.measuresProcessor = values.processor;
    const openingMs = size <= 1000 ? 1000 : 3000;
    for (const [measure, limit, run] of [
      ['open', openingMs, () => records.open()],
      ['reload', undefined, () => records.reload()],
      ['sort by text', 200, () => records.sort('Title')],
      ['sort by date', 200, () => records.sort('date 1')],
      ['sort by number', 200, () => records.sort('number 0')],
      ['filter', 200, () => records.filter()],
    ] as const) {
      const figures: number[] = [];
      while (figures.length < runs) figures.push(await run());
      say(`${subject}, ${measure}: ${figures.map(ms => ms.toFixed()).join(', ')} ms`);
      const row = rowOf({ subject, measure, library: 'peerloom', unit: 'ms' }, figures, undefined);
      const target =
        limit === undefined ? undefined : limitOf(row, values.processor ? limit / throttleRate : limit);
      rows.push(row);
      if (target !== undefined) targets.push(target);
    }
    if (size === sizes.at(-1)) await compareEdits(subject, records, await fill(100));
    await records.close();
  }
}

async function compareEdits(subject: string, large: Records, small: Records): Promise<void> {
  for (const records of [large, small]) await records.sort('number 0', 'descending');
  await compare(subject, 'own edit', 1.25, [() => large.edit(), () => small.edit()], '100 rows');
  const [ofLarge, ofSmall] = await Promise.all([large.join(), small.join()]);
  await compare(
    subject,
    'another’s edit',
    1.25,
    [() => large.edit(ofLarge), () => small.edit(ofSmall)],
    '100 rows',
  );
  await Promise.all([small.close(), ofLarge.context().close(), ofSmall.context().close()]);
}

async function compareKeys(ours: Profile, bare: Profile): Promise<void> {
  for (const side of [ours, bare]) {
    await side.write([{ from: 0, to: 0, insert: 'a' }], perBatch);
    await side.reopen('a');
  }
  await compare('a short page', 'key p95', 1.25, [() => p95(ours.type(keys)), () => p95(bare.type(keys))]);
}

/** A key in the middle of a table beside a key in plain text, both in the app. */
async function compareTable(table: Profile, plain: Profile): Promise<void> {
  const lines = Array.from({ length: 200 }, (_, n) => `| Item ${n} | **${n}.50** | Ana | in May |`);
  const text = `# Costs\n\n| What | Cost | Who | When |\n| --- | --- | --- | --- |\n${lines.join('\n')}\n`;
  const side = (profile: Profile, insert: string, position: number) => async () => {
    await profile.write([{ from: 0, to: 0, insert }], perBatch);
    await profile.reopen(insert);
    if (profile === table) await profile.moveRow(position);
    const ms = await p95(profile.type(keys, false, position));
    if ((await profile.text())?.slice(position, position + keys) !== 'a'.repeat(keys))
      throw new Error('the keys went elsewhere');
    return ms;
  };
  await compare(
    'a table of 200 rows',
    'key p95',
    2,
    [side(table, text, text.indexOf('Item 100')), side(plain, 'a', 0)],
    'plain text',
  );
}

/** Keys at the end of 2,000 lines without a blank one, beside the same keys after 50 lines. */
async function compareLines(long: Profile, short: Profile): Promise<void> {
  const kinds = {
    'prose with bold': (n: number) =>
      `On day ${n} the committee **met again** and went through the accounts.`,
    'a checklist': (n: number) =>
      `- [${n % 3 === 0 ? 'x' : ' '}] Ask member ${n} about the **boat house** key`,
  };
  const typed =
    '\nWe agreed on this: fees stay as they are, for now.\nThe next meeting is in May (at the hall).';
  for (const [kind, lineOf] of Object.entries(kinds)) {
    const side = (profile: Profile, length: number) => async () => {
      const insert = `# Report\n\n${Array.from({ length }, (_, n) => lineOf(n)).join('\n')}`;
      await profile.write([{ from: 0, to: 0, insert }], perBatch);
      await profile.reopen(insert);
      const ms = await profile.scriptMsPerKey(typed, insert.length);
      const drawn = await profile.drawn();
      if (drawn.includes('**') || !drawn.includes('(at the hall).'))
        throw new Error('the page is drawn wrongly');
      return ms;
    };
    await compare(
      `2,000 lines of ${kind}`,
      'script a key',
      1.3,
      [side(long, 2000), side(short, 50)],
      '50 lines',
    );
  }
}

warnWhenBusy();
await buildApp();
const site = await serveBare();
confineTo(values.cpus);
const port = await freePort();
const url = `http://localhost:${port}/`;
const server = await startServer([join('signaling-server', 'main.ts')], port);
const beside =
  values.beside === undefined ? undefined : await new Peerloom([], resolve(values.beside)).open();
const browser = await launchBrowser();
try {
  if (wanted.includes('visit'))
    await compare('first visit', 'caret', 1.5, [
      () => firstVisit(browser, url),
      () => firstVisit(browser, site.url),
    ]);
  const bare = await Profile.open(browser, site.url);
  if (wanted.includes('board'))
    await compare(`board of ${cards} cards`, 'frame p95', 1.05, [
      () => p95(moveCards(browser, url, cards, movingSeconds)),
      () => p95(bare.frames(60 * movingSeconds)),
    ]);
  if (wanted.includes('records'))
    await measureRecords(size => Records.fill(browser, url, size, throttleRate));
  if (wanted.includes('key')) await compareKeys(await Profile.open(browser, url), bare);
  if (wanted.includes('table'))
    await compareTable(await Profile.open(browser, url), await Profile.open(browser, url));
  if (wanted.includes('lines'))
    await compareLines(await Profile.open(browser, url), await Profile.open(browser, url));
  if (wanted.includes('page'))
    await comparePages(
      await Profile.open(browser, url),
      bare,
      beside && (await Profile.open(browser, beside.firstUrl)),
    );
} finally {
  await browser.close();
  await Promise.all([server.close(), site.close(), beside?.close()]);
}
conclude({ suite: 'app', rows, targets }, values.json);
