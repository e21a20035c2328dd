/**
 * One side of the comparison: a page that has a long document and stays, and newcomers that come to
 * it one after the other, each in a profile of its own with nothing in it, so that nothing but
 * WebRTC brings them the text.
 */
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { Browser, BrowserContext, Page } from 'playwright';
import { editorFinder, launchBrowser, until } from '../browser.ts';
import { throttle, watchNewWorkers } from '../processor.ts';
import { patienceMs } from '../server.ts';
import type { Trace } from '../text/traces.ts';
import type { Contestant, Space } from '../typing/contestant.ts';
import type { Letter } from '../letter.ts';
import { fill } from '../age/fill.ts';

/**
 * What the newcomer's time is measured with, and what each library's page offers to be written in.
 */
interface InPage {
  readonly newcomerRecorder: {
    text(): string | undefined;
    times(): {
      readonly linkedMs: number | undefined;
      readonly heldMs: number | undefined;
      readonly shownMs: number | undefined;
      readonly verifiedMs: number | undefined;
    };
    awaitLength(length: number): void;
  };
  readonly yWebrtc?: { writeShort(): void; edit(changes: readonly Change[]): void };
  readonly peerloom?: {
    readonly session: {
      readonly page: { edit(changes: readonly Change[]): void };
      status(): { readonly keeping: { readonly type: string } };
    };
  };
}
interface Change {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/** Since the navigation. */
export interface Arrival {
  /** Until the first link was there. */
  readonly linkedMs: number;
  /** Until the editor held the text. */
  readonly heldMs: number;
  /** Until it was on the screen. */
  readonly shownMs: number;
  /** Until all that was signed was there and checked as well; the same if nothing is signed. */
  readonly verifiedMs: number;
  /** Processor time of the commit Worker by then. The verifier's has ended, and cannot be read. */
  readonly workersMs: number;
}

const recorder = fileURLToPath(new URL('pages/recorder.js', import.meta.url));
/** A newcomer has all by then, mostly. */
const arrivedMs = 2500;
/** The trace is typed in slices, so that the page may send and keep what it has. */
const sliceBatches = 20;

export class Room {
  readonly library: string;
  readonly #browser: Browser;
  readonly #space: Space;
  readonly #home: Page;
  readonly #letter: Letter;
  #text = '';
  #comers = 0;

  private constructor(library: string, browser: Browser, space: Space, home: Page, letter: Letter) {
    this.library = library;
    this.#browser = browser;
    this.#space = space;
    this.#home = home;
    this.#letter = letter;
  }

  static async open(contestant: Contestant, letter: Letter): Promise<Room> {
    const browser = await launchBrowser();
    const space = await contestant.open(2);
    const home = await (await contextOf(browser)).newPage();
    home.setDefaultTimeout(patienceMs);
    await home.goto(space.firstUrl);
    await home.locator('.cm-content').waitFor();
    return new Room(contestant.library, browser, space, home, letter);
  }

  /**
   * Types `trace`, `perBatch` patches at a time, each a batch or a transaction, until all is kept.
   */
  async write(trace: Trace, perBatch: number): Promise<void> {
    const changes = trace.transactions.flatMap(({ patches }) =>
      patches.map(([from, deleted, insert]) => ({ from, to: from + deleted, insert })),
    );
    await this.#home.evaluate(() => {
      (globalThis as unknown as InPage).yWebrtc?.writeShort();
    });
    this.#text = trace.end;
    if (perBatch === 1 && this.library !== 'y-webrtc') {
      await fill(this.#home, changes);
      return;
    }
    const size = perBatch * sliceBatches;
    for (let at = 0; at < changes.length; at += size)
      await this.#home.evaluate(
        async ({ slice, perBatch }) => {
          const { yWebrtc, peerloom } = globalThis as unknown as InPage;
          for (let from = 0; from < slice.length; from += perBatch) {
            const batch = slice.slice(from, from + perBatch);
            yWebrtc?.edit(batch);
            peerloom?.session.page.edit(batch);
            // What comes while a batch is under way would share the next.
            while (peerloom !== undefined && peerloom.session.status().keeping.type !== 'kept')
              await new Promise(resolve => setTimeout(resolve, 1));
          }
        },
        { slice: changes.slice(at, at + size), perBatch },
      );
  }

  /** A newcomer follows the link in a letter, reads, and goes. Its page's thread is `throttleRate` times slower. */
  async welcome(throttleRate = 1): Promise<Arrival> {
    const url = await this.#space.urlFor(++this.#comers, this.#home);
    const context = await contextOf(this.#browser);
    try {
      await context.addInitScript(length => {
        (globalThis as unknown as InPage).newcomerRecorder.awaitLength(length);
      }, this.#text.length);
      const page = await context.newPage();
      page.setDefaultTimeout(patienceMs);
      const endThrottling = await throttle(page, throttleRate);
      const workersMsNow = await watchNewWorkers(this.#browser);
      await this.#letter.follow(page, url);
      // Whatever is asked of a page takes its thread from what is measured.
      await wait(arrivedMs * throttleRate);
      let arrival: Arrival | undefined;
      await until('the newcomer has the text and all of its log', async () => {
        const { linkedMs, heldMs, shownMs, verifiedMs } = await page.evaluate(() =>
          (globalThis as unknown as InPage).newcomerRecorder.times(),
        );
        if (heldMs !== undefined && shownMs !== undefined && verifiedMs !== undefined)
          arrival = {
            linkedMs: linkedMs ?? heldMs,
            heldMs,
            shownMs,
            verifiedMs,
            workersMs: await workersMsNow(),
          };
        return arrival !== undefined;
      });
      await endThrottling();
      const text = await page.evaluate(() => (globalThis as unknown as InPage).newcomerRecorder.text());
      if (arrival === undefined || text !== this.#text) throw new Error('the newcomer reads another text');
      return arrival;
    } finally {
      await context.close();
    }
  }

  async close(): Promise<void> {
    await this.#browser.close();
    await this.#space.close();
  }
}

async function contextOf(browser: Browser): Promise<BrowserContext> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  await context.addInitScript({ path: editorFinder });
  await context.addInitScript({ path: recorder });
  return context;
}
