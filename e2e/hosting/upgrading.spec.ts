/** An upgrade breaks nobody: two builds behind the balancer, and a cache that answers with another build's files. */
import { randomBytes } from 'node:crypto';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { Harness } from '../../signaling-server/harness.ts';
import { Mailboxes } from '../../signaling-server/mailboxes/mailboxes.ts';
import { Uploader } from '../../signaling-server/mailboxes/uploader.testing.ts';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { releasedPath } from '../released/unpack.ts';
import { expect, needs, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import { Balancer } from './proxies.ts';

const earlierApp = (): string => releasedPath('755f7a18', 'app');
const scriptIn = (page: string): string => /<script[^>]* src="\.\/([^"]+)"/.exec(page)?.[1] ?? 'no-script.js';
const scriptOf = (folder: string, page: string): string => scriptIn(readFileSync(join(folder, page), 'utf8'));

test('a rolling upgrade fails no request @rest', async ({}, info) => {
  needs('caddy');
  const harness = new Harness({
    trustedHops: 1,
    withoutStun: true,
    limits: { mailboxBytesBurst: 1e12 },
    openMailboxes: parts => Mailboxes.open(info.outputPath('mailboxes'), parts),
  });
  const servers = [
    await harness.started({ distDir: earlierApp() }),
    await harness.started({ distDir: earlierApp() }),
  ];
  const balancer = await Balancer.start(servers.map(({ port }) => port));
  const done = new AbortController();
  const failures: string[] = [];
  /** The script of each visit's page. */
  const scripts: string[] = [];
  const visit = async (uploader: Uploader): Promise<void> => {
    const page = await fetch(`${balancer.url}/guest.html`);
    const script = scriptIn(await page.text());
    const cookie = page.headers.getSetCookie()[0]?.split(';')[0] ?? '';
    // A slow line, so that some visits span the moment at which their process leaves.
    await new Promise(resolve => setTimeout(resolve, 100));
    const loaded = await fetch(`${balancer.url}/${script}`, { headers: { cookie } });
    await loaded.arrayBuffer();
    const answer = await uploader.put(randomBytes(200), { isLock: true });
    if (!page.ok || !loaded.ok || answer !== 'stored')
      failures.push([page.status, loaded.status, answer].join());
    scripts.push(script);
  };
  const visitors = Array.from({ length: 8 }, async () => {
    const uploader = new Uploader(balancer.port);
    for (let count = 0; count < 1000 && !done.signal.aborted; count++) await visit(uploader);
  });
  try {
    await expect.poll(() => scripts.length).toBeGreaterThan(16);
    for (const old of servers) {
      await old.close();
      const oldAssetsDir = join(earlierApp(), 'assets');
      await harness.started({ distDir: 'dist', oldAssetsDir, port: old.port });
      await expect.poll(() => balancer.reaches(old.port)).toBe(true);
    }
  } finally {
    done.abort();
    await Promise.all(visitors).finally(() => balancer.stop());
    await harness.stop();
  }
  expect(failures).toEqual([]);
  expect(new Set(scripts)).toEqual(new Set([earlierApp(), 'dist'].map(app => scriptOf(app, 'guest.html'))));
});

test('the guests’ page says so if its script does not load', async ({ page, server }) => {
  await page.route(/\/assets\//, route => route.fulfill({ status: 404 }));
  await page.goto(`${server.url}/guest.html#a`);
  await expect(page.getByText('This page hasn’t loaded')).toBeVisible();
  await page.unrouteAll();
  await page.reload();
  await expect(page.getByText('This link is incomplete')).toBeVisible();
  await expect(page.getByText('This page hasn’t loaded')).toHaveCount(0);
});

test.describe('the service workers', () => {
  test.use({ serviceWorkers: 'allow' });

  /**
   * Resolves with the new worker's final state. It waits for a takeover to end: Chromium can leave a navigation
   * unanswered that begins while the workers change.
   */
  const update = (page: Page): Promise<string> =>
    page.evaluate(async () => {
      const { installing, waiting, active } = await (await navigator.serviceWorker.ready).update();
      const newest = installing ?? waiting ?? active!;
      while (!['activated', 'redundant'].includes(newest.state))
        await new Promise(resolve => newest.addEventListener('statechange', resolve, { once: true }));
      return newest.state;
    });
  const runningScript = (page: Page) => page.locator('script[src]').first().getAttribute('src');

  for (const [name, path] of [
    ['index.html', '/'],
    ['lab.html', '/lab'],
  ] as const)
    test(`store no ${name} or icon of another build, and replace a broken copy unasked @rest`, async ({
      page,
    }, info) => {
      const distDir = info.outputPath('dist');
      cpSync('dist', distDir, { recursive: true });
      const [pageFile, workerFile] = [
        join(distDir, name),
        join(distDir, name === 'lab.html' ? 'lab-sw.js' : 'sw.js'),
      ];
      const [firstPage, firstWorker] = [readFileSync(pageFile, 'utf8'), readFileSync(workerFile, 'utf8')];
      const revision = /data-revision="(\w+)"/.exec(firstPage)![1]!;
      const server = await createSignalingServer({ distDir, host: 'localhost', port: 0 });
      const cached = () =>
        page.evaluate(async () => {
          const [cacheName = ''] = (await caches.keys()).filter(
            one => one !== 'fonts' && /precache|lab/.test(one),
          );
          return { cacheName, urls: (await (await caches.open(cacheName)).keys()).map(({ url }) => url) };
        });
      const shownRevision = () => page.locator('html').getAttribute('data-revision');
      try {
        writeFileSync(join(distDir, 'icon.svg'), '<svg xmlns="http://www.w3.org/2000/svg"/>');
        await page.goto(`http://localhost:${String(server.port)}${path}`);
        await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
        expect((await cached()).urls.join()).not.toContain('icon.svg');

        // The next build's worker arrives while a cache still answers with this build's page.
        writeFileSync(workerFile, firstWorker.replace(revision, 'bb'));
        expect(await update(page)).toBe('redundant');
        expect((await cached()).urls.join()).not.toContain('=bb');

        // What a worker that checked nothing has left: an older page under the active revision, and a host's
        // fallback page under a script's name.
        const script = scriptOf(distDir, name);
        await page.evaluate(
          async ({ cacheName, urls, wrong }) => {
            const cache = await caches.open(cacheName);
            for (const url of urls.filter(one => one.includes(wrong.revision) || one.endsWith(wrong.script)))
              await cache.put(url, new Response(wrong.page, { headers: { 'content-type': 'text/html' } }));
          },
          {
            ...(await cached()),
            wrong: { revision, script, page: '<script src="./assets/gone.js"></script>' },
          },
        );
        await page.reload();
        expect(await runningScript(page)).toBe('./assets/gone.js');
        writeFileSync(pageFile, firstPage.replace(revision, 'bb'));
        await expect(async () => {
          await update(page);
          await page.reload();
          expect(await shownRevision()).toBe('bb');
        }).toPass({ timeout: 60_000 });
        await expect(page.locator(name === 'lab.html' ? 'lab-page' : 'ws-space')).toBeVisible();
      } finally {
        await server.close();
      }
    });

  test('of 1.3.0, with a page of 1.2.0 in its cache, are replaced although that page cannot ask @rest', async ({
    context,
  }, info) => {
    const distDir = info.outputPath('dist');
    cpSync(earlierApp(), distDir, { recursive: true });
    const old = await createSignalingServer({ distDir, host: 'localhost', port: 0 });
    const url = `http://localhost:${String(old.port)}`;
    const ana = await Writer.open(context, url, 'Ana');
    const { page } = ana;
    await ana.type('Kept.');
    await ana.kept();
    await page.evaluate(
      async stale => {
        await navigator.serviceWorker.ready;
        const cache = await caches.open(`workbox-precache-v2-${location.origin}/`);
        const key = (await cache.keys()).find(({ url }) => url.includes('index.html'))!;
        await cache.put(key, new Response(stale, { headers: { 'content-type': 'text/html' } }));
      },
      readFileSync(releasedPath('faf9f73f', 'app', 'index.html'), 'utf8'),
    );
    await page.reload();
    expect(await runningScript(page)).toContain(scriptOf(releasedPath('faf9f73f', 'app'), 'index.html'));
    await old.close();
    const server = await createSignalingServer({ distDir: 'dist', host: 'localhost', port: old.port });
    try {
      await expect(async () => {
        await update(page);
        await page.reload();
        expect(await runningScript(page)).toContain(scriptOf('dist', 'index.html'));
      }).toPass({ timeout: 60_000 });
      await ana.ready();
      await ana.shows('Kept.');
    } finally {
      await server.close();
    }
  });
});
