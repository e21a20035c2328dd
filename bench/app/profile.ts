/** A browser profile with one page, the app's or the bare one, which is written, reopened and typed in. */
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { Browser, BrowserContext, Page } from 'playwright';
import type { SpaceSession } from '../../src/app/session/space-session.ts';
import type { TextChange } from '../../src/crdt/text/messages.ts';
import { editorFinder, until } from '../browser.ts';
import { throttle } from '../processor.ts';
import { patienceMs } from '../server.ts';
import { fill } from '../age/fill.ts';

const recorder = fileURLToPath(new URL('pages/recorder.js', import.meta.url));
/** A person's quick typing. */
const keyIntervalMs = 120;
/** Closing a page and opening a window are over by then. */
const settleMs = 1500;
/** A page has its caret by then. Playwright's first question runs 300 kB of script in it, so none is asked earlier. */
const openedMs = 2000;
/** A page that nobody writes in has its snapshot, and its service worker, by then. */
const snapshotMs = 7000;
/** A long history is typed in slices of this many batches. */
const sliceBatches = 20;
/** 4 Mbit/s with 100 ms of latency. */
const slowLine = { offline: false, latency: 100, downloadThroughput: 500_000, uploadThroughput: 500_000 };

/** What the app, the bare page and recorder.js put on the page. */
interface InPage {
  readonly peerloom?: { readonly session: SpaceSession };
  readonly bareEdit?: (changes: readonly TextChange[]) => void;
  readonly appRecorder: {
    /** When the first frame had a caret, and when the first had a text too, in ms since navigation. */
    caretMs(): { readonly any?: number; readonly inText?: number };
    text(): string | undefined;
    focusAt(position: number): void;
    start(): void;
    keepDrawing(isOn: boolean): void;
    take(): readonly number[];
  };
}

async function contextOf(browser: Browser): Promise<BrowserContext> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  context.setDefaultTimeout(patienceMs);
  await context.addInitScript({ path: editorFinder });
  await context.addInitScript({ path: recorder });
  return context;
}

async function caretMsOf(
  page: Page,
  url: string,
  which: 'any' | 'inText',
  throttleRate = 1,
): Promise<number> {
  const endThrottling = await throttle(page, throttleRate);
  await wait(settleMs);
  await page.goto(url, { waitUntil: 'commit' });
  await wait(openedMs);
  let caretMs: number | undefined;
  await until('the page has a caret', async () => {
    caretMs = (await page.evaluate(() => (globalThis as unknown as InPage).appRecorder.caretMs()))[which];
    return caretMs !== undefined;
  });
  await endThrottling();
  return caretMs ?? NaN;
}

/** With empty caches, over a slow line: the time until one can type, in ms. */
export async function firstVisit(browser: Browser, url: string): Promise<number> {
  const context = await contextOf(browser);
  try {
    const page = await context.newPage();
    const session = await context.newCDPSession(page);
    await session.send('Network.enable');
    await session.send('Network.emulateNetworkConditions', slowLine);
    const caretMs = await caretMsOf(page, url, 'any');
    await page.keyboard.type('Hello');
    await until('the page shows what was typed', async () => (await textOf(page)) === 'Hello');
    return caretMs;
  } finally {
    await context.close();
  }
}

const textOf = (page: Page): Promise<string | undefined> =>
  page.evaluate(() => (globalThis as unknown as InPage).appRecorder.text());

export class Profile {
  readonly url: string;
  #page: Page;

  private constructor(page: Page, url: string) {
    this.#page = page;
    this.url = url;
  }

  static async open(browser: Browser, url: string): Promise<Profile> {
    const page = await (await contextOf(browser)).newPage();
    await page.goto(url);
    await page.locator('.cm-content').waitFor();
    return new Profile(page, url);
  }

  text(): Promise<string | undefined> {
    return textOf(this.#page);
  }
  shareLink(): Promise<string | undefined> {
    return this.#page.evaluate(() => (globalThis as unknown as InPage).peerloom?.session.shareLink());
  }

  /** Replaces the text by `changes`, `perBatch` in a transaction, and waits until all is stored. */
  async write(changes: readonly TextChange[], perBatch: number): Promise<void> {
    const isGenerated = perBatch === 1 && changes.length > 1 && (await this.shareLink()) !== undefined;
    const all = [
      { from: 0, to: (await this.text())?.length ?? 0, insert: '' },
      ...(isGenerated ? [] : changes),
    ];
    const size = perBatch * sliceBatches;
    for (let at = 0; at < all.length; at += size)
      await this.#page.evaluate(
        async ({ slice, perBatch }) => {
          const { peerloom, bareEdit } = globalThis as unknown as InPage;
          for (let from = 0; from < slice.length; from += perBatch) {
            bareEdit?.(slice.slice(from, from + perBatch));
            peerloom?.session.page.edit(slice.slice(from, from + perBatch));
            // What comes while a batch is under way would share the next.
            while (peerloom !== undefined && peerloom.session.status().keeping.type !== 'kept')
              await new Promise(resolve => setTimeout(resolve, 1));
          }
        },
        { slice: all.slice(at, at + size), perBatch },
      );
    if (isGenerated) await fill(this.#page, changes);
    await wait(snapshotMs);
  }

  /** Closes the page and opens it in a new tab. Returns when its caret stood in `text`, in ms. */
  async reopen(text: string, throttleRate = 1): Promise<number> {
    await this.#page.close();
    this.#page = await this.#page.context().newPage();
    const caretMs = await caretMsOf(this.#page, this.url, 'inText', throttleRate);
    if ((await this.text()) !== text) throw new Error('the page opened with another text');
    return caretMs;
  }

  /**
   * From each of `keys` keydowns until it was drawn, in ms. `isAlwaysDrawn`: something is drawn in every
   * frame, as where others write, so that a key waits for the next one.
   */
  async type(keys: number, isAlwaysDrawn = false, position = 0): Promise<readonly number[]> {
    await this.#page.evaluate(
      ({ isOn, position }) => {
        const { appRecorder } = globalThis as unknown as InPage;
        appRecorder.focusAt(position);
        appRecorder.start();
        appRecorder.keepDrawing(isOn);
      },
      { isOn: isAlwaysDrawn, position },
    );
    for (let key = 0; key < keys; key++) {
      await this.#page.keyboard.press('a');
      await wait(keyIntervalMs);
    }
    const times = await this.#page.evaluate(() => {
      const { appRecorder } = globalThis as unknown as InPage;
      appRecorder.keepDrawing(false);
      return appRecorder.take();
    });
    if (times.length !== keys) throw new Error(`${keys} keys were pressed and ${times.length} drawn`);
    return times;
  }

  /** Types `text` at this position. Returns the page's script time for each key, in ms. */
  async scriptMsPerKey(text: string, position: number): Promise<number> {
    const session = await this.#page.context().newCDPSession(this.#page);
    await session.send('Performance.enable', { timeDomain: 'threadTicks' });
    const scriptMs = async (): Promise<number> => {
      const { metrics } = await session.send('Performance.getMetrics');
      return 1000 * (metrics.find(({ name }) => name === 'ScriptDuration')?.value ?? NaN);
    };
    await this.#page.evaluate(at => (globalThis as unknown as InPage).appRecorder.focusAt(at), position);
    await wait(settleMs);
    const before = await scriptMs();
    await this.#page.keyboard.type(text, { delay: keyIntervalMs });
    return ((await scriptMs()) - before) / text.length;
  }

  /** The text of the lines that the editor has drawn. */
  drawn(): Promise<string> {
    return this.#page.locator('.cm-content').innerText();
  }

  /** Moves the table's row at this position, which gives all its cells labels. */
  async moveRow(position: number): Promise<void> {
    await this.#page.evaluate(at => (globalThis as unknown as InPage).appRecorder.focusAt(at), position);
    await this.#page.locator('.cm-content textarea').press('Alt+ArrowDown');
    await wait(settleMs);
  }

  /** The lengths of `count` frames in which nothing happens, in ms. */
  async frames(count: number): Promise<readonly number[]> {
    return this.#page.evaluate(async count => {
      const times: number[] = [];
      while (times.length <= count) times.push(await new Promise(requestAnimationFrame));
      return times.slice(1).map((ms, at) => ms - (times[at] ?? NaN));
    }, count);
  }
}
