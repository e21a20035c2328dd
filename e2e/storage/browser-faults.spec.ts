/** What browsers do to a page: remember a failed chunk, drop IndexedDB connections, delay sockets. */
import type { Page } from '@playwright/test';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

/** Closes the Worker's connections at its next transaction. With `forGood`, new ones fail too. */
async function disconnect(page: Page, forGood: boolean): Promise<void> {
  const commitWorker = page.workers().find(worker => worker.url().includes('commit.worker'))!;
  await commitWorker.evaluate(forGood => {
    const begin = Reflect.get(IDBDatabase.prototype, 'transaction');
    const closed = new Set<string>();
    IDBDatabase.prototype.transaction = function (...args) {
      if (!closed.has(this.name)) this.close();
      closed.add(this.name);
      return begin.apply(this, args);
    };
    if (forGood)
      indexedDB.open = () => {
        throw new DOMException('Connection to Indexed Database server lost.', 'UnknownError');
      };
  }, forGood);
}

for (const forGood of [false, true])
  test(`[DISK17] nothing typed is lost when the browser closes the database ${forGood ? 'until a reload' : 'once'} @rest`, async ({
    browser,
    server,
  }) => {
    const ana = await Writer.open(await browser.newContext(), server.url);
    await ana.type('Before.');
    await ana.kept();
    const link = await ana.shareLink();
    await disconnect(ana.page, forGood);
    let reloads = 0;
    ana.page.on('load', () => reloads++);
    await ana.append(' After.');
    await expect.poll(() => reloads).toBe(Number(forGood));
    await ana.ready();
    await ana.append(' On.');
    await ana.kept();
    await ana.page.reload();
    await ana.shows('Before. After. On.');
    // Bo verifies the signatures.
    const bo = await Writer.open(await browser.newContext(), link);
    await bo.shows('Before. After. On.');
    await bo.append(' Bo.');
    await ana.shows('Before. After. On. Bo.');
  });

test('[DISK17] a name chosen while the database is unreachable survives reloads @rest', async ({
  context,
  server,
}) => {
  const ana = await Writer.open(context, server.url, 'Ana');
  await ana.page.evaluate(() => {
    IDBDatabase.prototype.transaction = indexedDB.open = () => {
      throw new DOMException('Connection to Indexed Database server lost.', 'UnknownError');
    };
  });
  await ana.rename('Ana María');
  // First from local storage, then from the database.
  for (let reloads = 0; reloads < 2; reloads++) {
    await ana.page.reload();
    await ana.ready();
    expect(await ana.page.evaluate(() => globalThis.peerloom?.session.profile().name)).toBe('Ana María');
    expect(await ana.page.evaluate(() => localStorage.getItem('peerloom/carried/profile'))).toBeNull();
  }
});

test('a chunk whose URL keeps failing to import is loaded under another @rest', async ({
  context,
  server,
}) => {
  await context.route(/\/raft-group-[^?]*$/, route =>
    route.request().resourceType() === 'script' ? route.abort() : route.continue(),
  );
  const retried = context.waitForEvent('response', answer => /\/raft-group-.*\?retry=/.test(answer.url()));
  const ana = await Writer.open(context, server.url);
  await retried;
  await expect
    .poll(() => ana.page.evaluate(() => globalThis.peerloom?.session.group.view()?.role))
    .toBe('leader');
});

test('if no URL helps, a reload is offered and keeps the text @rest', async ({ context, server }) => {
  await context.route(/\/raft-group-/, route =>
    route.request().resourceType() === 'script' ? route.abort() : route.continue(),
  );
  const ana = await Writer.open(context, server.url);
  await expect(ana.page.getByText('Part of Peerloom didn’t load.')).toBeVisible();
  await ana.append('Typed meanwhile.');
  await Promise.all([
    ana.page.waitForEvent('load'),
    ana.page.getByRole('button', { name: 'Reload' }).click(),
  ]);
  await ana.shows('Typed meanwhile.');
});

test('[NET92] during an outage the server is polled over HTTP, and dialled once it answers @slow', async ({
  context,
  server,
}) => {
  const ana = await Writer.open(context, server.url);
  const signaling = async () => (await ana.status()).signaling;
  await expect.poll(signaling).toBe('connected');
  let sockets = 0;
  let polls = 0;
  ana.page.on('websocket', () => sockets++);
  ana.page.on('request', request => (polls += Number(request.method() === 'HEAD')));
  await server.stop();
  await expect.poll(() => polls).toBeGreaterThanOrEqual(2);
  expect(sockets).toBeLessThanOrEqual(1);
  await server.start();
  await expect.poll(signaling).toBe('connected');
});

test.describe(() => {
  test.use({ serviceWorkers: 'allow' });

  test('a first visit caches what a page needs, and the rest when idle @slow', async ({
    context,
    server,
  }) => {
    const list = await (await fetch(`${server.url}/sw.js`)).text();
    const [all, later] = [list.match(/url:"/g)!.length, list.match(/later:true/g)!.length];
    expect(later).toBeGreaterThan(all / 2);
    const ana = await Writer.open(context, server.url);
    await ana.type('Offline.');
    await ana.kept();
    await ana.page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
    await server.stop();
    await ana.page.reload();
    await ana.append(' Still.');
    await ana.kept();
    await server.start();
    await ana.page.reload();
    await ana.shows('Offline. Still.');
    const cached = () =>
      ana.page.evaluate(
        async () => (await (await caches.open(`workbox-precache-v2-${location.origin}/`)).keys()).length,
      );
    await expect.poll(cached).toBe(all - list.match(/language:"/g)!.length);
  });
});
