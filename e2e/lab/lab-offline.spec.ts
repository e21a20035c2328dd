/** The Lab's service worker, beside the app and in the folder of `npm run lab`: offline use and updates. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { promisify } from 'node:util';
import type { Page } from '@playwright/test';
import { releasedPath } from '../released/unpack.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { expect, test as base } from '../support/test.ts';

const contentTypes: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

/** A server of plain files. It forbids HTTP caching, so only a service worker can answer once it has stopped. */
interface Host {
  /** Serves `folders` at `path`, each file from the first that has it. Returns the URL of `path`. */
  serve(path: string, folders: readonly string[]): string;
  stop(): void;
}

const test = base.extend<{ host: Host }>({
  host: async ({}, use) => {
    let site = { path: '/', folders: [] as readonly string[] };
    const server = createServer(({ url = '/' }, response) => {
      const { pathname } = new URL(url, 'http://localhost');
      const name = pathname.slice(site.path.length) || 'index.html';
      const file = site.folders.map(folder => join(folder, name)).find(path => existsSync(path));
      if (file === undefined || !pathname.startsWith(site.path)) return void response.writeHead(404).end();
      const type = contentTypes[extname(file)] ?? 'application/octet-stream';
      response.writeHead(200, { 'content-type': type, 'cache-control': 'no-store' }).end(readFileSync(file));
    });
    const port = await freePort();
    await once(server.listen(port, '127.0.0.1'), 'listening');
    const stop = (): void => server.close().closeAllConnections();
    await use({
      serve(path, folders) {
        site = { path, folders };
        return `http://localhost:${String(port)}${path}`;
      },
      stop,
    });
    stop();
  },
});
test.use({ serviceWorkers: 'allow' });

const released = (kind: 'app' | 'folder'): string[] => [
  releasedPath('755f7a18-lab', kind),
  releasedPath('755f7a18', 'app'),
];

/** The state of the worker in `slot` of the registration with exactly this scope. */
const stateOf = (page: Page, scope: string, slot: 'active' | 'waiting'): Promise<string | undefined> =>
  page.evaluate(
    async wanted => {
      const registrations = await navigator.serviceWorker.getRegistrations();
      return registrations.find(one => one.scope === wanted.scope)?.[wanted.slot]?.state;
    },
    { scope, slot },
  );

/** The URLs in each cache, by its name. */
const cachesOf = (page: Page): Promise<Record<string, string[]>> =>
  page.evaluate(async () => {
    const contents: Record<string, string[]> = {};
    for (const name of await caches.keys())
      contents[name] = (await (await caches.open(name)).keys()).map(({ url }) => url).sort();
    return contents;
  });

async function install(page: Page, url: string, scope: string): Promise<void> {
  await page.goto(url);
  await expect.poll(() => stateOf(page, scope, 'active')).toBe('activated');
}

/** Opens the Lab, which finds an update, and leaves it, so that the update takes over. */
async function update(page: Page, url: string, scope: string): Promise<void> {
  await page.goto('about:blank');
  await page.goto(url);
  await page.evaluate(async () => {
    await (await navigator.serviceWorker.ready).update();
  });
  await expect.poll(() => stateOf(page, scope, 'waiting')).toBe('installed');
  await expect(page.locator('lab-map')).toBeVisible();
  await expect(async () => {
    await page.goto('about:blank');
    await page.goto(url);
    expect(await stateOf(page, scope, 'waiting')).toBeUndefined();
  }).toPass({ timeout: 60_000 });
  await expect.poll(() => stateOf(page, scope, 'active')).toBe('activated');
}

/** The Lab's cache has the files that the worker in `folder` lists, and no others. */
async function expectCached(page: Page, scope: string, folder: string): Promise<void> {
  const listed = readFileSync(join(folder, 'lab-sw.js'), 'utf8').matchAll(/\burl:"([^"]+)"/g);
  const cached = (await cachesOf(page))[`peerloom-lab-${scope}`] ?? [];
  expect(cached.map(url => url.replace(/\?.*/, '')).sort()).toEqual(
    Array.from(listed, ([, url = '']) => new URL(url, scope).href).sort(),
  );
}

/** Its first picture is a recording. */
const story = '#/leader-goes-home';
/** It has no recording, so its picture needs a Worker. */
const bug = '#/bugs/siblings-by-arrival';

async function expectPictures(page: Page, urls: readonly string[]): Promise<void> {
  for (const url of urls) {
    await page.goto('about:blank');
    await page.goto(url);
    await expect(page.locator('lab-map').getByRole('button').first(), url).toBeVisible();
  }
}

test('beside the app, the Lab of 1.3.0 updates, drops its old cache and works offline @rest', async ({
  page,
  host,
}) => {
  const root = host.serve('/loom/', released('app'));
  const [url, scope] = [`${root}lab.html`, `${root}lab`];
  await install(page, url, scope);
  expect(Object.keys(await cachesOf(page))).toEqual([`workbox-precache-v2-${scope}`]);

  host.serve('/loom/', ['dist']);
  await update(page, url, scope);
  expect(Object.keys(await cachesOf(page))).toEqual([`peerloom-lab-${scope}`]);
  await expectCached(page, scope, 'dist');
  host.stop();
  // No Worker starts here: its script is outside the scope, and this host forbids HTTP caching.
  await expectPictures(page, [url + story, scope + story, `${scope}?utm_source=mail${story}`]);
});

test('the Lab’s worker leaves the app’s cache alone, and both open offline @rest', async ({
  page,
  server,
}) => {
  const root = `${server.url}/`;
  await install(page, root, root);
  await page.goto(`${root}icon.svg`);
  const appCache = `workbox-precache-v2-${root}`;
  const before = (await cachesOf(page))[appCache] ?? [];
  expect(before).not.toEqual([]);

  await install(page, `${root}lab.html`, `${root}lab`);
  expect((await cachesOf(page))[appCache]).toEqual(expect.arrayContaining(before));
  await server.stop();
  await expectPictures(page, [`${root}lab${story}`, `${root}lab.html${bug}`]);
  await page.goto(root);
  await expect(page.getByRole('textbox', { name: 'Page', exact: true })).toBeVisible();
});

test.describe('the folder of `npm run lab` @slow', () => {
  test.beforeAll(async () => {
    test.setTimeout(300_000);
    await promisify(execFile)(process.execPath, ['scripts/lab.mjs']);
  });

  for (const path of ['/', '/course/week-3/'])
    test(`works offline after one visit to ${path}`, async ({ page, host }) => {
      const root = host.serve(path, ['dist-lab']);
      await install(page, root, root);
      host.stop();
      await expectPictures(page, [root + story, `${root}index.html${bug}`]);
    });

  test('updates from 1.3.0, drops its old cache and works offline', async ({ page, host }) => {
    const root = host.serve('/course/', released('folder'));
    await install(page, root, root);
    expect(Object.keys(await cachesOf(page))).toEqual([`workbox-precache-v2-${root}`]);

    host.serve('/course/', ['dist-lab']);
    await update(page, root, root);
    expect(Object.keys(await cachesOf(page))).toEqual([`peerloom-lab-${root}`]);
    await expectCached(page, root, 'dist-lab');
    host.stop();
    await expectPictures(page, [root + story, root + bug]);
  });
});
