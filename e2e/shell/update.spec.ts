/** A new version of the app, as it comes to somebody who is writing: it waits until they agree. */
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContext, Page } from '@playwright/test';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test.use({ serviceWorkers: 'allow' });

/**
 * What a build with another page would be: that page, and a service worker that names its new
 * content.
 */
async function publishAnother(distDir: string): Promise<void> {
  const [pageFile, workerFile] = [join(distDir, 'index.html'), join(distDir, 'sw.js')];
  const revision = '2'.repeat(16);
  const page = (await readFile(pageFile, 'utf8'))
    .replace(/(?<=data-revision=")\w+/, revision)
    .replace('<head>', '<head><meta name="build" content="second">');
  const worker = await readFile(workerFile, 'utf8');
  const revised = worker.replace(/(?<=url:"index\.html",revision:")\w+/, revision);
  expect(revised).not.toBe(worker);
  await writeFile(pageFile, page);
  await writeFile(workerFile, revised);
}

/** A server of its own whose app can be published anew. */
async function withApp(use: (url: string, publish: () => Promise<void>) => Promise<void>): Promise<void> {
  const distDir = await mkdtemp(join(tmpdir(), 'peerloom-update-'));
  await cp('dist', distDir, { recursive: true });
  const server = await createSignalingServer({ distDir, host: 'localhost', port: 0 });
  try {
    await use(`http://localhost:${String(server.port)}`, () => publishAnother(distDir));
  } finally {
    await server.close();
    await rm(distDir, { recursive: true, force: true });
  }
}

/**
 * The browser looks for a new version by itself when a page is opened; so does this one, while it
 * stays open.
 */
const look = (page: Page) =>
  page.evaluate(async () => {
    await (await navigator.serviceWorker.ready).update();
  });

/** Ana has typed “Kept.” in the installed app, and her browser has found a newer one. */
async function outdatedTab(
  context: BrowserContext,
  url: string,
  publish: () => Promise<void>,
): Promise<Writer> {
  const ana = await Writer.open(context, url, 'Ana');
  await ana.type('Kept.');
  await ana.installed();
  await ana.page.reload();
  await ana.ready();
  await publish();
  await look(ana.page);
  return ana;
}

const buildOf = (page: Page) => page.locator('meta[name="build"]').count();

test('a new version is offered, comes with consent alone, and leaves the text as it was @rest', async ({
  context,
}) => {
  await withApp(async (url, publish) => {
    const ana = await Writer.open(context, url, 'Ana');
    const offer = ana.page.getByText('A new version is ready.');
    await ana.type('Before the update.');
    await ana.installed();
    // From here on the page itself comes from the service worker.
    await ana.page.reload();
    await ana.ready();
    expect(await ana.page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
    await expect(offer).toHaveCount(0);

    await publish();
    await ana.page.evaluate(() => Object.assign(globalThis, { neverReloaded: true }));
    await look(ana.page);
    await expect(offer).toBeVisible();
    await ana.append(' While it waits.');
    await ana.kept();
    // Put off, it stays away from this page; the next one is the old version still, and offers it
    // again.
    await ana.page.getByRole('button', { name: 'Later' }).click();
    await expect(offer).toHaveCount(0);
    expect(await ana.page.evaluate(() => 'neverReloaded' in globalThis)).toBe(true);
    const again = await Writer.open(context, url);
    const offered = again.page.getByText('A new version is ready.');
    await expect(offered).toBeVisible();
    expect(await buildOf(again.page)).toBe(0);
    await again.append(' In another tab.');
    await again.kept();
    // A third tab is asked, too, and its person answers last.
    const late = await Writer.open(context, url);
    await expect(late.page.getByText('A new version is ready.')).toBeVisible();

    await again.page.getByRole('button', { name: 'Reload' }).click();
    await expect.poll(() => buildOf(again.page)).toBe(1);
    await again.ready();
    await expect(offered).toHaveCount(0);
    // If the new worker was slow to take over, the page reloads once more.
    await expect(() => again.shows('Before the update. While it waits. In another tab.')).toPass();
    // Consent was given for that tab: this one is not reloaded, and goes on. It is asked again,
    // since what it has not loaded yet is gone.
    await expect(offer).toBeVisible();
    expect(await ana.page.evaluate(() => 'neverReloaded' in globalThis)).toBe(true);
    await expect(ana.editor).toContainText('In another tab.');
    await ana.append(' And on.');
    await expect(again.editor).toContainText('And on.');
    await late.page.getByRole('button', { name: 'Reload' }).click();
    await expect.poll(() => buildOf(late.page)).toBe(1);
    await late.ready();
    await expect(late.editor).toContainText('And on.');
    expect([...ana.errors, ...again.errors, ...late.errors]).toEqual([]);
  });
});

test(
  'a tab that stays open for days is offered the new version, and so is its neighbour, each once',
  { tag: '@slow' },
  async ({ context }) => {
    await withApp(async (url, publish) => {
      const ana = await Writer.open(context, url, 'Ana');
      await ana.type('Open for days.');
      await ana.installed();
      const other = await Writer.open(context, url);
      await other.page.clock.install();
      await publish();
      const offered = ({ page }: Writer) => page.getByText('A new version is ready.');
      // Days later, in a tab that has slept: its timers come late, and somebody looks at it again.
      await other.page.clock.fastForward(3 * 24 * 3_600_000);
      await other.page.evaluate(() => dispatchEvent(new Event('focus')));
      for (const writer of [ana, other]) await expect(offered(writer)).toHaveCount(1);
      await other.page.getByRole('button', { name: 'Later' }).click();
      await other.page.clock.fastForward(24 * 3_600_000);
      await expect(offered(other)).toHaveCount(0);
      await ana.append(' And on.');
      await ana.kept();
      await ana.page.getByRole('button', { name: 'Reload' }).click();
      await expect.poll(() => buildOf(ana.page)).toBe(1);
      await ana.shows('Open for days. And on.');
      await expect(offered(other)).toHaveCount(1);
      expect([...ana.errors, ...other.errors]).toEqual([]);
    });
  },
);

test(
  'agreed to while another tab is still opening, the new version comes all the same',
  { tag: '@slow' },
  async ({ context }) => {
    await withApp(async (url, publish) => {
      const ana = await outdatedTab(context, url, publish);
      const offered = ana.page.getByText('A new version is ready.');
      await expect(offered).toBeVisible();
      // Chromium then leaves the new worker waiting; a click that waited for its button to be still
      // would come too late for it.
      const other = await Writer.open(context, url);
      await ana.page.getByRole('button', { name: 'Reload' }).dispatchEvent('click');
      await expect.poll(() => buildOf(ana.page)).toBe(1);
      await ana.ready();
      await ana.shows('Kept.');
      await expect(offered).toHaveCount(0);
      // No reload comes behind the one that was agreed to.
      await ana.page.evaluate(() => Object.assign(globalThis, { neverReloaded: true }));
      await ana.append(' And on.');
      await expect(other.editor).toContainText('And on.');
      expect(await ana.page.evaluate(() => 'neverReloaded' in globalThis)).toBe(true);
      expect([...ana.errors, ...other.errors]).toEqual([]);
    });
  },
);

test(
  'a new version that stays stuck is offered again after four reloads',
  { tag: '@slow' },
  async ({ context }) => {
    await context.addInitScript(() => {
      // A new page is about:blank at first, which lacks this API.
      if (!isSecureContext) return;
      const { prototype } = ServiceWorker;
      prototype.postMessage = new Proxy(Reflect.get(prototype, 'postMessage'), {
        apply(post, worker, args: [{ type: string }]) {
          if (args[0].type !== 'SKIP_WAITING') Reflect.apply(post, worker, args);
          else sessionStorage.setItem('ignored', String(Number(sessionStorage.getItem('ignored')) + 1));
        },
      });
    });
    await withApp(async (url, publish) => {
      const ana = await outdatedTab(context, url, publish);
      let reloads = 0;
      ana.page.on('domcontentloaded', () => (reloads += 1));
      await ana.page.getByRole('button', { name: 'Reload' }).click();
      await expect.poll(() => reloads).toBe(4);
      await expect(ana.page.getByText('A new version is ready.')).toBeVisible();
      await ana.shows('Kept.');
      expect(await ana.page.evaluate(() => sessionStorage.getItem('ignored'))).toBe('4');
    });
  },
);

test('a German tab reloads offline after an update that changed its catalogue @rest', async ({ browser }) => {
  const page = await (await browser.newContext({ locale: 'fr-FR' })).newPage();
  const share = page.getByRole('button', { name: 'Teilen' });
  await page.addInitScript(() => localStorage.setItem('peerloom:language', 'de'));
  await withApp(async (url, publish) => {
    await page.goto(url);
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
    await page.reload();
    await expect(share).toBeVisible();
    // As for a catalogue under a new name, the next worker finds none in the cache.
    await page.evaluate(async () => {
      const cache = await caches.open(`workbox-precache-v2-${location.origin}/`);
      for (const key of await cache.keys()) if (key.url.includes('/catalogue-app-')) await cache.delete(key);
    });
    await publish();
    await look(page);
    await expect
      .poll(() => page.evaluate(async () => (await navigator.serviceWorker.ready).waiting !== null))
      .toBe(true);
  });
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  await page.getByRole('button', { name: 'Neu laden' }).click();
  await expect(page.locator('meta[name="build"]')).toHaveCount(1);
  await expect(share).toBeVisible();
});
