/**
 * The built app from the real server: one page that is written from a trace, reopened, and written
 * by several at once.
 */
import { execFileSync } from 'node:child_process';
import process from 'node:process';
import { setTimeout as wait } from 'node:timers/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Browser, BrowserContext, Page } from 'playwright';
import { build } from 'vite';
import { Person } from '../../headless/person.testing.ts';
import type { SpaceSession } from '../../src/app/session/space-session.ts';
import { decodeLinkFragment } from '../../src/base/space-keys.ts';
import { editorFinder, launchBrowser, until } from '../browser.ts';
import { ROOT } from '../report.ts';
import { freePort, patienceMs, startServer, type RunningServer } from '../server.ts';
import type { Trace } from '../text/traces.ts';

const recorder = fileURLToPath(new URL('pages/recorder.js', import.meta.url));
/** A person's quick typing, and that of the others, who are not in step. */
const keyIntervalMs = 120;
const othersIntervalMs = 200;
/**
 * Of the letters that are due, how many the others have to type at least. A timer is always a
 * little late.
 */
const typedMin = 0.9;
/** Compiling, first layouts and the service worker's installation are over by then. */
const settleMs = 4000;
/** A page that is opened has its caret by then. */
const openedMs = 2000;
/**
 * A page that nobody writes in has a snapshot by then: two seconds after the last change, and some
 * to make and keep it.
 */
const snapshotMs = 5000;
/** The trace is typed in slices, so that the page may keep what it has. */
const sliceBatches = 20;

/** What main.ts puts on the page for tests, and recorder.js for this benchmark. */
interface InPage {
  readonly peerloom?: { readonly session: SpaceSession };
  readonly appRecorder: {
    /** When there was a caret in a page with a text, in ms since the page was asked for. */
    caretMs(): number | undefined;
    text(): string | undefined;
    focusAt(position: number): void;
    start(): void;
    keepDrawing(): void;
    take(): readonly number[];
  };
}

export async function prepare(): Promise<void> {
  await build({ root: ROOT, logLevel: 'error' });
}

export class AppSpace {
  readonly #server: RunningServer;
  readonly #browser: Browser;
  readonly #url: string;
  readonly #home: BrowserContext;
  #page: Page;
  readonly #others: Person[] = [];
  #text = '';

  private constructor(
    server: RunningServer,
    browser: Browser,
    url: string,
    home: BrowserContext,
    page: Page,
  ) {
    this.#server = server;
    this.#browser = browser;
    this.#url = url;
    this.#home = home;
    this.#page = page;
  }

  static async open(): Promise<AppSpace> {
    const port = await freePort();
    const server = await startServer(['--import', 'tsx', join('signaling-server', 'main.ts')], port);
    const browser = await launchBrowser();
    const url = `http://localhost:${port}/`;
    const home = await contextOf(browser);
    return new AppSpace(server, browser, url, home, await pageAt(home, url));
  }

  /** The shortest page that has something to show: what opening costs whatever is in it. */
  async writeOne(): Promise<void> {
    await this.#page.evaluate(() => {
      (globalThis as unknown as InPage).peerloom?.session.page.edit([{ from: 0, to: 0, insert: 'a' }]);
    });
    this.#text = 'a';
    await wait(snapshotMs);
  }

  /**
   * Types `trace` in place of what is there, `perBatch` patches at a time, and waits until all is
   * kept, in a snapshot, too. Returns how many batches that made.
   */
  async write(trace: Trace, perBatch: number): Promise<number> {
    const changes = trace.transactions.flatMap(({ patches }) =>
      patches.map(([from, deleted, insert]) => ({ from, to: from + deleted, insert })),
    );
    if (this.#text !== '') changes.unshift({ from: 0, to: this.#text.length, insert: '' });
    const size = perBatch * sliceBatches;
    for (let at = 0; at < changes.length; at += size)
      await this.#page.evaluate(
        async ({ slice, perBatch }) => {
          const session = (globalThis as unknown as InPage).peerloom?.session;
          for (let from = 0; from < slice.length; from += perBatch) {
            session?.page.edit(slice.slice(from, from + perBatch));
            // One batch is under way at a time: what comes meanwhile would share the next.
            while (session?.status().keeping.type !== 'kept')
              await new Promise(resolve => setTimeout(resolve, 1));
          }
        },
        { slice: changes.slice(at, at + size), perBatch },
      );
    this.#text = trace.end;
    await wait(snapshotMs);
    return Math.ceil(changes.length / perBatch);
  }

  /**
   * Closes the page and opens the space again, in the same profile. Returns when its caret was
   * there.
   */
  async reopen(): Promise<number> {
    await this.#page.close();
    this.#page = await this.#home.newPage();
    // A page that ends and a window that opens are at work for some time: not what a person waits
    // for.
    await wait(settleMs);
    // To ask a page for anything has a library of 300 kB run in it first, just while it opens: 25
    // ms of its thread.
    await this.#page.goto(this.#url, { waitUntil: 'commit' });
    await wait(openedMs);
    const page = this.#page;
    await until('the page has its text', async () => (await textOf(page)) === this.#text);
    const caretMs = await page.evaluate(() => (globalThis as unknown as InPage).appRecorder.caretMs());
    if (caretMs === undefined) throw new Error('the page never had a caret');
    return caretMs;
  }

  /**
   * `count` others, until all have the text. They are in this process and not pages: on one machine
   * so many browsers would take the processor from the one that is measured, which the others' own
   * machines do not. For the same reason this process gets what the browser leaves.
   */
  async invite(count: number): Promise<void> {
    schedule('--idle');
    const link = await this.#page.evaluate(() =>
      (globalThis as unknown as InPage).peerloom?.session.shareLink(),
    );
    const secret = link === undefined ? undefined : decodeLinkFragment(new URL(link).hash.slice(1));
    if (secret?.ok !== true) throw new Error('the page has no session');
    for (let number = 1; number <= count; number++)
      this.#others.push(await Person.open(secret.secret, `${this.#url.replace('http', 'ws')}signal`, number));
    await until('everybody has the text', () =>
      Promise.resolve(this.#others.every(({ text }) => text === this.#text)),
    );
    await wait(settleMs);
    await this.#page.evaluate(() => {
      const { appRecorder } = globalThis as unknown as InPage;
      appRecorder.focusAt(0);
      appRecorder.start();
    });
  }

  /**
   * Types `keys` into a text field and nothing else: what the browser, the screen and the machine
   * cost. `isAlwaysDrawn`: something else in the page is drawn in every frame, so that a key waits
   * for the next one. As `typeTogether`.
   */
  async typeInBareField(keys: number, isAlwaysDrawn: boolean): Promise<readonly number[]> {
    const page = await this.#home.newPage();
    await page.setContent('<textarea autofocus></textarea>');
    await page.locator('textarea').focus();
    await wait(settleMs);
    await page.evaluate(isAlwaysDrawn => {
      const { appRecorder } = globalThis as unknown as InPage;
      appRecorder.start();
      if (isAlwaysDrawn) appRecorder.keepDrawing();
    }, isAlwaysDrawn);
    await press(page, keys);
    const times = await drawn(page, keys);
    await page.close();
    return times;
  }

  /**
   * Types `keys` while the others type, each at a place of its own, so that nobody's line grows for
   * ever.
   */
  async typeTogether(keys: number): Promise<readonly number[]> {
    let done = false;
    let letters = 0;
    const began = performance.now();
    const others = this.#others.map(async (person, number) => {
      await wait((othersIntervalMs * number) / this.#others.length);
      while (!done) {
        person.insert(Math.floor((person.text.length * (number + 1)) / (this.#others.length + 1)), 'e');
        letters++;
        await wait(othersIntervalMs);
      }
    });
    await press(this.#page, keys);
    done = true;
    const due = ((performance.now() - began) / othersIntervalMs) * this.#others.length;
    // They run when nothing else wants to: a page that nobody writes in would be quick for nothing.
    if (letters < due * typedMin)
      throw new Error(`the others typed ${letters} letters of ${Math.floor(due)}`);
    await Promise.all(others);
    let text: string | undefined;
    await until('all are equal', async () => {
      text = await textOf(this.#page);
      return this.#others.every(person => person.text === text);
    });
    this.#text = text ?? '';
    return drawn(this.#page, keys);
  }

  async close(): Promise<void> {
    for (const person of this.#others) person.leave();
    schedule('--other');
    await this.#browser.close();
    await this.#server.close();
  }
}

/**
 * How Linux lets this process's threads run: `--other` as any, `--idle` when no other wants to.
 * Without `chrt`, the others' work is measured too.
 */
function schedule(policy: '--other' | '--idle'): void {
  if (process.platform !== 'linux') return;
  try {
    execFileSync('chrt', [policy, '--all-tasks', '--pid', '0', String(process.pid)]);
  } catch (error) {
    process.stderr.write(`The others take time from the page: ${String(error)}\n`);
  }
}

async function contextOf(browser: Browser): Promise<BrowserContext> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  await context.addInitScript({ path: editorFinder });
  await context.addInitScript({ path: recorder });
  return context;
}

async function pageAt(context: BrowserContext, url: string): Promise<Page> {
  const page = await context.newPage();
  await goto(page, url);
  return page;
}

async function goto(page: Page, url: string): Promise<void> {
  page.setDefaultTimeout(patienceMs);
  await page.goto(url);
  await page.locator('.cm-content').waitFor();
}

async function press(page: Page, keys: number): Promise<void> {
  for (let key = 0; key < keys; key++) {
    await page.keyboard.press('a');
    await wait(keyIntervalMs);
  }
}

/** From each keydown since the last call until it was drawn, in ms. */
async function drawn(page: Page, keys: number): Promise<readonly number[]> {
  const times = await page.evaluate(() => (globalThis as unknown as InPage).appRecorder.take());
  if (times.length !== keys) throw new Error(`${keys} keys were pressed and ${times.length} drawn`);
  return times;
}

const textOf = (page: Page): Promise<string | undefined> =>
  page.evaluate(() => (globalThis as unknown as InPage).appRecorder.text());
