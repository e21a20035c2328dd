/**
 * `npm run bench -- files`: a file between two browsers, each with a profile on disk, beside a bare
 * data channel whose receiver hashes and stores. Then the same while somebody types, and a larger
 * file for the heap alone.
 */
import { randomFillSync } from 'node:crypto';
import { mkdtemp, open, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import type { BrowserContext, Page } from 'playwright';
import { launchProfile, until } from '../browser.ts';
import { conclude, median, quantile, rowOf, warnWhenBusy, wholeOption, type Target } from '../report.ts';
import { Peerloom } from '../typing/peerloom.ts';

/** pages/probe.js */
declare const probe: {
  addInput(): void;
  offer(): Promise<unknown>;
  answer(offer: unknown): Promise<unknown>;
  accept(answer: unknown): Promise<void>;
  sendBare(): Promise<void>;
  receiveBare(size: number): Promise<void>;
  readonly bare: Promise<number>;
  add(): Promise<string>;
  receive(name: string): Promise<{ beganMs: number; endedMs: number }>;
  sizeOf(id: string): Promise<number>;
  watchKeys(): void;
  readonly times: { pressed: number[]; seen: number[] };
};

const MB = 1e6;
const idleKeys = 60;
const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    runs: { type: 'string', default: '3' },
    mb: { type: 'string', default: '200' },
    'large-mb': { type: 'string', default: '2000' },
  },
});
const [runs, size] = [wholeOption('runs', values.runs), wholeOption('mb', values.mb) * MB];
const largeSize = wholeOption('large-mb', values['large-mb'], 0) * MB;
const note = (line: string): boolean => process.stderr.write(`${line}\n`);

const folder = await mkdtemp(join(tmpdir(), 'peerloom-files-'));
let made = 0;

/** Gives the sender a new file of random bytes, and returns its name. */
async function chooseFile(sender: Page, bytes: number): Promise<string> {
  await rm(join(folder, `${made}.bin`), { force: true });
  const name = `${++made}.bin`;
  const file = await open(join(folder, name), 'w');
  for (let at = 0; at < bytes; at += MB) await file.write(randomFillSync(new Uint8Array(MB)));
  await file.sync();
  await file.close();
  await sender.locator('#source').setInputFiles(join(folder, name));
  return name;
}

async function bare(sender: Page, receiver: Page): Promise<number> {
  const offer = await sender.evaluate(() => probe.offer());
  const answer = await receiver.evaluate(offer => probe.answer(offer), offer);
  await sender.evaluate(answer => probe.accept(answer), answer);
  await receiver.evaluate(size => probe.receiveBare(size), size);
  await sender.evaluate(() => probe.sendBare());
  return receiver.evaluate(() => probe.bare);
}

/** Adds the chosen file, and runs `meanwhile` again and again until the receiver has it. */
async function transfer(sender: Page, receiver: Page, name: string, meanwhile?: () => Promise<unknown>) {
  const received = receiver.evaluate(name => probe.receive(name), name);
  const added = sender.evaluate(() => probe.add());
  const state = { isOver: false };
  const both = Promise.all([added, received]).finally(() => (state.isOver = true));
  while (meanwhile !== undefined && !state.isOver) await meanwhile();
  const [id, span] = await both;
  return { id, ...span };
}

/** The JavaScript heap and the buffers that it holds, after a collection. */
async function heapOf(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize, backingStorageSize } = await session.send('Runtime.getHeapUsage');
  await session.detach();
  return usedSize + backingStorageSize;
}

/** The most that either page's heap grows by, while the file is added and while it is sent. */
async function heapGrowth(sender: Page, receiver: Page, bytes: number): Promise<number> {
  const name = await chooseFile(sender, bytes);
  const sample = (): Promise<number[]> => Promise.all([sender, receiver].map(heapOf));
  const before = await sample();
  let growth = 0;
  const { id } = await transfer(sender, receiver, name, async () => {
    await wait(2000);
    growth = Math.max(growth, ...(await sample()).map((heap, at) => heap - (before[at] ?? 0)));
  });
  if ((await receiver.evaluate(id => probe.sizeOf(id), id)) !== bytes)
    throw new Error('the copy is not the file');
  note(`${bytes / MB} MB: the heap grew by ${(growth / MB).toFixed(1)} MB`);
  return growth;
}

/** The sender types, so its keys share the link with the file. Only keys during the transfer count.
 * Without a file's name, there is no transfer. */
async function keystrokes(sender: Page, receiver: Page, name?: string): Promise<number[]> {
  await sender.getByRole('textbox', { name: 'Page' }).focus();
  for (const page of [sender, receiver]) await page.evaluate(() => probe.watchKeys());
  const press = () => Promise.all([sender.keyboard.press('a'), wait(120)]);
  for (let key = 0; name === undefined && key < idleKeys; key++) await press();
  const { beganMs, endedMs } =
    name === undefined ? { beganMs: 0, endedMs: Infinity } : await transfer(sender, receiver, name, press);
  const { pressed } = await sender.evaluate(() => probe.times);
  await until('every key has arrived', () =>
    receiver.evaluate(count => probe.times.seen.length >= count, pressed.length),
  );
  const { seen } = await receiver.evaluate(() => probe.times);
  return pressed.flatMap((ms, at) => (ms >= beganMs && ms <= endedMs ? [(seen[at] ?? Infinity) - ms] : []));
}

warnWhenBusy();
const app = new Peerloom();
await app.prepare();
const space = await app.open();
const contexts: BrowserContext[] = [];
async function openPage(url: string): Promise<Page> {
  const context = await launchProfile(join(folder, `profile ${contexts.length}`));
  contexts.push(context);
  await context.addInitScript({ path: fileURLToPath(new URL('pages/probe.js', import.meta.url)) });
  const page = await context.newPage();
  await page.goto(url);
  await page.getByRole('textbox', { name: 'Page' }).waitFor();
  return page;
}

try {
  const sender = await openPage(space.firstUrl);
  const receiver = await openPage(await space.urlFor(1, sender));
  await until('the two are connected', async () => (await space.connected(sender)) === 1);
  await sender.evaluate(() => probe.addInput());
  const times = { bare: [] as number[], peerloom: [] as number[] };
  for (let run = 1; run <= runs; run++) {
    const name = await chooseFile(sender, size);
    times.bare.push(await bare(sender, receiver));
    const { beganMs, endedMs } = await transfer(sender, receiver, name);
    times.peerloom.push(endedMs - beganMs);
    const rates = Object.entries(times).map(
      ([what, ms]) => `${what} ${(size / 1000 / (ms.at(-1) ?? NaN)).toFixed(1)} MB/s`,
    );
    note(`run ${run} of ${runs}: ${rates.join(', ')}`);
  }
  const idle = await keystrokes(sender, receiver);
  note(`without a transfer: median ${median(idle).toFixed(0)} ms, p95 ${quantile(idle, 0.95).toFixed(0)} ms`);
  const keys = await keystrokes(sender, receiver, await chooseFile(sender, size));
  note(
    `${keys.length} keys: median ${median(keys).toFixed(0)} ms, p95 ${quantile(keys, 0.95).toFixed(0)} ms`,
  );
  const heaps = new Map<number, number>();
  for (const bytes of new Set([size, largeSize]))
    if (bytes > 0) heaps.set(bytes, await heapGrowth(sender, receiver, bytes));

  const subject = `${size / MB} MB`;
  const library = 'peerloom';
  const target = (name: string, value: number, limit: number): Target => ({
    name,
    value,
    limit,
    holds: value <= limit,
  });
  const ratio = median(times.peerloom) / median(times.bare);
  conclude(
    {
      suite: 'files',
      rows: [
        ...Object.entries(times).map(([library, ms]) =>
          rowOf({ subject, measure: 'transfer', library, unit: 'ms' }, ms, undefined),
        ),
        ...Object.entries({ median: 0.5, p95: 0.95 }).map(([measure, share]) =>
          rowOf(
            { subject, measure: `keystroke ${measure}`, library, unit: 'ms' },
            [quantile(keys, share)],
            undefined,
          ),
        ),
        rowOf(
          { subject: 'no transfer', measure: 'keystroke p95', library, unit: 'ms' },
          [quantile(idle, 0.95)],
          undefined,
        ),
        ...[...heaps].map(([bytes, growth]) =>
          rowOf(
            { subject: `${bytes / MB} MB`, measure: 'heap growth', library, unit: 'bytes' },
            [growth],
            undefined,
          ),
        ),
      ],
      targets: [
        target('time, peerloom / bare channel', ratio, 1 / 0.7),
        target('keystroke p95 in ms', quantile(keys, 0.95), 100),
        ...[...heaps].map(([bytes, growth]) =>
          target(`heap growth in MB, ${bytes / MB} MB`, growth / MB, 50),
        ),
      ],
      ratios: [{ name: 'throughput, peerloom / bare channel', value: 1 / ratio }],
    },
    values.json,
  );
} finally {
  await Promise.all(contexts.map(context => context.close()));
  await space.close();
  await rm(folder, { recursive: true, force: true });
}
