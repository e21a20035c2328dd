/** The playground reads and changes nothing of the person's own device, and leaves nothing behind. */
import type { Page } from '@playwright/test';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { releasedPath } from '../released/unpack.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import { narrowScreen, PlaygroundPage } from './playground-page.ts';

/** Everything that the origin stores, except what playgrounds do. */
const ownStores = (page: Page) =>
  page.evaluate(async () => {
    const done = <Result>(request: IDBRequest<Result>) =>
      new Promise<Result>(resolve => (request.onsuccess = () => resolve(request.result)));
    const rows: Record<string, string> = {};
    for (const { name = '' } of await indexedDB.databases()) {
      if (name.startsWith('playground/')) continue;
      const database = await done(indexedDB.open(name));
      for (const store of database.objectStoreNames)
        rows[`${name}/${store}`] = JSON.stringify(
          await done(database.transaction(store).objectStore(store).getAll()),
        );
      database.close();
    }
    const cached = await caches.keys();
    const workers = (await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope);
    return { rows, cached, workers, local: Object.entries(localStorage).sort() };
  });

const playgroundsOn = (page: Page) =>
  page.evaluate(async () => {
    const names = (await indexedDB.databases()).map(({ name = '' }) => name);
    return [...new Set(names.filter(name => name.startsWith('playground/')).map(name => name.split('/')[1]))];
  });

test('a real space beside the playground stays unchanged, after reloads and under the service worker of 1.4 @rest', async ({
  browser,
  startServer,
}) => {
  const port = await freePort();
  const old = await createSignalingServer({ distDir: releasedPath('ff654d2c', 'app'), port });
  const context = await browser.newContext({ ...narrowScreen, serviceWorkers: 'allow' });
  const real = await Writer.open(context, `http://localhost:${String(port)}`, 'Zoe');
  await real.type('Private.');
  await real.installed();
  await old.close();
  const server = await startServer(['--mailboxes', test.info().outputPath('mailboxes')], port);
  // An open space writes by itself, so the stores are compared while it is closed.
  const address = real.page.url();
  await real.page.goto(`${server.url}/icon.svg`);
  const before = await ownStores(real.page);
  const mailboxRequests: string[] = [];
  const playground = new PlaygroundPage(await context.newPage());
  playground.page.on(
    'request',
    request => request.url().includes('/mailbox?') && mailboxRequests.push(request.url()),
  );
  await playground.page.goto(`${server.url}/playground`);
  await playground.ready();
  expect(await playground.page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
  await playground.type('Ana', ' typed');
  await playground.isSound(3);

  const leavings = {
    Ana: 'location.reload()',
    Bo: "location.replace('/')",
    Cleo: `location.assign('${address}')`,
  };
  for (const [name, code] of Object.entries(leavings)) {
    await (await playground.frame(name)).evaluate(`globalThis.isFirstLoad = true; setTimeout(() => ${code})`);
    const isReloaded = async () =>
      (await playground.frame(name)).evaluate('globalThis.peerloom !== undefined && !globalThis.isFirstLoad');
    await expect(async () => expect(await isReloaded()).toBe(true)).toPass();
    await expect(playground.editor(name)).toContainText('Tent typed');
    expect(new URL((await playground.frame(name)).url()).pathname).toBe('/device.html');
  }
  await playground.isSound(3);
  const { rows, local, workers } = await ownStores(real.page);
  expect({ rows, local, workers }).toEqual({
    rows: before.rows,
    local: before.local,
    workers: before.workers,
  });
  expect(mailboxRequests).toEqual([]);

  await real.page.goto(address);
  await real.shows('Private.');
  await playground.type('Bo', ' again');
  await expect(playground.editor('Ana')).toContainText('again');
  const seen = await (
    await playground.frame('Bo')
  ).evaluate(async () => {
    const { held = [] } = await navigator.locks.query();
    return JSON.stringify([await indexedDB.databases(), held, Object.entries(localStorage)]);
  });
  expect(seen).not.toContain(/#\/(\w+)/.exec(address)?.[1]);
  expect(await real.text()).toBe('Private.');
});

test('two playgrounds leave each other alone, and Start over and the next one delete what is left @rest', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext(narrowScreen);
  const first = await PlaygroundPage.open(context, server.url);
  const [firstId] = await playgroundsOn(first.page);
  await first.type('Ana', ' first');
  const second = await PlaygroundPage.open(context, server.url, 'playground.html');
  await expect(second.editor('Bo')).not.toContainText('first');
  await first.isSound(3);
  const [secondId] = (await playgroundsOn(first.page)).filter(id => id !== firstId);

  await second.choose('Cleo', 'Back up the disk');
  await second.choose('Cleo', 'Crash');
  await second.press('Start over');
  await second.ready();
  await expect.poll(() => playgroundsOn(second.page)).not.toContain(secondId);
  expect(await playgroundsOn(second.page)).toContain(firstId);
  await first.page.close();
  await second.page.reload();
  await second.ready();
  await expect.poll(() => playgroundsOn(second.page)).toHaveLength(1);

  // A frame's page starts nothing by itself.
  await second.page.goto(`${server.url}/device.html`);
  await expect(second.page.locator('body')).toContainText('runs only there');
  expect(await ownStores(second.page)).toEqual({ rows: {}, cached: [], workers: [], local: [] });
});
