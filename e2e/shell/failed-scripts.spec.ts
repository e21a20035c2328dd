/** A script that could not be fetched for a while is fetched again, without a reload. */
import type { BrowserContext } from '@playwright/test';
import { Keys } from '../support/keys.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

/** Fails all requests for a script. The result waits for `failures` of them, and ends the outage. */
async function outage(context: BrowserContext, name: string, failures = 2) {
  let failed = 0;
  let isOver = false;
  await context.route(`**/assets/${name}-*.js`, route => {
    if (isOver) return route.continue();
    failed++;
    return route.abort();
  });
  return async () => {
    await expect.poll(() => failed).toBeGreaterThanOrEqual(failures);
    isOver = true;
  };
}

test('what was typed without the Worker is saved and sent once it loads @rest', async ({
  browser,
  context,
  server,
}) => {
  const end = await outage(context, 'commit.worker');
  const ana = await Writer.open(context, server.url, 'Ana');
  await ana.type('Typed meanwhile.');
  await expect.poll(async () => (await ana.status()).keeping.type).toBe('not-kept');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await ana.loaded();
  expect(await bo.text()).toBe('');
  await end();
  await ana.kept();
  await bo.shows('Typed meanwhile.');
  await expect
    .poll(() => ana.page.evaluate(() => globalThis.peerloom?.session.group.view()?.role))
    .toBe('leader');
  await bo.page.close();
  await ana.page.reload();
  await ana.shows('Typed meanwhile.');
});

test('a Worker that cannot open the database, or throws later, is replaced @rest', async ({
  browser,
  context,
  server,
}) => {
  await context.route(
    /commit\.worker-/,
    async route => {
      const response = await route.fetch();
      const fault = 'indexedDB.open = () => { throw new DOMException("lost", "UnknownError"); };';
      await route.fulfill({ response, body: fault + (await response.text()) });
    },
    { times: 1 },
  );
  const ana = await Writer.open(context, server.url, 'Ana');
  await ana.type('One.');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await bo.shows('One.');

  // It stores and sends three commits without answering, and then throws.
  const commitWorker = ana.page.workers().findLast(worker => worker.url().includes('commit.worker'))!;
  await commitWorker.evaluate(() => {
    let unanswered = 0;
    self.postMessage = ({ committed }: { committed?: { signature?: unknown } }) => {
      if (committed?.signature !== undefined && ++unanswered === 3) reportError(new Error('planted'));
    };
  });
  await ana.append('');
  await ana.page.keyboard.type(' Two and three.', { delay: 80 });
  await bo.shows('One. Two and three.');
  await ana.kept();
  await bo.page.close();
  await ana.page.reload();
  await ana.shows('One. Two and three.');
});

test('a tab connects to its peers once the networking code loads @rest', async ({
  browser,
  context,
  server,
}) => {
  const end = await outage(context, 'links');
  const ana = await Writer.open(context, server.url, 'Ana');
  await ana.type('Hello.');
  await expect.poll(async () => (await ana.status()).signaling).toBe('unreachable');
  await end();
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await bo.shows('Hello.');
});

test('a waiting guest gets the whole waiting screen once its parts load @slow', async ({
  browser,
  context,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const link = await ana.shareLink();
  await ana.page.close();
  const [endWaiting, endVault] = [await outage(context, 'ws-waiting'), await outage(context, 'vault')];
  const bo = await Writer.open(context, link);
  await endWaiting();
  await bo.page.getByText('I had this space before').click();
  await endVault();
  await expect(bo.page.getByText('Fetch from a vault…')).toBeVisible();
});

test('a tab gets its mailbox once that code loads @rest', async ({ context, server }) => {
  const end = await outage(context, 'local-mailbox');
  const ana = await Writer.open(context, server.url);
  await end();
  await expect
    .poll(() => ana.page.evaluate(() => globalThis.peerloom?.session.mailbox !== undefined))
    .toBe(true);
});

test('a search whose Worker did not load says so, and the next one finds @rest', async ({
  context,
  server,
}) => {
  const end = await outage(context, 'search.worker', 1);
  const ana = await Writer.open(context, server.url, 'Ana');
  await ana.type('The ferry leaves at nine.');
  const search = ana.page.locator('ws-search');
  await search.locator('input').fill('ferr');
  await expect(search).toContainText('The search didn’t load.');
  await end();
  await search.locator('input').fill('ferry');
  await expect(search.getByRole('link').first()).toContainText('ferry');
});

test('the Lab loads a chunk under another URL, or else asks for a reload @rest', async ({ page, server }) => {
  await page.route(/\/lab-story-[^?]*$|\/lab-teach-/, route =>
    route.request().resourceType() === 'script' ? route.abort() : route.continue(),
  );
  await page.goto(`${server.url}/lab`);
  await expect(page).toHaveTitle(/. · Peerloom Lab/);
  await page.goto(`${server.url}/lab#/lesson`);
  await expect(page.getByText('Reload the page to try again.')).toBeVisible();
});

test('Find needs no request when its key is pressed, so the word is not typed into the page @rest', async ({
  context,
  server,
}) => {
  const script = context.waitForEvent('requestfinished', request => request.url().includes('/assets/find-'));
  const ana = await Writer.open(context, server.url, 'Ana');
  await ana.type('The ferry');
  await script;
  await ana.loaded();
  await outage(context, '*');
  await new Keys(ana.page).shortcut('ControlOrMeta+f');
  const field = ana.page.getByRole('search').getByLabel('Find', { exact: true }).first();
  await expect(field).toBeFocused();
  await ana.page.keyboard.type('ferry');
  await expect(field).toHaveValue('ferry');
  expect(await ana.text()).toBe('The ferry');
});
