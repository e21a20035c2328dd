/**
 * Crash points in Chromium: the whole browser is killed with SIGKILL at a named moment of the way to
 * IndexedDB, and started again on the same profile. What the page had said is saved is there, whole, and the
 * page goes on. PEERLOOM_KILLS says how many kills at each point; docs/testing.md.
 *
 * The moments are in the commit Worker, which is served with a few lines before it: they announce one, and
 * stop the Worker there for good.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import puppeteer, { type Browser, type Page } from 'puppeteer-core';
import { findChromium, launchArgs } from '../../scripts/chromium.mjs';
import { chromium, newPuppetPage } from '../support/browsers.ts';
import { expect, test } from '../support/test.ts';
import '../support/writer.ts';

const points = [
  'idb.opening',
  'idb.opened',
  'sign.begun',
  'sign.done',
  'idb.transaction',
  'idb.put',
  'idb.put-done',
  'idb.commit',
  'idb.committing',
  'idb.complete',
  'answer',
] as const;
type Point = (typeof points)[number];
const kills = Number(process.env.PEERLOOM_KILLS ?? '1');
/** Runs in the Worker, before everything else. */
function standAt(point: string, times: number): void {
  const told = new BroadcastChannel('crash');
  let left = times;
  const reach = (at: string): void => {
    if (at !== point || --left > 0) return;
    told.postMessage(at);
    // Until the process is gone.
    for (;;);
  };
  const before = (object: object, name: string, at: string, after?: string): void => {
    const real = Reflect.get(object, name) as (...args: unknown[]) => unknown;
    Reflect.set(object, name, function (this: unknown, ...args: unknown[]) {
      reach(at);
      const result = Reflect.apply(real, this, args);
      if (after !== undefined) reach(after);
      return result;
    });
  };
  before(IDBFactory.prototype, 'open', 'idb.opening');
  const open = IDBFactory.prototype.open;
  IDBFactory.prototype.open = function (this: IDBFactory, ...args: Parameters<typeof open>) {
    const request = Reflect.apply(open, this, args);
    request.addEventListener('success', () => {
      reach('idb.opened');
    });
    return request;
  };
  before(IDBDatabase.prototype, 'transaction', 'idb.transaction');
  before(IDBObjectStore.prototype, 'put', 'idb.put', 'idb.put-done');
  before(IDBTransaction.prototype, 'commit', 'idb.commit', 'idb.committing');
  const sign = crypto.subtle.sign.bind(crypto.subtle);
  crypto.subtle.sign = async (...args: Parameters<typeof sign>) => {
    reach('sign.begun');
    const signature = await sign(...args);
    reach('sign.done');
    return signature;
  };
  const listen = IDBTransaction.prototype.addEventListener;
  IDBTransaction.prototype.addEventListener = function (
    this: IDBTransaction,
    ...args: Parameters<typeof listen>
  ) {
    if (args[0] === 'complete')
      Reflect.apply(listen, this, [
        'complete',
        () => {
          reach('idb.complete');
        },
      ]);
    Reflect.apply(listen, this, args);
  };
  const say = self.postMessage.bind(self) as (message: { type: string }) => void;
  self.postMessage = ((message: { type: string }) => {
    if (message.type === 'committed') reach('answer');
    say(message);
  }) as typeof self.postMessage;
}

function launch(profile: string): Promise<Browser> {
  return puppeteer.launch({
    executablePath: findChromium() ?? chromium.executablePath(),
    headless: true,
    args: launchArgs(),
    userDataDir: profile,
  });
}

async function open(browser: Browser, url: string, stand?: readonly [Point, number]): Promise<Page> {
  const page = await newPuppetPage(browser);
  if (stand !== undefined) {
    await page.setBypassServiceWorker(true);
    await page.setRequestInterception(true);
    page.on('request', request => {
      if (!request.url().includes('commit.worker')) {
        void request.continue();
        return;
      }
      void fetch(request.url()).then(async response =>
        request.respond({
          headers: Object.fromEntries(response.headers),
          body: `(${standAt.toString()})(${JSON.stringify(stand[0])}, ${stand[1]});\n${await response.text()}`,
        }),
      );
    });
    await page.evaluateOnNewDocument(() => {
      new BroadcastChannel('crash').onmessage = () => Object.assign(globalThis, { struck: true });
    });
  }
  await page.goto(url);
  await page.waitForSelector('>>> .cm-content');
  return page;
}

/** What the page says is kept, and whether the Worker stands where it should. */
const look = (page: Page) =>
  page.evaluate(() => {
    const session = globalThis.peerloom?.session;
    const kept = session?.status().keeping.type === 'kept' ? session.page.text() : undefined;
    return { kept, struck: 'struck' in globalThis };
  });

for (const point of points)
  test(
    `killed at ${point}: what was kept is there, and no half batch`,
    { tag: point === 'idb.committing' ? '@rest' : '@slow' },
    async ({ server }) => {
      test.setTimeout(60_000 + kills * 40_000);
      const profile = mkdtempSync(join(tmpdir(), 'peerloom-killed-'));
      let [struck, kept] = [0, ''];
      try {
        for (let run = 0; run < kills; run++) {
          const browser = await launch(profile);
          // At the opening the worker stands before anything is written; elsewhere after some of it.
          const times = point.startsWith('idb.open') ? 1 : 1 + ((run * 7 + 5) % 12);
          const page = await open(browser, server.url, [point, times]);
          const before = await page.evaluate(() => globalThis.peerloom?.session.page.text() ?? '');
          expect(before.startsWith(kept)).toBe(true);
          kept = before;
          for (let key = 0; key < 400; key++) {
            const seen = await look(page);
            if (seen.kept !== undefined) kept = seen.kept;
            if (seen.struck) break;
            await page.evaluate(
              (at, word) => globalThis.peerloom?.session.page.edit([{ from: at, to: at, insert: word }]),
              await page.evaluate(() => globalThis.peerloom?.session.page.text().length ?? 0),
              `${run}.${key} `,
            );
            await new Promise(resolve => setTimeout(resolve, 25));
          }
          if ((await look(page)).struck) struck++;
          const gone = new Promise(resolve => browser.process()?.once('exit', resolve));
          browser.process()?.kill('SIGKILL');
          await gone;
        }
        const browser = await launch(profile);
        const page = await open(browser, server.url);
        const after = await page.evaluate(() => {
          const session = globalThis.peerloom?.session;
          const refused = [...(session?.replica.refusals.entries() ?? [])];
          return { text: session?.page.text() ?? '', lost: session?.status().lost, refused };
        });
        expect(after.text.startsWith(kept)).toBe(true);
        expect([after.lost, after.refused]).toEqual([0, []]);
        await browser.close();
        const words = kept.split(' ').length - 1;
        process.stdout.write(`${point}: ${struck} of ${kills} struck, ${words} words kept\n`);
        expect(struck).toBeGreaterThan(kills / 2);
      } finally {
        rmSync(profile, { recursive: true, force: true });
      }
    },
  );
