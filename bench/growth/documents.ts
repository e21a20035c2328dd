/**
 * A space of many documents, in the built app: how long a newcomer waits for the first page's
 * words, which are the same in each, and what a key costs the page's thread beside the list of all
 * documents. Who has the space is a member in this process, whose documents were made one after the
 * other, as people make them.
 */
import { join } from 'node:path';
import process from 'node:process';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { Browser, CDPSession, Page } from 'playwright';
import { openMember, type OpenMember } from '../../headless/open-member.ts';
import { addDocument } from '../../src/workspace/model/catalogue.ts';
import {
  catalogueIdOf,
  firstPageIdOf,
  newDocumentId,
  type DocumentId,
  type SpaceId,
} from '../../src/base/ids.ts';
import { encodeLinkFragment, secretBytes, spaceKeysOf } from '../../src/base/space-keys.ts';
import { MemoryStore } from '../../src/storage/memory-store.ts';
import { nobleCrypto } from '../../src/base/crypto.ts';
import { editorFinder, launchBrowser, until } from '../browser.ts';
import { rowOf, type Row } from '../report.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { patienceMs, startServer } from '../server.ts';
import { prose } from '../typing/prose.ts';
import { errorMessage } from '../../src/base/errors.ts';

const recorder = fileURLToPath(new URL('../newcomer/pages/recorder.js', import.meta.url));
/** To each space, after one that is not counted. */
const newcomers = 3;
const lines = 100;
/**
 * A newcomer has its first words by then; whatever is asked of its page takes the thread from them.
 */
const arrivingMs = 1500;
const settleMs = 1000;
const keys = 15;
const keyIntervalMs = 120;

/** What newcomer/pages/recorder.js puts on the page. */
interface InPage {
  readonly newcomerRecorder: {
    times(): { readonly shownMs: number | undefined; readonly verifiedMs: number | undefined };
    awaitLength(length: number): void;
  };
  findEditor(): { readonly cmTile: { readonly root: { readonly view: View } } };
}
interface View {
  focus(): void;
  dispatch(transaction: { readonly selection: { readonly anchor: number } }): void;
}

const measures = {
  words: 'first words on the screen',
  all: 'all here and verified',
  arrival: 'thread until then',
  key: 'thread of a key',
  titleKey: 'thread of a key in the title',
} as const;
type Figures = Record<keyof typeof measures, number[]>;

export async function documents(sizes: readonly number[]): Promise<Row[]> {
  const port = await freePort();
  const server = await startServer([join('signaling-server', 'main.ts')], port);
  const browser = await launchBrowser();
  try {
    const rows: Row[] = [];
    for (const size of sizes) {
      const figures: Figures = { words: [], all: [], arrival: [], key: [], titleKey: [] };
      let failed: string | undefined;
      try {
        await measure(browser, port, size, figures);
      } catch (error) {
        failed = errorMessage(error);
      }
      for (const [figure, measure] of Object.entries(measures)) {
        const subject = { subject: `${size} documents`, measure, library: 'peerloom', unit: 'ms' } as const;
        const row = rowOf(subject, figures[figure as keyof Figures], failed);
        rows.push(row);
        process.stderr.write(
          `${row.subject}, ${measure}: ${'failed' in row ? row.failed : `${row.median} ms`}\n`,
        );
      }
    }
    return rows;
  } finally {
    await browser.close();
    await server.close();
  }
}

async function measure(browser: Browser, port: number, size: number, figures: Figures): Promise<void> {
  const secret = crypto.getRandomValues(new Uint8Array(secretBytes));
  const home = await openMember({
    secret,
    signalingUrl: `ws://localhost:${port}/signal`,
    seed: size,
    store: new MemoryStore(),
    shown: () => undefined,
  });
  try {
    const text = prose(lines);
    await fill(home, spaceKeysOf(nobleCrypto, secret).spaceId, text, size);
    const url = `http://localhost:${port}/s#${encodeLinkFragment(secret)}`;
    for (let newcomer = 0; newcomer <= newcomers; newcomer++) {
      const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
      try {
        await context.addInitScript({ path: editorFinder });
        await context.addInitScript({ path: recorder });
        await context.addInitScript(length => {
          (globalThis as unknown as InPage).newcomerRecorder.awaitLength(length);
        }, text.length);
        const page = await context.newPage();
        page.setDefaultTimeout(patienceMs);
        const devtools = await context.newCDPSession(page);
        await devtools.send('Performance.enable');
        await page.goto(url, { waitUntil: 'commit' });
        await wait(arrivingMs);
        const { shownMs, verifiedMs } = await arrived(page);
        const arrivalMs = await threadMs(devtools);
        if (newcomer === 0) continue;
        figures.words.push(shownMs);
        figures.all.push(verifiedMs);
        figures.arrival.push(arrivalMs);
        if (newcomer < newcomers) continue;
        await wait(settleMs);
        await typeAt(page, devtools, text.length, figures.key);
        await typeAt(page, devtools, text.indexOf('\n'), figures.titleKey);
      } finally {
        await context.close();
      }
    }
  } finally {
    home.driver.leave();
    await home.runtime.stop();
  }
}

/**
 * A first page that says `text`, and as many others as make `size`, each with a name and a few
 * words.
 */
async function fill(
  { replica, driver }: OpenMember,
  spaceId: SpaceId,
  text: string,
  size: number,
): Promise<void> {
  // What comes while a batch is under way would share the next.
  const kept = async (): Promise<void> => {
    while (replica.status().keeping.type !== 'kept') await new Promise(resolve => setImmediate(resolve));
  };
  const write = async (documentId: DocumentId, insert: string): Promise<void> => {
    driver.edit(documentId, [{ from: 0, to: 0, insert }]);
    await kept();
  };
  await write(firstPageIdOf(nobleCrypto, spaceId), text);
  const catalogue = catalogueIdOf(nobleCrypto, spaceId);
  for (let number = 2; number <= size; number++) {
    const documentId = newDocumentId(crypto.getRandomValues(new Uint8Array(16)));
    driver.transact(catalogue, document =>
      addDocument(document, documentId, 'page', number % 2 === 0 ? `Document ${number}` : ''),
    );
    await write(documentId, `Minutes of meeting ${number}\nEverybody came.\n`);
  }
}

/** Since the navigation: when the words were on the screen, and when all was here and checked. */
async function arrived(page: Page): Promise<{ readonly shownMs: number; readonly verifiedMs: number }> {
  let arrival = { shownMs: Number.NaN, verifiedMs: Number.NaN };
  await until('the newcomer has the words and the whole log', async () => {
    const { shownMs, verifiedMs } = await page.evaluate(() =>
      (globalThis as unknown as InPage).newcomerRecorder.times(),
    );
    if (shownMs === undefined || verifiedMs === undefined) return false;
    arrival = { shownMs, verifiedMs };
    return true;
  });
  return arrival;
}

/**
 * Notes the mean of some keys: all that the page's thread does from the first to the last, drawing
 * and status included.
 */
async function typeAt(page: Page, devtools: CDPSession, at: number, noted: number[]): Promise<void> {
  await page.evaluate(anchor => {
    const { view } = (globalThis as unknown as InPage).findEditor().cmTile.root;
    view.focus();
    view.dispatch({ selection: { anchor } });
  }, at);
  await wait(settleMs);
  const before = await threadMs(devtools);
  for (let key = 0; key < keys; key++) {
    await page.keyboard.press('a');
    await wait(keyIntervalMs);
  }
  noted.push(((await threadMs(devtools)) - before) / keys);
}

/** Processor time, so that whatever else the machine does is not in it. */
async function threadMs(devtools: CDPSession): Promise<number> {
  const { metrics } = await devtools.send('Performance.getMetrics');
  const thread = metrics.find(({ name }) => name === 'ThreadTime');
  if (thread === undefined) throw new Error('the browser does not say what its thread has done');
  return thread.value * 1000;
}
