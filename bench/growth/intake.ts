/**
 * A folder of notes and photographs comes into the built app while two people type: the one who
 * brings it, and one in another browser profile, who receives it all.
 *
 * A mean would hide the one key that waits, so the browser's trace tells each task of the page's
 * thread, in processor time. A key counts every task between its press and the frame that shows it,
 * each one whole. The longest task is what a key would have waited for at the worst moment.
 */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { Browser, Page } from 'playwright';
import sharp from 'sharp';
import type { SpaceSession } from '../../src/app/session/space-session.ts';
import { SeededRandom } from '../../src/base/random.ts';
import { launchBrowser, until } from '../browser.ts';
import { rowOf, type Row } from '../report.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { patienceMs, startServer } from '../server.ts';
import { keystrokes, prose } from '../typing/prose.ts';
import { errorMessage } from '../../src/base/errors.ts';

const keyIntervalMs = 120;
/** Compiling, first layouts and the service worker's installation are over by then. */
const settleMs = 4000;
/** People type on for this long when all has come: snapshots are made then. */
const afterMs = 4000;
const arrivalMsMax = 600_000;
/** A larger one would only keep the Worker longer: a page holds 256 KiB of each at most. */
const photo = { width: 800, height: 600 };

const typists = ['who brings them', 'who receives them'] as const;
export const intakeMeasures = {
  key: 'slowest key, thread',
  task: 'longest task, thread',
  clock: 'slowest key, clock',
} as const;
type Pauses = Record<keyof typeof intakeMeasures, number>;

interface InPage {
  readonly peerloom?: { readonly session: SpaceSession };
  readonly performance: { mark(name: string, options?: { readonly startTime: number }): void };
  addEventListener(type: 'keydown', listener: (event: { readonly timeStamp: number }) => void): void;
  requestAnimationFrame(run: () => void): void;
}

/** Times are in microseconds; `tdur` is the thread's own. */
interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur?: number;
  readonly tdur?: number;
}

/** Every other note has a photograph. */
export async function intake(notes: number, runs: number): Promise<Row[]> {
  const folder = await mkdtemp(join(tmpdir(), 'peerloom-bench-'));
  const port = await freePort();
  const server = await startServer([join('signaling-server', 'main.ts')], port);
  const browser = await launchBrowser();
  const measured: (readonly Pauses[])[] = [];
  let failed: string | undefined;
  try {
    await writeNotes(folder, notes);
    for (let run = 0; run < runs; run++)
      measured.push(await measure(browser, `http://localhost:${port}`, folder, notes));
  } catch (error) {
    failed = errorMessage(error);
  } finally {
    await browser.close();
    await server.close();
    await rm(folder, { recursive: true });
  }
  return typists.flatMap((typist, n) =>
    Object.entries(intakeMeasures).map(([figure, measure]) =>
      rowOf(
        { subject: `${notes} notes, ${typist}`, measure, library: 'peerloom', unit: 'ms' },
        measured.map(pauses => pauses[n]?.[figure as keyof Pauses] ?? Number.NaN),
        failed,
      ),
    ),
  );
}

/** As Obsidian keeps them: front matter, names as links, and pictures in a folder of their own. */
async function writeNotes(folder: string, notes: number): Promise<void> {
  const random = new SeededRandom('photographs');
  await mkdir(join(folder, 'files'));
  for (let n = 0; n < notes; n++) {
    const picture = n % 2 === 0 ? `![[Photo ${n}.jpg]]\n\n` : '';
    const text = `---\ntags: [trip]\n---\nAfter [[Note ${(n + 1) % notes}]].\n\n${picture}${prose(10 + (n % 90))}`;
    await writeFile(join(folder, `Note ${n}.md`), text);
    if (picture === '') continue;
    // Blurred noise is as hard to compress as a photograph.
    const raw = { width: photo.width / 4, height: photo.height / 4, channels: 3 } as const;
    const dots = Uint8Array.from({ length: raw.width * raw.height * 3 }, () => random.below(256));
    await sharp(dots, { raw })
      .resize(photo)
      .toFile(join(folder, 'files', `Photo ${n}.jpg`));
  }
}

async function open(browser: Browser, url: string, typist: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  page.setDefaultTimeout(patienceMs);
  await page.goto(url);
  await page.locator('.cm-content').click();
  await page.evaluate(typist => {
    const inPage = globalThis as unknown as InPage;
    inPage.addEventListener('keydown', ({ timeStamp }) => {
      inPage.performance.mark(`key ${typist}`, { startTime: timeStamp });
      inPage.requestAnimationFrame(() => inPage.performance.mark(`drawn ${typist}`));
    });
  }, typist);
  return page;
}

async function measure(browser: Browser, url: string, folder: string, notes: number): Promise<Pauses[]> {
  const bringer = await open(browser, url, typists[0]);
  await bringer.keyboard.insertText(`# Plan\n\n${prose(10)}`);
  const link = await bringer.evaluate(() => (globalThis as unknown as InPage).peerloom?.session.shareLink());
  const receiver = await open(browser, link ?? '', typists[1]);
  const pages = [bringer, receiver];
  try {
    await until('the guest has the page', async () => (await receiver.getByText('Part 1').count()) > 0);
    await receiver.getByText('Part 1').click();
    for (const page of pages) await page.keyboard.type(' Before it all. ', { delay: keyIntervalMs });
    await wait(settleMs);

    await browser.startTracing(undefined, { categories: ['toplevel', 'blink.user_timing'] });
    const ended = new AbortController();
    const typing = Promise.all(pages.map(page => typeUntil(page, ended.signal)));
    // It is awaited below.
    typing.catch(() => undefined);
    try {
      await bringer.getByLabel('Folder to add').setInputFiles(folder);
      await arrival(bringer, notes);
      await wait(afterMs);
    } finally {
      ended.abort();
      await typing;
    }
    const { traceEvents } = JSON.parse((await browser.stopTracing()).toString()) as {
      traceEvents: readonly TraceEvent[];
    };
    return typists.map(typist => pausesOf(traceEvents, typist));
  } finally {
    for (const page of pages) await page.context().close();
  }
}

async function typeUntil(page: Page, signal: AbortSignal): Promise<void> {
  const keys = keystrokes(1000);
  for (let n = 0; !signal.aborted; n++) {
    await page.keyboard.press(keys.charAt(n % keys.length));
    await wait(keyIntervalMs);
  }
}

/** Asks little and seldom, since the answers are the thread's work too. */
async function arrival(page: Page, notes: number): Promise<void> {
  const giveUpAt = Date.now() + arrivalMsMax;
  const summary = page.locator('ws-intake .results');
  while ((await summary.count()) === 0) {
    if (Date.now() > giveUpAt) throw new Error('the notes do not come in');
    await wait(1000);
  }
  const said = await page.locator('ws-intake section').textContent();
  if (said?.includes(`${notes} documents added.`) !== true || /left out|can’t read|didn’t come/.test(said))
    throw new Error(`not all came in: ${said?.trim().slice(0, 200)}`);
}

function pausesOf(events: readonly TraceEvent[], typist: string): Pauses {
  const named = (name: string): TraceEvent[] =>
    events.filter(event => event.name === name).sort((a, b) => a.ts - b.ts);
  const [keys, frames] = [named(`key ${typist}`), named(`drawn ${typist}`)];
  const [first] = keys;
  const tasks = named('ThreadControllerImpl::RunTask').filter(
    ({ pid, tid }) => pid === first?.pid && tid === first.tid,
  );
  if (tasks.length === 0) throw new Error(`the trace has no keys or no tasks of ${typist}`);
  const endOf = ({ ts, dur = 0 }: TraceEvent): number => ts + dur;
  const pauses = { key: 0, task: tasks.reduce((most, { tdur = 0 }) => Math.max(most, tdur), 0), clock: 0 };
  frames.forEach((frame, n) => {
    const pressed = keys[n]?.ts ?? frame.ts;
    const between = tasks.filter(task => endOf(task) >= pressed && task.ts <= frame.ts);
    const worked = between.reduce((sum, { tdur = 0 }) => sum + tdur, 0);
    pauses.key = Math.max(pauses.key, worked);
    pauses.clock = Math.max(pauses.clock, endOf(between.at(-1) ?? frame) - pressed);
  });
  return { key: pauses.key / 1000, task: pauses.task / 1000, clock: pauses.clock / 1000 };
}
