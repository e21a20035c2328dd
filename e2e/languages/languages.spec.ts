/** The app in other languages, and beside them. pseudo-language.spec.ts goes through the screens. */
import type { Page } from '@playwright/test';
import { Booker } from '../bookings/booking.ts';
import { button, invitationOf, main, makeLink, phone } from '../guests/guest-screens.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import { inLanguage } from './tour/pseudo-language.ts';

test('the browser’s language is the only one loaded, and works offline', async ({ browser, server }) => {
  const context = await browser.newContext({ locale: 'de-AT', serviceWorkers: 'allow' });
  const loaded = new Set<string | undefined>();
  context.on('request', request => loaded.add(/catalogue-(\w+-\w\w)-.*json/.exec(request.url())?.[1]));
  const page = await context.newPage();
  await page.goto(server.url);
  await expect(button(page, 'Teilen')).toBeVisible();
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  await server.stop();
  await (await context.newCDPSession(page)).send('Network.clearBrowserCache');
  await page.reload();
  await expect(page.getByRole('textbox', { name: 'Seite' })).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('lang', 'de-AT');
  expect([...loaded].filter(Boolean)).toEqual(['app-de']);
});

test('Settings changes the language, and a catalogue that fails leaves English @rest', async ({
  context,
  server,
}) => {
  const ana = await Writer.open(context, server.url);
  const { page } = ana;
  await ana.type('Minutes');
  await page.getByRole('link', { name: 'Settings' }).click();
  await expect(main(page)).toContainText('model-made');
  const language = page.getByRole('combobox', { name: 'Language' });
  await page.route('**/catalogue-app-es-*', route => route.abort());
  await language.selectOption('es');
  await expect(language).toHaveValue('');
  await language.selectOption('fr');
  await expect(page.getByRole('link', { name: 'Paramètres' })).toBeVisible();
  expect(await ana.text()).toBe('Minutes');
  await page.route('**/catalogue-app-fr-*', route => route.fulfill({ body: '<h1>Sign in</h1>' }));
  await page.reload();
  await expect(page.getByRole('link', { name: 'Settings' })).toBeVisible();
});

async function addDate(page: Page, say: (text: string) => string | RegExp = text => text): Promise<void> {
  await button(page, say('Dates…')).click();
  await page.getByLabel(say('Date'), { exact: true }).fill('2038-03-16');
  await page.getByLabel(say('From'), { exact: true }).fill('15:30');
  await page.getByLabel(say('To'), { exact: true }).fill('16:30');
  await page.getByRole('dialog').locator('.primary').click();
  await expect(page.locator('ws-bookings .bookable')).toHaveCount(1);
}

test('a German tab, an American one and a British one add the same date, and get one slot @rest', async ({
  browser,
  plainServer,
}) => {
  const contextIn = (locale: string) => browser.newContext({ locale, timezoneId: 'Europe/Berlin' });
  const ana = new Booker(await Writer.open(await contextIn('en-US'), plainServer.url, 'Ana'), 'Ana');
  await ana.makeSheet('Hall');
  const link = await invitationOf(ana);
  const bo = await Writer.open(await contextIn('en-GB'), link, 'Bo');
  const uta = await Writer.open(await contextIn('de-DE'), link, 'Uta');
  const apart = [ana.writer, bo];
  await expect(button(bo.page, 'Dates…')).toBeVisible();
  await expect(button(uta.page, inLanguage('de', 'Dates…'))).toBeVisible();
  for (const writer of apart) await writer.switchNetwork(false);
  for (const { page } of apart) await addDate(page);
  await addDate(uta.page, text => inLanguage('de', text));
  for (const writer of apart) await writer.switchNetwork(true);
  const all = [...apart, uta];
  for (const author of all) {
    await author.kept();
    const id = await author.replicaId();
    const count = await author.clockOf(id);
    for (const reader of all) await expect.poll(() => reader.clockOf(id)).toBeGreaterThanOrEqual(count);
  }
  await button(bo.page, /^Book /).click();
  for (const { page } of all) await expect(page.locator('ws-bookings .bookable')).toHaveText([/Bo|Yours/]);
  await expect(main(uta.page)).toContainText(/Di\., 16\. März 2038.*15:30/s);
  await expect(main(bo.page)).toContainText(/Tue,? 16 Mar 2038.*15:30–16:30/s);
  for (const page of [ana.page, await phone(browser, await makeLink(ana.page, 'Hall'), 'en-US')])
    await expect(main(page)).toContainText(/Tue, Mar 16, 2038.*3:30.*4:30\sPM/s);
});
