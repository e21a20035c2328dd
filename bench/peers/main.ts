/**
 * `npm run bench -- peers`: what a peer of a light page costs in a mesh of twelve, beside y-webrtc with
 * y-indexeddb. Linux only. See bench/README.md.
 */
import { join } from 'node:path';
import process from 'node:process';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Browser, Page } from 'playwright';
import { freePort } from '../../scripts/test/free-port.ts';
import { launchBrowser, until } from '../browser.ts';
import { servePages } from '../bundle.ts';
import { memoryOf, processorTimeDuring } from '../processor.ts';
import { conclude, ROOT, Samples, targetOf, warnWhenBusy, wholeOption } from '../report.ts';
import { startServer } from '../server.ts';

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    runs: { type: 'string', default: '3' },
    peers: { type: 'string', default: '12' },
    threads: { type: 'boolean', default: false },
  },
});
const count = wholeOption('peers', values.peers, 2);
const subject = `each of ${count} peers`;
/** Direct links are made after the first sync. They count as joining. */
const settleMs = 5000;
const idleMs = 10_000;
const limits = { 'CPU to join': 1.3, 'idle CPU, of one core': 1, memory: 1.2 };
const samples = new Samples();

async function joinAll(browser: Browser, url: string): Promise<void> {
  const pages: Page[] = [];
  while (pages.length < count) {
    const page = await browser.newPage();
    await page.goto(`${url}&number=${pages.length}${new URL(pages[0]?.url() ?? url).hash}`);
    pages.push(page);
    for (const one of [page, ...(pages.length === count ? pages : [])])
      await until('a page has all entries', async () => {
        return (await one.evaluate('document.querySelector("output").value')) === String(pages.length);
      });
  }
  await wait(settleMs);
}

/** For each peer, in milliseconds. */
async function cpuDuring(browser: Browser, title: string, work: () => Promise<void>): Promise<number> {
  const threads = [...(await processorTimeDuring(browser, work))].sort(([, a], [, b]) => b - a);
  const lines = threads.slice(0, 12).map(([name, ms]) => `  ${(ms / count).toFixed(1)} ms  ${name}\n`);
  if (values.threads) process.stderr.write(`${title}\n${lines.join('')}`);
  return threads.reduce((sum, [, ms]) => sum + ms, 0) / count;
}

async function measure(library: 'peerloom' | 'y-webrtc', url: string): Promise<void> {
  const port = await freePort();
  const server = await startServer(
    library === 'peerloom'
      ? [join('signaling-server', 'main.ts'), '--no-mailboxes', '--origin', new URL(url).origin]
      : [join('bench', 'node_modules', 'y-webrtc', 'bin', 'server.js')],
    port,
  );
  const browser = await launchBrowser();
  const add = (name: keyof typeof limits, unit: 'ms' | 'percent' | 'bytes', value: number): void =>
    samples.add({ subject, measure: name, library, unit }, value);
  try {
    const emptyBytes = await memoryOf(browser);
    const address = `${url}?${library}&signaling=ws://127.0.0.1:${port}/signal`;
    add('CPU to join', 'ms', await cpuDuring(browser, `${library} joins`, () => joinAll(browser, address)));
    const spentMs = await cpuDuring(browser, `${library} idles`, () => wait(idleMs));
    add('idle CPU, of one core', 'percent', (100 * spentMs) / idleMs);
    add('memory', 'bytes', ((await memoryOf(browser)) - emptyBytes) / count);
  } finally {
    await browser.close();
    await server.close();
  }
}

warnWhenBusy();
const pages = await servePages(join(ROOT, 'bench', 'peers', 'pages'), 'peers');
try {
  for (let run = 0; run < wholeOption('runs', values.runs); run++)
    for (const library of ['peerloom', 'y-webrtc'] as const) await measure(library, pages.url);
} finally {
  await pages.close();
}
const targets = Object.entries(limits).flatMap(([name, limit]) => {
  const [ours, theirs] = ['peerloom', 'y-webrtc'].map(library => samples.row(subject, name, library));
  return targetOf(`${name} ÷ y-webrtc`, ours, theirs, limit) ?? [];
});
conclude({ suite: 'peers', rows: samples.rows(), targets }, values.json);
