/**
 * What grows within one document, in a real page: a booking sheet with its slots, a board with its
 * cards, a page with what is pasted into it. In processor time of the page's own thread
 * (`TaskDuration`), which another program beside it lengthens less than the clock's.
 */
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { Browser, CDPSession, Page } from 'playwright';
import type { SpaceSession } from '../../src/app/session/space-session.ts';
import type { ValuesSession } from '../../src/app/session/document-session.ts';
import { editorFinder, launchBrowser, until } from '../browser.ts';
import { rowOf, type Row } from '../report.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { patienceMs, startServer, type RunningServer } from '../server.ts';
import { errorMessage } from '../../src/base/errors.ts';

export interface SheetSizes {
  readonly slots: readonly number[];
  readonly cards: readonly number[];
  /** UTF-16 units. */
  readonly pastes: readonly number[];
}

interface InPage {
  readonly peerloom?: { readonly session: SpaceSession };
}

const columns = 5;
const runs = 5;
const keyRuns = 3;
const keys = 10;
const keyEveryMs = 100;
/** What an edit starts is over by then: its signature, the disk, the status. */
const restMs = 800;
/** Compiling, snapshots, and the group's first words. */
const settleMs = 3000;

/** The page's own thread: how long it was at work since it began. */
class Meter {
  readonly #cdp: CDPSession;
  private constructor(cdp: CDPSession) {
    this.#cdp = cdp;
  }
  static async of(page: Page): Promise<Meter> {
    const cdp = await page.context().newCDPSession(page);
    await cdp.send('Performance.enable', { timeDomain: 'threadTicks' });
    return new Meter(cdp);
  }
  async #workedMs(): Promise<number> {
    const { metrics } = await this.#cdp.send('Performance.getMetrics');
    return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN);
  }
  /** Of `work` and what follows of it. */
  async during(work: () => Promise<void>): Promise<number> {
    const before = await this.#workedMs();
    await work();
    await wait(restMs);
    return (await this.#workedMs()) - before;
  }
}

/** In the place of somebody who writes a long sheet: straight into the document. */
async function fill(page: Page, kind: 'slots' | 'cards', count: number): Promise<void> {
  await page.evaluate(
    ({ kind, count, columns }) => {
      const { session } = (globalThis as InPage).peerloom ?? {};
      const documentId = location.hash.split('/')[2] as Parameters<SpaceSession['valuesOf']>[0];
      const values: ValuesSession | undefined = session?.valuesOf(documentId);
      values?.transact(document => {
        const tree = document.tree(kind === 'slots' ? 'bookables' : 'board');
        if (kind === 'slots') {
          for (let slot = 0; slot < count; slot++)
            tree.create(
              { parent: 'root', index: slot },
              { title: `Slot ${slot + 1}`, kind: 'slot', places: 1 },
            );
          return;
        }
        while (tree.children().length < columns)
          tree.create({ parent: 'root', index: tree.children().length }, { title: 'More' });
        for (const [column, parent] of tree.children().entries())
          for (let card = 0; card < count / columns; card++)
            tree.create({ parent, index: card }, { title: `Card ${card + 1} of column ${column + 1}` });
      });
    },
    { kind, count, columns },
  );
}

class SheetsPage {
  readonly #server: RunningServer;
  readonly #browser: Browser;
  readonly #url: string;

  private constructor(server: RunningServer, browser: Browser, url: string) {
    this.#server = server;
    this.#browser = browser;
    this.#url = url;
  }
  static async open(): Promise<SheetsPage> {
    const port = await freePort();
    const server = await startServer([join('signaling-server', 'main.ts')], port);
    return new SheetsPage(server, await launchBrowser(), `http://localhost:${port}/`);
  }
  async close(): Promise<void> {
    await this.#browser.close();
    await this.#server.close();
  }

  /** A space of its own, whose first page is shown. */
  async space<T>(use: (page: Page, meter: Meter) => Promise<T>): Promise<T> {
    const context = await this.#browser.newContext({ viewport: { width: 1280, height: 800 } });
    try {
      await context.addInitScript({ path: editorFinder });
      const page = await context.newPage();
      page.setDefaultTimeout(patienceMs);
      await page.goto(this.#url);
      await page.locator('.cm-content').waitFor();
      return await use(page, await Meter.of(page));
    } finally {
      await context.close();
    }
  }
}

/** Processor time of a key, with all that ten of them start. */
async function typeKeys(page: Page, meter: Meter): Promise<readonly number[]> {
  const perKey: number[] = [];
  for (let run = 1; run <= keyRuns; run++) {
    const all = await meter.during(async () => {
      for (let key = 0; key < keys; key++) {
        await page.keyboard.press('a');
        await wait(keyEveryMs);
      }
    });
    perKey.push(all / keys);
  }
  return perKey;
}

async function create(page: Page, kind: string, name: string): Promise<void> {
  await page.getByRole('button', { name: 'New document' }).click();
  await page.getByRole('menuitem', { name: kind }).click();
  await page.getByRole('textbox', { name }).waitFor();
}

type Figures = Readonly<Record<string, readonly number[]>>;

/** `Book` of one slot after the other, and keys where one adds another. */
async function clickSlots(page: Page, meter: Meter, slots: number): Promise<Figures> {
  await create(page, 'Bookings', 'Name of the booking sheet');
  await fill(page, 'slots', slots);
  await until('the slots are there', async () => (await page.locator('.bookable').count()) === slots);
  await wait(settleMs);
  const clicks: number[] = [];
  for (let run = 1; run <= runs; run++) {
    const box = await page.getByRole('button', { name: `Book Slot ${run}`, exact: true }).boundingBox();
    if (box === null) throw new Error('a slot has no button');
    // By hand: to find it by its name, Playwright asks every element of the page.
    clicks.push(await meter.during(() => page.mouse.click(box.x + 5, box.y + 5)));
  }
  await page.getByRole('textbox', { name: 'Add what can be booked' }).focus();
  return { 'a click': clicks, 'a key': await typeKeys(page, meter) };
}

/** The first card of a column to the next, by hand, and keys where one adds another. */
async function dragCards(page: Page, meter: Meter, cards: number): Promise<Figures> {
  await create(page, 'Board', 'Name of the board');
  await fill(page, 'cards', cards);
  await until('the cards are there', async () => (await page.locator('ws-board .card').count()) === cards);
  await wait(settleMs);
  const drags: number[] = [];
  const first = (column: number) => page.locator('ws-board .column').nth(column).locator('.card').first();
  for (let run = 0; run < runs; run++) {
    const [from, to] = [await first(run % 2).boundingBox(), await first((run % 2) + 1).boundingBox()];
    if (from === null || to === null) throw new Error('a column has no card');
    drags.push(
      await meter.during(async () => {
        await page.mouse.move(from.x + 20, from.y + 20);
        await page.mouse.down();
        await page.mouse.move(to.x + 20, to.y + 60, { steps: 10 });
        await page.mouse.up();
      }),
    );
  }
  await page.getByRole('textbox', { name: 'Add a card to To do' }).focus();
  return { 'a drag': drags, 'a key': await typeKeys(page, meter) };
}

/** Prose with some Markdown, as one has it in a clipboard. */
function proseOf(units: number): string {
  const words = 'Some words of a long text that somebody has written elsewhere and brings along';
  const part = `## A part\n\n${`${words}, **with care**. `.repeat(4)}\n\n- ${words}\n- [ ] ${words}\n\n`;
  return part.repeat(Math.ceil(units / part.length)).slice(0, units);
}

const kept = (page: Page): Promise<void> =>
  until('all is kept', () =>
    page.evaluate(() => (globalThis as InPage).peerloom?.session.status().keeping.type === 'kept'),
  );

/**
 * A paste as the browser tells of one: a clipboard would need a permission. What the page does not
 * take comes as if another had written it.
 */
async function pasteText(page: Page, meter: Meter, units: number): Promise<Figures> {
  await page.locator('.cm-content').focus();
  await wait(settleMs);
  await page.evaluate(text => void Object.assign(globalThis, { text }), proseOf(units));
  const paste = await meter.during(async () => {
    await page.evaluate(() => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', (globalThis as unknown as { text: string }).text);
      const event = new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true });
      document.querySelector('.cm-content')?.dispatchEvent(event);
    });
    await kept(page);
  });
  const isTaken = await page.evaluate(() => (globalThis as InPage).peerloom?.session.page.text() !== '');
  if (isTaken) {
    await wait(settleMs);
    return { 'a paste': [paste], 'a key': await typeKeys(page, meter) };
  }
  const coming = await meter.during(async () => {
    await page.evaluate(() => {
      const { peerloom, text } = globalThis as InPage & { readonly text?: string };
      peerloom?.session.page.replace(0, 0, text ?? '');
    });
    await kept(page);
  });
  await wait(settleMs);
  return { 'a paste, not taken': [paste], 'it comes': [coming], 'a key': await typeKeys(page, meter) };
}

/** Installed and built before (`npm run bench`). Each size in a space of its own. */
export async function sheets({ slots, cards, pastes }: SheetSizes): Promise<Row[]> {
  const rows: Row[] = [];
  const browser = await SheetsPage.open();
  const measure = async (
    subject: string,
    use: (page: Page, meter: Meter) => Promise<Figures>,
  ): Promise<void> => {
    const row = (measure: string, values: readonly number[], failed?: string): void =>
      void rows.push(rowOf({ subject, measure, library: 'peerloom', unit: 'ms' }, values, failed));
    try {
      for (const [measure, values] of Object.entries(await browser.space(use))) row(measure, values);
    } catch (error) {
      row('all', [], errorMessage(error));
    }
  };
  try {
    for (const count of slots)
      await measure(`sheet of ${count} slots`, (page, meter) => clickSlots(page, meter, count));
    for (const count of cards)
      await measure(`board of ${count} cards`, (page, meter) => dragCards(page, meter, count));
    for (const units of pastes)
      await measure(`page of ${units / 1e6} MB`, (page, meter) => pasteText(page, meter, units));
  } finally {
    await browser.close();
  }
  return rows;
}
