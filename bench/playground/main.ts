/**
 * `npm run bench -- playground`: the time until the playground's five devices are ready, and their memory and
 * idle processor time, beside five ordinary tabs of five profiles. Linux only. See bench/README.md.
 */
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Browser, Page } from 'playwright';
import { launchBrowser, until } from '../browser.ts';
import { memoryOf, processorTimeDuring } from '../processor.ts';
import { conclude, limitOf, Samples, warnWhenBusy, wholeOption } from '../report.ts';
import type { Space } from '../typing/contestant.ts';
import { Peerloom } from '../typing/peerloom.ts';

const { values } = parseArgs({
  options: { json: { type: 'boolean', default: false }, runs: { type: 'string', default: '5' } },
});
const subject = 'five devices';
const readyWithinMs = 5000;
const settleMs = 8000;
const idleMs = 5000;
const viewport = { width: 1440, height: 800 };
const samples = new Samples();

async function openPlayground(browser: Browser, space: Space): Promise<void> {
  const page = await browser.newPage({ viewport });
  await page.goto(`${space.firstUrl}playground`);
  // From the navigation, by the page's own clock.
  const readyMs = await page.evaluate<number>(`new Promise(resolve => setInterval(() => {
    const readyMs = document.querySelector('ws-playground')?.playground?.readyMs;
    if (readyMs !== undefined) resolve(readyMs - performance.timeOrigin);
  }, 200))`);
  samples.add({ subject, measure: 'until ready', library: 'playground', unit: 'ms' }, readyMs);
}

async function openTabs(browser: Browser, space: Space): Promise<void> {
  const pages: Page[] = [];
  while (pages.length < 5) {
    const page = await browser.newPage({ viewport, serviceWorkers: 'block' });
    await page.goto(pages[0] === undefined ? space.firstUrl : await space.urlFor(pages.length, pages[0]));
    await page.getByRole('textbox', { name: 'Page' }).waitFor();
    if (pages.length === 0) await page.keyboard.insertText('Boat trip');
    pages.push(page);
  }
  for (const page of pages) await until('all are linked', async () => (await space.connected(page)) === 4);
}

warnWhenBusy();
const peerloom = new Peerloom();
await peerloom.prepare();
for (let run = 0; run < wholeOption('runs', values.runs); run++)
  for (const [library, open] of Object.entries({ playground: openPlayground, tabs: openTabs })) {
    const space = await peerloom.open();
    const browser = await launchBrowser();
    try {
      const opening = await processorTimeDuring(browser, () => open(browser, space));
      samples.add(
        { subject, measure: 'CPU until ready', library, unit: 'ms' },
        Math.sumPrecise(opening.values()),
      );
      await wait(settleMs);
      const spentMs = [...(await processorTimeDuring(browser, () => wait(idleMs))).values()].reduce(
        (sum, ms) => sum + ms,
        0,
      );
      samples.add(
        { subject, measure: 'idle, of one core', library, unit: 'percent' },
        (100 * spentMs) / idleMs,
      );
      samples.add(
        { subject, measure: 'memory of the browser', library, unit: 'bytes' },
        await memoryOf(browser),
      );
    } finally {
      await browser.close();
      await space.close();
    }
  }
const target = limitOf(samples.row(subject, 'until ready', 'playground'), readyWithinMs);
conclude(
  { suite: 'playground', rows: samples.rows(), targets: target === undefined ? [] : [target] },
  values.json,
);
