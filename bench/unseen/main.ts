/**
 * `npm run bench -- unseen`: a member returns to 1,000 pages of which 100 have changed, one of them by 10,000
 * keystrokes. See bench/README.md.
 */
import { parseArgs } from 'node:util';
import type { Page } from 'playwright';
import type { DocumentId } from '../../src/base/ids.ts';
import { launchBrowser, until } from '../browser.ts';
import { conclude, limitOf, Samples, warnWhenBusy, wholeOption } from '../report.ts';
import { Peerloom } from '../typing/peerloom.ts';

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    runs: { type: 'string', default: '5' },
    older: { type: 'string', default: '0' },
  },
});
const library = 'peerloom';
const subject = 'coming back';
const samples = new Samples();
const ids = Array.from(
  { length: 1000 },
  (_, at) => (at + 1).toString(16).padStart(16, 'a').padEnd(32, '0') as DocumentId,
);

/** Words of five keys each, at scattered places of the first page, in batches of a word. */
const type = (page: Page, keys: number): Promise<void> =>
  page.evaluate(async keys => {
    const text = globalThis.peerloom?.session.page;
    for (let word = 0; text !== undefined && word < keys / 5; word++) {
      const at = text.text().lastIndexOf(' ', (word * 7919) % text.text().length) + 1;
      for (const [offset, key] of ['w', 'o', 'r', 'd', ' '].entries())
        text.replace(at + offset, at + offset, key);
      await new Promise(resolve => setTimeout(resolve, 0));
    }
  }, keys);

const areEqual = async (pages: readonly Page[]): Promise<boolean> => {
  const read = (page: Page) =>
    page.evaluate(() => {
      const session = globalThis.peerloom?.session;
      return session?.status().keeping.type === 'kept' && String(session.network.read().fingerprint);
    });
  const [one, other] = await Promise.all(pages.map(read));
  return one !== false && one === other;
};

/** From a reload, by the page's clock. */
async function shownAfterMs(page: Page, selector: string): Promise<number> {
  await page.locator(selector).first().waitFor({ state: 'attached' });
  return page.evaluate(() => performance.now());
}

async function measure(): Promise<void> {
  const space = await contestant.open();
  const browser = await launchBrowser();
  try {
    const [ana, bo] = [await browser.newPage(), await browser.newPage()];
    const add = (measure: string, ms: number): void =>
      samples.add({ subject, library, measure, unit: 'ms' }, ms);
    const setOnline = (isOn: boolean) =>
      bo.evaluate(isOn => globalThis.peerloom?.session.setNetwork(isOn), isOn);
    await ana.goto(space.firstUrl);
    await shownAfterMs(ana, '.cm-content');
    await ana.evaluate(ids => {
      const session = globalThis.peerloom?.session;
      session?.page.replace(0, 0, 'The logger keeps thirty days of readings.\n\n'.repeat(500));
      session?.catalogue.transact(catalogue => {
        for (const id of ids) {
          catalogue.map('documents').map(id).set('kind', 'page');
          catalogue.list('order').push(id);
        }
      });
      for (const id of ids) session?.pageOf(id).replace(0, 0, `Page ${id.slice(12, 16)}\n\nKeep 30 days.`);
    }, ids);
    await type(ana, wholeOption('older', values.older, 0));
    await bo.goto(await space.urlFor(1, ana));
    await until('the first copy', () => areEqual([ana, bo]));
    await setOnline(false);
    await bo.reload();
    add('editable, nothing unseen', await shownAfterMs(bo, '.cm-content'));

    await ana.evaluate(
      ids => ids.forEach(id => globalThis.peerloom?.session.pageOf(id).replace(16, 17, '9')),
      ids.slice(0, 99),
    );
    await type(ana, 10_000);
    await setOnline(true);
    await until('the changes', () => areEqual([ana, bo]));
    await bo.getByRole('button', { name: 'What’s new 100' }).waitFor();
    await ana.close();
    await bo.reload();
    const editableMs = await shownAfterMs(bo, '.cm-content');
    add('editable', editableMs);
    add('marked, after that', (await shownAfterMs(bo, '.cm-added')) - editableMs);
    const opening = bo
      .getByRole('button', { name: 'What’s new 100' })
      .evaluate(async (button: HTMLElement) => {
        const startMs = performance.now();
        button.click();
        await new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)));
        return performance.now() - startMs;
      });
    add('What’s new opens', await opening);
  } finally {
    await browser.close();
    await space.close();
  }
}

warnWhenBusy();
const contestant = new Peerloom();
await contestant.prepare();
for (let run = 0; run < wholeOption('runs', values.runs); run++) await measure();
const limits = Object.entries({ 'marked, after that': 1000, 'What’s new opens': 200 });
const targets = limits.flatMap(([name, limit]) => limitOf(samples.row(subject, name, library), limit) ?? []);
conclude({ suite: 'unseen', rows: samples.rows(), targets }, values.json);
