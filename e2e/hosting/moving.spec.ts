/** The offline copy behind a proxy that redirects, the manual's way to another name, and what iPhones are told. */
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import { pipeline } from 'node:stream';
import type { Browser } from '@playwright/test';
import { pressAndFollow } from '../access/access-screens.ts';
import { Booker } from '../bookings/booking.ts';
import { enter, press, serveMailboxes, switchMailboxOn, toSettings } from '../access/recovery-screens.ts';
import { expect, test as base } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

/** `url` is the proxy's, and `direct` the server's own. */
interface Front {
  readonly url: string;
  readonly direct: string;
  redirect?: ((path: string) => string) | undefined;
}

const test = base.extend<{ front: Front }>({
  front: async ({ startServer }, use) => {
    const direct = await serveMailboxes(startServer);
    const proxy = createServer((asked, answer) => {
      const { url = '', method, headers } = asked;
      if (url === '/login') answer.writeHead(200, { 'content-type': 'text/html' }).end('<h1>Sign in</h1>');
      else if (front.redirect) answer.writeHead(302, { location: front.redirect(url) }).end();
      else
        asked.pipe(
          request(direct + url, { method, headers }, got =>
            got.pipe(answer.writeHead(got.statusCode!, got.headers)),
          ).on('error', () => answer.destroy()),
        );
    }).on('upgrade', ({ url = '', headers }, socket) => {
      const behind = connect(Number(new URL(direct).port), '127.0.0.1');
      behind.write(
        [`GET ${url} HTTP/1.1`, ...Object.entries(headers).map(pair => pair.join(': ')), '', ''].join('\r\n'),
      );
      pipeline(socket, behind, socket, () => undefined);
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    const front: Front = { direct, url: `http://localhost:${String((proxy.address() as AddressInfo).port)}` };
    await use(front);
    proxy.close().closeAllConnections();
  },
});

async function installed(browser: Browser, url: string): Promise<Writer> {
  const ana = await Writer.open(await browser.newContext({ serviceWorkers: 'allow' }), url, 'Ana');
  await ana.type('Club');
  await ana.page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  return ana;
}

test('a redirect to another origin is offered without the fragment, and one within the origin is followed @rest', async ({
  browser,
  front,
}) => {
  const ana = await installed(browser, front.url);
  const { page } = ana;
  const elsewhere = `${front.url.replace('localhost', '127.0.0.1')}/login`;
  front.redirect = () => elsewhere;
  await page.reload();
  await ana.shows('Club');
  const [opened] = await Promise.all([page.context().waitForEvent('page'), press(page, 'Open that address')]);
  await expect(opened).toHaveURL(elsewhere);
  front.redirect = () => '/login';
  await page.reload();
  await expect(page.getByRole('heading', { name: 'Sign in' })).toBeVisible();
  front.redirect = undefined;
  await page.goto(front.url);
  await ana.shows('Club');
});

test(
  'moving to another host name as the manual says keeps bookings, and the right to confirm them',
  { tag: '@slow' },
  async ({ browser, front }) => {
    const before = new Booker(await installed(browser, front.url), 'Ana');
    await switchMailboxOn(before.writer);
    await before.makeSheet('Hall');
    for (const slot of ['Boat', 'Grill']) await before.offer(slot);
    await before.book('Boat');
    await expect(before.wish('Boat')).toContainText('Confirmed');
    await toSettings(before.page);
    await press(before.page, 'Add a device…');
    await press(before.page, 'Show the link');
    const link = await before.page.getByRole('textbox', { name: 'Link for the new device' }).inputValue();
    const { page } = await Writer.open(before.page.context(), front.direct);
    await page.evaluate(() => (location.hash = '#/home'));
    await page.getByRole('textbox', { name: 'Paste an invitation' }).fill(link);
    await press(page, 'Join');
    for (const one of [page, before.page]) await press(one, 'Connect my two devices');
    await expect(before.page.getByText('The device is added.')).toBeVisible();
    const after = new Booker(await enter(page, 'Club'), 'Ana');
    await after.decides(1);
    await after.writer.beside('People');
    await after.page
      .getByRole('button', { name: /^Ana.*: more/ })
      .last()
      .click();
    await after.page.getByRole('menuitem', { name: 'Remove…' }).click();
    await pressAndFollow(after.writer, 'Ask the others to agree');
    front.redirect = path => front.direct + path;
    await before.page.close();
    await after.page.keyboard.press('Escape');
    await after.go('Hall');
    await after.book('Grill');
    for (const slot of ['Boat', 'Grill']) await expect(after.wish(slot)).toContainText('Confirmed');
  },
);

test(
  'Safari warns once that it deletes storage, and a refused key is named',
  { tag: '@rest' },
  async ({ browser, context, server }) => {
    await context.addInitScript(
      `Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' })`,
    );
    const { page } = await Writer.open(context, server.url);
    await press(page, 'Open Settings');
    await page.reload();
    await expect(page.getByText('choose Add a device here')).toBeVisible();
    await expect(page.getByText('after seven days')).toBeHidden();

    const refusing = await browser.newPage();
    await refusing.addInitScript(`{
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function (value, key) {
      if (value?.signing) throw new DOMException('', 'DataCloneError');
      return put.call(this, value, key);
    };
  }`);
    await refusing.goto(server.url);
    await expect(refusing.getByRole('heading')).toContainText('can’t store Peerloom’s keys');
  },
);
