/** A table of ten fields on the real screen: opening it, sorting, filtering, and the processor's time for an edit. */
import { setTimeout as wait } from 'node:timers/promises';
import type { Browser, Page } from 'playwright';
import type { DocumentId } from '../../src/base/ids.ts';
import type { SpaceSession } from '../../src/app/session/space-session.ts';
import { throttle } from '../processor.ts';
import { patienceMs } from '../server.ts';

/** A space that nobody writes in has its checkpoint by then. */
const storedMs = 8000;
const edits = 20;
const editEveryMs = 150;

interface InPage {
  readonly peerloom: { readonly session: SpaceSession };
  /** When the frame after the next one with rows begins. */
  whenDrawn(): Promise<number>;
  opened: Promise<number>;
}

/** Text, since the compiler of the benches adds helpers to functions that no page has. */
const watcher = `
  const frame = () => new Promise(requestAnimationFrame);
  const inside = (root, name) => root?.querySelector(name)?.shadowRoot;
  const grid = () => ['ws-space', 'ws-board', 'ws-records', 'ws-grid'].reduce(inside, document);
  globalThis.whenDrawn = async () => {
    do await frame(); while (!grid()?.querySelector('[data-row]'));
    await frame();
    return performance.now();
  };
  if (sessionStorage.opensTable) globalThis.opened = whenDrawn();
`;

function fill(page: Page, rows: number): Promise<void> {
  return page.evaluate(async count => {
    const values = (globalThis as unknown as InPage).peerloom.session.valuesOf(
      location.hash.split('/')[2] as DocumentId,
    );
    const types = ['number', 'date', 'choice', 'person', 'checkbox', 'text', 'number', 'choice', 'text'];
    values.transact(document => {
      for (const [at, type] of types.entries())
        document
          .tree('fields')
          .create(
            { parent: 'root', index: at + 1 },
            { fieldId: String(at).repeat(12), title: `${type} ${String(at)}`, type },
          );
    });
    for (let from = 0; from < count; from += 50) {
      values.transact(document => {
        const tree = document.tree('board');
        const [parent = 'root'] = tree.children();
        for (let n = from; n < Math.min(count, from + 50); n++) {
          const mixed = (n * 7919) % 100_003;
          const date = new Date(1.8e12 + mixed * 6e5).toISOString().slice(0, 16).replace('T', ' ');
          const cells = [
            mixed % 1000,
            date,
            `Site ${String(mixed % 7)}`,
            [`Person ${String(n % 5)}`, 1],
            true,
            `ring ${String(mixed)}`,
            mixed / 100,
            `Tide ${String(n % 3)}`,
            `seen near the sluice, ${String(n)}`,
          ];
          const keyed = cells.map((value, at) => [`cell:${String(at).repeat(12)}`, value] as const);
          tree.create(
            { parent, index: n },
            { title: `Species ${String(mixed)}`, ...Object.fromEntries(keyed) },
          );
        }
      });
      await new Promise(resolve => setTimeout(resolve, 5));
    }
  }, rows);
}

export class Records {
  readonly #page: Page;
  readonly #addresses: Readonly<Record<'page' | 'table', string>>;
  readonly #throttleRate: number;
  /** In place of the time that passes, and without throttling. */
  measuresProcessor = false;
  #edited = 0;
  #sorts = 0;

  private constructor(page: Page, pageUrl: string, throttleRate: number) {
    this.#page = page;
    this.#addresses = { page: pageUrl, table: page.url() };
    this.#throttleRate = throttleRate;
  }

  static async fill(browser: Browser, url: string, rows: number, throttleRate: number): Promise<Records> {
    const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
    context.setDefaultTimeout(patienceMs);
    await context.addInitScript(watcher);
    const page = await context.newPage();
    await page.goto(url);
    await page.locator('.cm-content').fill('Handbook');
    await page.waitForURL(/#./);
    const pageUrl = page.url();
    await page.getByRole('button', { name: 'New document' }).click();
    await page.getByRole('menuitem', { name: 'Table' }).click();
    await page.getByRole('grid').waitFor();
    await fill(page, rows);
    await wait(storedMs);
    return new Records(page, pageUrl, throttleRate);
  }

  close(): Promise<void> {
    return this.#page.context().close();
  }

  /** The main thread's processor time during `act`, which other programs on the machine hardly change. */
  async #threadMs(act: () => Promise<unknown>): Promise<number> {
    const devTools = await this.#page.context().newCDPSession(this.#page);
    await devTools.send('Performance.enable');
    const now = async (): Promise<number> =>
      (await devTools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ThreadTime')
        ?.value ?? NaN;
    const began = await now();
    await act();
    const ms = 1000 * ((await now()) - began);
    await devTools.detach();
    return ms;
  }

  async #throttled(measure: () => Promise<number>): Promise<number> {
    if (this.measuresProcessor) return this.#threadMs(measure);
    const end = await throttle(this.#page, this.#throttleRate);
    const ms = await measure();
    await end();
    return ms;
  }

  /** From a click in the sidebar of a page that was just loaded, so the table is not yet decoded. */
  async open(): Promise<number> {
    await this.#page.goto(this.#addresses.page);
    await this.#page.reload();
    await this.#page.locator('.cm-content').waitFor();
    await wait(1500);
    return this.#throttled(() =>
      this.#page.evaluate(async href => {
        const beganMs = performance.now();
        location.href = href;
        return (await (globalThis as unknown as InPage).whenDrawn()) - beganMs;
      }, this.#addresses.table),
    );
  }

  /** From the navigation, with the start of the app. */
  reload(): Promise<number> {
    return this.#throttled(async () => {
      await this.#page.evaluate(() => sessionStorage.setItem('opensTable', 'yes'));
      await this.#page.reload({ waitUntil: 'commit' });
      await this.#page.waitForFunction('globalThis.opened !== undefined', undefined, { polling: 500 });
      return this.#page.evaluate(() => {
        sessionStorage.removeItem('opensTable');
        return (globalThis as unknown as InPage).opened;
      });
    });
  }

  /** From the click on a control until the new rows are drawn. */
  async #click(role: 'menuitem' | 'button', name: string): Promise<number> {
    const control = await this.#page.getByRole(role, { name, exact: true }).last().elementHandle();
    return this.#throttled(() =>
      control.evaluate(async (element: HTMLElement) => {
        const beganMs = performance.now();
        const dialog = element.closest('dialog');
        const closed = dialog && new Promise(resolve => dialog.addEventListener('close', resolve));
        element.click();
        await closed;
        return (await (globalThis as unknown as InPage).whenDrawn()) - beganMs;
      }),
    );
  }
  /** By default the other way round than last time, so that all rows change. */
  async sort(field: string, order = this.#sorts++ % 2 === 0 ? 'ascending' : 'descending'): Promise<number> {
    await this.#page.getByRole('button', { name: field, exact: true }).click();
    return this.#click('menuitem', `Sort ${order}`);
  }
  async filter(): Promise<number> {
    await this.#page.getByRole('button', { name: 'Filter', exact: true }).click();
    await this.#page.getByRole('menuitem', { name: 'text 5…' }).click();
    await this.#page.getByRole('textbox', { name: 'Contains' }).fill('ring 1');
    const ms = await this.#click('button', 'Filter');
    await this.#page.getByRole('button', { name: /^Remove filter/ }).click();
    return ms;
  }

  /** Another device, which shows the first page. */
  async join(): Promise<Page> {
    const link = await this.#page.evaluate(() =>
      (globalThis as unknown as InPage).peerloom.session.shareLink(),
    );
    const other = await (await this.#page.context().browser()?.newContext())?.newPage();
    if (other === undefined) throw new Error('the browser has closed');
    await other.goto(link);
    await other.getByText('Untitled board').first().waitFor({ timeout: patienceMs });
    await wait(storedMs);
    return other;
  }

  /** The main thread's processor time for one edit of a cell in `author`'s page, which is not throttled. */
  async edit(author = this.#page): Promise<number> {
    const documentId = this.#addresses.table.split('/').at(-1) as DocumentId;
    const write = () =>
      author.evaluate(
        async ({ id, first, count, everyMs }) => {
          const values = (globalThis as unknown as InPage).peerloom.session.valuesOf(id);
          const tree = values.document.tree('board');
          const cards = tree.children(tree.children()[0]).slice(0, count);
          for (const [at, card] of cards.entries()) {
            values.transact(() => void tree.set(card, 'cell:000000000000', first + at));
            await new Promise(resolve => setTimeout(resolve, everyMs));
          }
        },
        { id: documentId, first: 1000 + (this.#edited += edits), count: edits, everyMs: editEveryMs },
      );
    const ms = await this.#threadMs(() => write().then(() => wait(1000)));
    // The last value is the largest, and the table is sorted by it.
    await this.#page
      .getByText((999 + this.#edited + edits).toLocaleString('en'), { exact: true })
      .first()
      .waitFor();
    return ms / edits;
  }
}
