/**
 * What a tab is opened with: an invitation, whatever comes in between; an address that is none; a
 * browser that will not do.
 */
import type { BrowserContext, Page } from '@playwright/test';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const title = (page: Page) => page.getByRole('heading', { level: 1 });
const editorOf = (page: Page) => page.getByRole('textbox', { name: 'Page' });
/** The spaces that the device knows. */
const spacesOf = (page: Page) =>
  page.evaluate(() => Object.keys(localStorage).filter(key => key.startsWith('peerloom/space/')).length);

async function pageOf(context: BrowserContext, address: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(address);
  return page;
}

test('an invitation outlives a disk that fails and the browser inside another program, and leaves the address @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('The ferry leaves at nine.');
  const link = await ana.shareLink();

  const failing = await browser.newContext();
  await failing.addInitScript(() => {
    // A new page is about:blank at first, which lacks this API.
    if (!isSecureContext) return;
    if (localStorage.getItem('failed') !== null) return;
    localStorage.setItem('failed', 'yes');
    IDBFactory.prototype.open = () => {
      throw new DOMException('Internal error opening the backing store.', 'UnknownError');
    };
  });
  const bo = await pageOf(failing, link);
  await expect(title(bo)).toHaveText('Peerloom can’t save on this device');
  await expect(bo.getByRole('main')).toContainText('opening the backing store.');
  await expect(bo).toHaveURL(`${server.url}/`);
  await bo.getByRole('button', { name: 'Try again' }).click();
  await expect(editorOf(bo)).toContainText('The ferry leaves at nine.');

  const chat = await browser.newContext({
    userAgent:
      'Mozilla/5.0 (iPhone; CPU iPhone OS 18_4 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Mobile/15E148 Instagram 380.0',
  });
  const cay = await pageOf(chat, link);
  await expect(title(cay)).toHaveText('Open this in your browser');
  await expect(cay.getByRole('main')).toContainText('the browser inside Instagram');
  // "Open in browser" hands on the address as it is.
  expect(cay.url()).toBe(link);
  expect(await cay.evaluate(async () => (await indexedDB.databases()).length + localStorage.length)).toBe(0);
  await cay.getByRole('button', { name: 'Continue here' }).click();
  await expect(editorOf(cay)).toContainText('The ferry leaves at nine.');
  expect(cay.url()).not.toContain(new URL(link).hash.slice(1));
});

test('a URL that is no invitation is explained and creates no space; a device that has its space opens the page @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('# Ferry notes');
  // Once there is something to come back to, the address names it.
  await expect(ana.page).toHaveURL(/#\/[0-9a-f]{12}\/[0-9a-f]{32}$/);
  const address = ana.page.url();
  await ana.kept();
  const again = await pageOf(ana.page.context(), address);
  await expect(editorOf(again)).toContainText('Ferry notes');

  const context = await browser.newContext();
  const page = await context.newPage();
  for (const [wrong, said] of [
    [address, 'This page isn’t on this device'],
    [`${server.url}/s`, 'This link is incomplete'],
    [`${server.url}/s#AQEabc`, 'This link is incomplete'],
    [`${server.url}/#/home`, 'There are no spaces on this device yet'],
    [`${server.url}/#/0123`, 'There’s nothing at this address'],
    [`${server.url}/ferry`, 'There’s nothing at this address'],
  ] as const) {
    await page.goto('about:blank');
    await page.goto(wrong);
    await expect(title(page)).toHaveText(said);
    await page.reload();
    await expect(title(page)).toHaveText(said);
    expect(await spacesOf(page)).toBe(0);
  }
  await page.getByRole('button', { name: 'Start a space of my own' }).click();
  await expect(editorOf(page)).toBeFocused();
  expect(await spacesOf(page)).toBe(1);
  // In the same tab, where only the fragment changes.
  await page.goto(address);
  await expect(title(page)).toHaveText('This page isn’t on this device');
  await page.getByRole('button', { name: 'Go to my space' }).click();
  await expect(editorOf(page)).toBeFocused();
});

test('a browser without Ed25519 is told which browsers work, and stores no space @rest', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext({ permissions: ['clipboard-read', 'clipboard-write'] });
  await context.addInitScript(() => {
    // A new page is about:blank at first, which has no WebCrypto.
    if (!isSecureContext) return;
    const { generateKey } = SubtleCrypto.prototype;
    SubtleCrypto.prototype.generateKey = function (this: SubtleCrypto, ...asked: unknown[]) {
      return asked[0] === 'Ed25519'
        ? Promise.reject(new DOMException('Unrecognized name.', 'NotSupportedError'))
        : Reflect.apply(generateKey, this, asked);
    } as typeof generateKey;
  });
  const link = `${server.url}/s#AQEAAQIDBAUGBwgJCgsMDQ4PEBESExQVFhcYGRobHB0eHw`;
  const page = await pageOf(context, link);
  await expect(title(page)).toHaveText('Peerloom doesn’t run in this browser');
  await expect(page.getByRole('main')).toContainText(/Chrome or Edge 137, .*Missing here: Ed25519/);
  expect(await spacesOf(page)).toBe(0);
  await page.getByRole('button', { name: 'Copy link' }).click();
  await expect(page.getByRole('status')).toHaveText('Link copied.');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(link);
});
