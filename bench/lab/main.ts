/**
 * `npm run bench -- lab [--runs N] [--json]`: the Lab as a visitor has it, built and served. When
 * the first picture stands on a first visit, how even the frames are while eight devices talk, how
 * soon the picture follows who drags the moment, how soon another future is there, and how long
 * the machine hunts each planted bug.
 */
import { join } from 'node:path';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import type { Browser, Page } from 'playwright';
import type { Experiment } from '../../src/recording/experiment.ts';
import { story as tenOClock } from '../../src/lab/experiments/ten-o-clock.ts';
import { bugs } from '../../src/lab/hunt/bugs.ts';
import { linkTo } from '../../src/recording/link.ts';
import { buildApp } from '../bundle.ts';
import { launchBrowser, until } from '../browser.ts';
import { conclude, quantile, rowOf, warnWhenBusy, wholeOption, type Target, type Row } from '../report.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { startServer } from '../server.ts';
import { errorMessage } from '../../src/base/errors.ts';

const { values } = parseArgs({
  allowPositionals: true,
  options: { json: { type: 'boolean', default: false }, runs: { type: 'string', default: '5' } },
});

const recorder = fileURLToPath(new URL('pages/recorder.js', import.meta.url));
const frameMsMax = 33;
const huntMsMax = 60_000;
const watchedMs = 10_000;
const dragSteps = 60;
/** From the diagram to the button: who presses it has looked at what it will change. */
const readsMs = 1500;
/** Each writes a word every so often, so that there is something to draw. */
const writtenEveryMs = 500;

interface InPage {
  readonly labRecorder: {
    pictureMs(): number | undefined;
    frames(forMs: number): Promise<readonly number[]>;
    watchDrag(): { take(): readonly number[] };
    otherwise(): Promise<number>;
  };
  drag: { take(): readonly number[] };
}
declare const globalThis: InPage;

const names = ['Ana', 'Bo', 'Cleo', 'Dov', 'Eli', 'Fay', 'Gus', 'Hal'];
const eight: Experiment = {
  version: 1,
  seed: 'eight',
  devices: names,
  rules: { voters: [0, 1, 2] },
  text: '',
  places: [],
  forMs: 20_000,
  steps: Array.from({ length: 30 }, (_, n) => ({
    atMs: 4000 + n * writtenEveryMs,
    type: 'write',
    device: n % names.length,
    at: 0,
    remove: 0,
    insert: 'word ',
  })),
};

/** What is measured, in the order of a visit. */
const measures = {
  picture: { measure: 'first visit until the picture', targetMs: 1000 },
  frame: { measure: 'frame, p95, eight devices', targetMs: frameMsMax },
  drag: { measure: 'dragged moment, p95', targetMs: 50 },
  otherwise: { measure: 'branch from here, five devices', targetMs: 300 },
  atOnce: { measure: 'branch twice at once', targetMs: undefined },
} as const;
type Measure = keyof typeof measures;

async function open(browser: Browser, url: string): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  await context.addInitScript({ path: recorder });
  const page = await context.newPage();
  await page.goto(url);
  await until('the Lab shows its picture', () =>
    page.evaluate(() => globalThis.labRecorder.pictureMs() !== undefined),
  );
  return page;
}

async function drag(page: Page): Promise<readonly number[]> {
  const box = await page.locator('lab-loom').getByRole('slider').boundingBox();
  if (box === null) throw new Error('there is no Loom');
  const y = box.y + box.height / 2;
  await page.evaluate(() => {
    globalThis.drag = globalThis.labRecorder.watchDrag();
  });
  await page.mouse.move(box.x + 0.2 * box.width, y);
  await page.mouse.down();
  for (let step = 0; step < dragSteps; step++)
    await page.mouse.move(box.x + (0.2 + (0.6 * step) / dragSteps) * box.width, y);
  await page.mouse.up();
  return page.evaluate(() => globalThis.drag.take());
}

async function visit(browser: Browser, url: string): Promise<Readonly<Record<Measure, number>>> {
  const first = await open(browser, `${url}/lab#/${tenOClock.id}`);
  const picture = await first.evaluate(() => globalThis.labRecorder.pictureMs() ?? NaN);
  const dragged = await drag(first);
  await sleep(readsMs);
  const otherwise = await first.evaluate(() => globalThis.labRecorder.otherwise());
  const atOnce = await first.evaluate(() => globalThis.labRecorder.otherwise());
  await first.context().close();

  const page = await open(
    browser,
    `${url}/lab#${linkTo({ experiment: eight, atMs: 4000, hash: '0'.repeat(16) })}`,
  );
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  const frames = await page.evaluate(forMs => globalThis.labRecorder.frames(forMs), watchedMs);
  await page.context().close();
  return { picture, frame: quantile(frames, 0.95), drag: quantile(dragged, 0.95), otherwise, atOnce };
}

/** A first hunt always looks in the same places, so once is enough. */
async function hunt(browser: Browser, url: string, bug: string): Promise<number> {
  const page = await open(browser, `${url}/lab#/bugs/${bug}`);
  await page.getByRole('button', { name: 'Let the machine hunt' }).click();
  const began = performance.now();
  await page.getByRole('heading', { name: /Found after/ }).waitFor({ timeout: 10 * huntMsMax });
  const tookMs = performance.now() - began;
  await page.context().close();
  return tookMs;
}

async function main(): Promise<void> {
  warnWhenBusy();
  await buildApp();
  const port = await freePort();
  const server = await startServer([join('signaling-server', 'main.ts')], port);
  const browser = await launchBrowser();
  const figures: Record<Measure, number[]> = { picture: [], frame: [], drag: [], otherwise: [], atOnce: [] };
  const hunts = new Map<string, number>();
  try {
    for (let run = 1; run <= wholeOption('runs', values.runs); run++) {
      const taken = await visit(browser, `http://127.0.0.1:${port}`);
      for (const name of Object.keys(measures) as Measure[]) figures[name].push(taken[name]);
      process.stderr.write(`run ${run}: ${JSON.stringify(taken)}\n`);
    }
    for (const { name } of bugs) hunts.set(name, await hunt(browser, `http://127.0.0.1:${port}`, name));
  } finally {
    await browser.close();
    await server.close();
  }
  const rows: Row[] = [];
  const targets: Target[] = [];
  const all = [
    ...Object.entries(measures).map(([name, one]) => ({ ...one, taken: figures[name as Measure] })),
    ...[...hunts].map(([bug, ms]) => ({ measure: `hunt, ${bug}`, targetMs: huntMsMax, taken: [ms] })),
  ];
  for (const { measure, targetMs, taken } of all) {
    const row = rowOf({ subject: 'lab', measure, library: 'peerloom', unit: 'ms' }, taken, undefined);
    rows.push(row);
    if ('median' in row && targetMs !== undefined)
      targets.push({
        name: `${measure}, ms`,
        value: row.median,
        limit: targetMs,
        holds: row.median <= targetMs,
      });
  }
  conclude({ suite: 'lab', rows, targets }, values.json);
}

try {
  await main();
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n`);
  process.exitCode = 1;
}
