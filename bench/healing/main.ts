/**
 * `npm run bench -- healing`: the time from switching a peer on until all have the same text, beside
 * y-webrtc's `disconnect()` and `connect()`. See bench/README.md.
 */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import process from 'node:process';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import type { Browser, Page } from 'playwright';
import { editorFinder, launchBrowser, until } from '../browser.ts';
import { Device } from '../lines/device.ts';
import { peerloomRoom, yWebrtcRoom, type Room } from '../lines/rooms.ts';
import { conclude, ROOT, Samples, targetOf, warnWhenBusy, wholeOption } from '../report.ts';
import type { Contestant } from '../typing/contestant.ts';
import { Peerloom } from '../typing/peerloom.ts';
import { YWebrtc } from '../typing/y-webrtc.ts';

declare const healing: {
  readonly shownMs: number | undefined;
  isReady(): boolean;
  type(word: string): void;
  has(word: string): boolean;
  switchTo(isOn: boolean): number;
  expect(word: string): void;
  trace(sinceMs: number): [atMs: number, what: string][];
};

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    runs: { type: 'string', default: '5' },
    only: { type: 'string', default: '2,6,line' },
    cuts: { type: 'string', default: '3,15' },
    mailbox: { type: 'boolean', default: false },
    trace: { type: 'boolean', default: false },
    beside: { type: 'string' },
  },
});
const probe = fileURLToPath(new URL('probe.js', import.meta.url));
/** Links outlast the first cut, and are given up during the second. */
const cuts = [
  { seconds: 3, target: 1, onLine: 1 },
  { seconds: 15, target: 1, onLine: 0.65 },
].filter(({ seconds }) => values.cuts.split(',').includes(String(seconds)));
const restMs = 2000;
const samples = new Samples();
const atEnd: (() => unknown)[] = [];
let heals = 0;

/** One library's pages. The last one is switched. */
interface Side {
  readonly library: string;
  readonly pages: readonly Page[];
}

/** Both sides write while apart. */
async function timeHeal(pages: readonly Page[], seconds: number): Promise<number> {
  const [first, switched] = [pages[0], pages.at(-1)];
  if (first === undefined || switched === undefined) throw new Error('A heal needs two pages.');
  heals += 1;
  const [ours, theirs] = [`cut${heals} `, `rest${heals} `];
  await switched.evaluate(() => healing.switchTo(false));
  await wait(500);
  await switched.evaluate(word => healing.type(word), ours);
  await first.evaluate(word => healing.type(word), theirs);
  await wait(seconds * 1000 - 500);
  for (const page of pages) {
    const missing = page === switched ? theirs : ours;
    if (await page.evaluate(word => healing.has(word), missing)) throw new Error('A word crossed the cut.');
    await page.evaluate(word => healing.expect(word), missing);
  }
  const onMs = await switched.evaluate(() => healing.switchTo(true));
  // Asking the pages would take the processor from them.
  await wait(restMs);
  const shown = () => Promise.all(pages.map(page => page.evaluate(() => healing.shownMs ?? Infinity)));
  await until('all have both words', async () => Math.max(...(await shown())) < Infinity);
  const healedMs = Math.max(...(await shown()));
  if (values.trace) await printTrace(pages, onMs, healedMs);
  return healedMs - onMs;
}

async function printTrace(pages: readonly Page[], fromMs: number, toMs: number): Promise<void> {
  const traces = await Promise.all(pages.map(page => page.evaluate(ms => healing.trace(ms), fromMs)));
  const steps = traces.flatMap((trace, page) => trace.map(([atMs, what]) => ({ atMs, page, what })));
  for (const { atMs, page, what } of steps.sort((a, b) => a.atMs - b.atMs))
    if (atMs <= toMs) process.stderr.write(`  ${(atMs - fromMs).toFixed(1)} ms, page ${page + 1}: ${what}\n`);
}

async function measure(subject: string, sides: readonly Side[]): Promise<void> {
  await wait(restMs);
  for (const { seconds } of cuts)
    for (let run = 0; run < wholeOption('runs', values.runs); run++)
      for (const { library, pages } of sides) {
        const tookMs = await timeHeal(pages, seconds);
        samples.add({ subject, measure: `after ${seconds} s`, library, unit: 'ms' }, tookMs);
        process.stderr.write(`${subject}, after ${seconds} s, ${library}: ${tookMs.toFixed(0)} ms\n`);
      }
  for (const page of sides.flatMap(({ pages }) => pages)) await page.context().close();
}

async function onLoopback(browser: Browser, contestant: Contestant, peers: number): Promise<Side> {
  const space = await contestant.open(peers);
  const pages: Page[] = [];
  atEnd.push(() => space.close());
  while (pages.length < peers) {
    const context = await browser.newContext({ serviceWorkers: 'block' });
    for (const path of [editorFinder, probe]) await context.addInitScript({ path });
    const page = await context.newPage();
    await page.goto(pages[0] === undefined ? space.firstUrl : await space.urlFor(pages.length, pages[0]));
    await until('the editor shows', () => page.evaluate(() => healing.isReady()));
    if (pages.length === 0) await page.evaluate(() => healing.type('Begun.'));
    pages.push(page);
  }
  for (const page of pages)
    await until('all are linked', async () => (await space.connected(page)) === peers - 1);
  return { library: contestant.library, pages };
}

async function onLine(browser: Browser, library: string, { line, member, invitation }: Room): Promise<Side> {
  const { page } = await Device.open(browser, line, 'near');
  await page.goto(invitation);
  for (const one of [member.page, page]) {
    await one.evaluate(readFileSync(probe, 'utf8'));
    await until('the text shows', () => one.evaluate(() => healing.isReady() && healing.has('Begun.')));
  }
  return { library, pages: [member.page, page] };
}

async function main(): Promise<void> {
  const beside = values.beside === undefined ? undefined : resolve(values.beside);
  const contestants = [
    new YWebrtc(),
    new Peerloom(),
    ...(beside === undefined ? [] : [new Peerloom([], beside)]),
  ];
  const browser = await launchBrowser();
  atEnd.push(() => browser.close(), ...contestants.map(one => () => one.close()));
  for (const contestant of contestants) await contestant.prepare();
  for (const part of values.only.split(',')) {
    const sides: Side[] = [];
    if (part === 'line') {
      const speed = { roundTripMs: 100, bitsPerSecond: 4_000_000 };
      const setting = {
        browser,
        speed,
        checkout: ROOT,
        atEnd: (close: () => unknown) => void atEnd.push(close),
      };
      const keys = [{ from: 0, to: 0, insert: 'Begun.' }];
      sides.push(await onLine(browser, 'y-webrtc', await yWebrtcRoom(setting, keys)));
      for (const [library, checkout] of Object.entries({ peerloom: ROOT, beside }))
        if (checkout !== undefined)
          sides.push(
            await onLine(
              browser,
              library,
              await peerloomRoom({ ...setting, checkout }, keys, { hasMailbox: values.mailbox }),
            ),
          );
    } else
      for (const contestant of contestants)
        sides.push(await onLoopback(browser, contestant, wholeOption('only', part, 2)));
    await measure(part === 'line' ? 'on the line' : `${part} peers`, sides);
  }
  const subjects = new Set(samples.rows().map(({ subject }) => subject));
  const targets = [...subjects].flatMap(subject =>
    cuts.flatMap(({ seconds, target, onLine }) => {
      const [ours, theirs] = ['peerloom', 'y-webrtc'].map(library =>
        samples.row(subject, `after ${seconds} s`, library),
      );
      return (
        targetOf(
          `${subject}, after ${seconds} s, ÷ y-webrtc`,
          ours,
          theirs,
          subject === 'on the line' ? onLine : target,
        ) ?? []
      );
    }),
  );
  conclude({ suite: 'healing', rows: samples.rows(), targets }, values.json);
}

warnWhenBusy();
try {
  await main();
} finally {
  for (const close of atEnd.reverse()) await close();
}
