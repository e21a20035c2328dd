/** Peers of another protocol version are refused and named, and lose nothing. */
import { test as base, expect } from '../support/test.ts';
import { Booker } from '../bookings/booking.ts';
import { ask, makeLink, phone } from '../guests/guest-screens.ts';
import { Writer } from '../support/writer.ts';
import { serveRelease } from './upgrade.ts';

const test = base.extend<{ host: Awaited<ReturnType<typeof serveRelease>> }>({
  host: async ({}, use, info) => {
    const host = await serveRelease('e5719082', info.outputPath('mailboxes'));
    await use(host);
    await host.close();
  },
});

/** Without it, a reload would get the released app from its offline copy. */
const withoutOfflineCopy = { serviceWorkers: 'block' } as const;

test('[NET104] a tab of 2.0.0 is refused and named, types, reloads, and its words arrive @rest', async ({
  browser,
  host,
}) => {
  const ana = await Writer.open(await browser.newContext(withoutOfflineCopy), host.url, 'Ana');
  await ana.type('Before.');
  const bo = await Writer.open(await browser.newContext(withoutOfflineCopy), await ana.shareLink(), 'Bo');
  await bo.shows('Before.');
  await bo.loaded();
  await ana.connectedTo(1);
  host.upgrade();
  await ana.page.reload();
  await expect(ana.page.getByText('Bo needs to update Peerloom.')).toBeVisible();

  await bo.append(' From Bo.');
  await bo.kept();
  expect(await ana.text()).toBe('Before.');
  await bo.page.reload();
  await ana.shows('Before. From Bo.');
  await expect(ana.page.getByText('needs to update')).toBeHidden();
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});

test('[AGREE39] a tab says that a tab of 2.0.0 has its browser’s vote, and decides once that is reloaded @rest', async ({
  browser,
  host,
}) => {
  const context = await browser.newContext(withoutOfflineCopy);
  const old = new Booker(await Writer.open(context, host.url, 'Ana'), 'Ana');
  await old.makeSheet('Hall');
  await old.offer('Grill');
  await old.writer.loaded();
  host.upgrade();
  const ana = new Booker(await Writer.open(context, host.url), 'Ana');
  await ana.go('Hall');
  await ana.book('Grill');
  const notice = ana.page.getByText('votes for this browser');
  await expect(notice).toBeVisible();
  await expect(ana.wish('Grill')).not.toContainText('Confirmed');
  await old.page.reload();
  await expect(ana.wish('Grill')).toContainText('Confirmed');
  await expect(notice).toBeHidden();
});

test('a tab and a guest whom a newer server refuses say that they must update, and keep what they wrote @rest', async ({
  browser,
  host,
}) => {
  host.upgrade();
  const ana = new Booker(await Writer.open(await browser.newContext(), host.url, 'Ana'), 'Ana');
  await ana.makeSheet('Hall');
  await ana.offer('Grill');
  const pia = await phone(browser, await makeLink(ana.page, 'Hall'));
  await expect(pia.getByText('Grill')).toBeVisible();
  for (const page of [ana.page, pia])
    await page.route('**/mailbox?*', route =>
      route.fulfill({ status: 503, headers: { 'peerloom-protocol': '4' } }),
    );
  await ask(pia, 'Pia', 'Grill');
  await expect(pia.getByText('This needs a newer version of Peerloom.')).toBeVisible();
  await ana.offer('Tent');
  await expect(ana.page.getByText('Peerloom needs an update on this device.')).toBeVisible();

  for (const page of [ana.page, pia]) {
    await page.unrouteAll();
    await page.reload();
  }
  await expect(ana.slot('Grill')).toContainText('Pia');
  await expect(ana.page.getByText('needs an update')).toBeHidden();
});
