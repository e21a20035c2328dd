/** What an organiser does on the second try. With PEERLOOM_SHOTS=DIR each screen is saved there. */
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { attach, sample } from '../documents/attached.ts';
import { axeSource, faultsOf } from '../support/axe.ts';
import { Booker } from './booking.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const options = { timezoneId: 'Europe/Berlin', reducedMotion: 'reduce', serviceWorkers: 'block' } as const;
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
async function choose(page: Page, menu: string | RegExp, item: string): Promise<void> {
  await button(page, menu).click();
  await page.getByRole('menuitem', { name: item }).click();
}
async function look(page: Page, name: string): Promise<void> {
  if (await page.evaluate(() => !('axe' in globalThis))) await page.evaluate(axeSource);
  expect.soft(await faultsOf(page, name)).toEqual([]);
  const folder = process.env.PEERLOOM_SHOTS;
  if (folder === undefined) return;
  for (const [colorScheme, width] of [
    ['dark', 390],
    ['light', 1280],
  ] as const) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 844 });
    await page.screenshot({ path: join(folder, `${name}-${colorScheme}.png`) });
  }
}

test('a series is corrected, printed and deleted, and a tie is settled @slow', async ({
  browser,
  server,
}) => {
  const ana = new Booker(await Writer.open(await browser.newContext(options), server.url, 'Ana'), 'Ana');
  const { page } = ana;
  await ana.makeSheet('Hall');
  for (const court of ['East', 'West']) {
    await ana.offer(`${court} every other Saturday 6 to 8, from 13 March 2038 until 10 April 2038, if dry`);
    await page.getByRole('radio', { name: 'Afternoon or evening' }).check();
    await expect(page.getByLabel('Names (optional)')).toHaveValue(`${court} if dry`);
    await page.getByLabel('Names (optional)').fill(court);
    if (court === 'East') await look(page, 'sentence');
    await button(page, 'Add 3 dates').click();
    await expect(ana.slot(court)).toHaveCount(3);
  }
  await ana.book('East, Sat 27 Mar');
  await choose(page, /^East, Sat 27 Mar.*more/, 'Edit…');
  await page.getByLabel('From', { exact: true }).fill('17:00');
  await expect(page.getByLabel('To', { exact: true })).toHaveValue('19:00');
  await page.getByLabel('To', { exact: true }).fill('20:00');
  await page.getByRole('spinbutton', { name: 'Places' }).fill('4');
  await page.getByRole('radio', { name: /following Saturday/ }).check();
  await look(page, 'edit');
  await button(page, 'Save').click();
  await expect(ana.slot('East')).toContainText([
    /18:00–20:00/,
    /17:00–20:00[^]*of 4[^]*Confirmed/,
    /17:00–20:00[^]*of 4/,
  ]);
  await button(page, /^Sign up: East, Sat 27 Mar/).click();
  await ana.bookAnyway();
  await expect(ana.slot('East').nth(1).getByText('Confirmed')).toHaveCount(2);
  await choose(page, /^East, Sat 27 Mar.*more/, 'Edit…');
  await page.getByRole('spinbutton', { name: 'Places' }).fill('1');
  await button(page, 'Save').click();
  await expect(page.getByText('needs at least 2 places')).toBeVisible();
  await look(page, 'fewer');
  await page.getByRole('spinbutton', { name: 'Places' }).fill('3');
  await button(page, 'Save').click();
  await expect(ana.slot('East').nth(1)).toContainText('1 of 3 free');
  await button(page, /^Sign up: East, Sat 27 Mar/).click();
  await ana.bookAnyway();
  await expect(ana.slot('East').nth(1)).toContainText('Full');
  await page.getByText('How bookings work').click();
  await choose(page, /^West, Sat 27 Mar.*more/, 'Remove this and following');
  await button(page, 'Delete').click();
  await expect(ana.slot('West')).toHaveCount(1);
  await button(page, 'Undo').click();
  await expect(ana.slot('West')).toHaveCount(3);
  await look(page, 'sheet');
  await page.evaluate(() => (globalThis.print = () => undefined));
  await choose(page, 'Hall: more', 'Print');
  await expect(page.locator('.print-sheet tr', { hasText: 'Ana' })).toContainText('17:00–20:00');
  await button(page, 'Week').click();
  await button(page, 'Next week').waitFor();
  await look(page, 'week');
  await button(page, 'Mine').click();
  await button(page, 'List').click();
  await expect(ana.slot(':00')).toHaveCount(1);

  await choose(page, 'New document', 'Poll');
  await page.getByRole('textbox', { name: 'Description' }).fill('In the boat house');
  await button(page, 'Dates…').click();
  await button(page, 'Next month').click();
  for (const day of [/^\w+ 5 /, /^\w+ 6 /, /^\w+ 20 /]) await button(page, day).click();
  await page.getByLabel('Days in a row').check();
  await look(page, 'month');
  await button(page, 'Add 2 dates').click();
  await button(page, 'Coming up').click();
  await expect(page.getByRole('dialog').getByRole('listitem')).toContainText([
    'Waiting for your answer',
    'Confirmed',
  ]);
  await look(page, 'coming-up');
  await page.keyboard.press('Escape');
  for (const yes of await button(page, /^Yes: /).all()) await yes.click();
  await choose(page, 'Poll options', 'Close poll');
  await look(page, 'tie');
  await button(page, 'Choose as the result').last().click();
  await expect(page.locator('.dates li').filter({ hasText: 'Chosen' })).toHaveText([/ 20 /]);
  await expect(button(page, /Best/)).toHaveCount(0);
  await expect(page.getByRole('region', { name: 'Result' }).locator('strong')).toHaveText(/ 20 /);
  await button(page, 'Edit').click();
  await expect(button(page, 'Poll options')).toBeHidden();
  expect(ana.writer.errors).toEqual([]);
});

test('a file is renamed, filed and found; a pasted invitation opens; missing code is reported @slow', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext(options);
  await context.addInitScript(() => {
    // As in WebKit's private windows.
    const put = Reflect.get(IDBObjectStore.prototype, 'put');
    IDBObjectStore.prototype.put = function (value, key) {
      if (value instanceof Blob) throw new DOMException('no Blob', 'UnknownError');
      return put.call(this, value, key);
    };
  });
  const ana = await Writer.open(context, server.url, 'Ana');
  const { page } = ana;
  await ana.type('# Plan\n');
  await attach(ana, sample('scan.pdf', 5000));
  await choose(page, 'New document', 'New folder…');
  await page.getByLabel('Name of the folder').fill('Club');
  await button(page, 'Create').click();
  await choose(page, 'scan.pdf: more', 'Rename…');
  await page.getByLabel('Name of the file').fill('Statutes');
  await button(page, 'Rename').click();
  await choose(page, 'Statutes.pdf: more', 'Move to folder…');
  await page.getByRole('combobox', { name: 'Folder' }).selectOption('Club');
  await button(page, 'Move').click();
  await choose(page, 'Club: more', 'New here…');
  await button(page, 'Create').click();
  await choose(page, 'Untitled: more', 'Duplicate');
  await expect(page.getByRole('listitem', { level: 2 })).toContainText([
    'Statutes.pdf',
    'Untitled',
    'Untitled',
  ]);
  await context.route('**/assets/content-*', route => route.fulfill({ status: 404 }));
  await choose(page, 'New document', 'Board');
  await expect(page.getByText('That part of Peerloom didn’t load')).toBeVisible();
  await context.unrouteAll();

  const { page: app } = await Writer.open(await browser.newContext(options), server.url, 'Bo');
  await app.getByRole('link', { name: 'Spaces' }).click();
  await app.getByLabel('Paste an invitation').fill(`Join us: ${await ana.shareLink()}.`);
  await look(app, 'invitation');
  await button(app, 'Join').click();
  await button(app, 'Statutes.pdf').waitFor();
  await look(app, 'folder');
  await app.getByRole('searchbox').fill('statutes');
  await app.getByRole('link', { name: 'Statutes.pdf' }).click();
  await expect(app.getByRole('dialog').getByRole('group', { name: 'Statutes.pdf' })).toBeVisible();
});

test('a slot that is moved onto an hour which someone else has added and booked is confirmed once @slow', async ({
  browser,
  server,
}) => {
  const first = await Writer.open(await browser.newContext(options), server.url, 'Ana');
  const link = await first.shareLink();
  const ana = new Booker(first, 'Ana');
  const add = async (booker: Booker, hours: string): Promise<void> => {
    await booker.offer(`3 April 2038 ${hours}`);
    await button(booker.page, 'Add 1 date').click();
  };
  await ana.makeSheet('Hall');
  await add(ana, '17:00-20:00');
  const second = await Writer.open(await browser.newContext(options), link, 'Bo');
  const bo = new Booker(second, 'Bo');
  await bo.go('Hall');
  await expect(bo.slot('17:00')).toBeVisible();
  await second.switchNetwork(false);
  await add(ana, '18:00-20:00');
  await ana.book('Sat 3 Apr 2038, 18:00');
  await expect(ana.slot('18:00')).toContainText([/17:00[^]*Overlaps.*booked by Ana/, 'Confirmed']);
  await button(bo.page, 'Edit').click();
  await choose(bo.page, /17:00.*more/, 'Edit…');
  await bo.page.getByLabel('From', { exact: true }).fill('18:00');
  await bo.page.getByLabel('To', { exact: true }).fill('20:00');
  await button(bo.page, 'Save').click();
  await bo.book('Sat 3 Apr 2038, 18:00');
  await second.switchNetwork(true);
  await expect(bo.slot('18:00')).toContainText(['Taken by Ana']);
  for (const booker of [ana, bo]) await expect(booker.slot(':00')).toHaveCount(1);

  // A booked slot that moves away leaves its hour free at once.
  await choose(ana.page, /18:00.*more/, 'Edit…');
  await ana.page.getByLabel('From', { exact: true }).fill('16:00');
  await button(ana.page, 'Save').click();
  await expect(bo.slot('16:00')).toBeVisible();
  await add(bo, '18:00-20:00');
  await button(bo.page, /^Book .*18:00/).click();
  await expect(bo.slot('Confirmed')).toContainText('18:00');
});

test('overlapping slots are pointed out, and a monthly date follows its first day @rest', async ({
  browser,
  server,
}) => {
  const ana = new Booker(await Writer.open(await browser.newContext(options), server.url, 'Ana'), 'Ana');
  const { page } = ana;
  await ana.makeSheet('Hall');
  for (const hours of ['18:00–19:00', '19:00–20:00']) {
    await ana.offer(`Court 2 3 April 2038 ${hours}`);
    await button(page, 'Add 1 date').click();
    await ana.book(`Court 2, Sat 3 Apr 2038, ${hours}`);
  }
  await choose(page, /18:00–.*more/, 'Edit…');
  await page.getByLabel('From', { exact: true }).fill('19:30');
  await expect(page.getByRole('dialog')).toContainText(/19:30–20:30[^]*overlaps/);
  await look(page, 'overlap');
  await button(page, 'Save').click();
  await button(page, 'Change it anyway').click();
  await expect(page.getByText(/^Overlaps .* which is booked by Ana/)).toHaveCount(2);

  await button(page, 'Dates…').first().click();
  await page.getByLabel('Repeat').check();
  for (const [day, name] of [
    ['2038-04-06', 'first Tuesday'],
    ['2038-04-14', 'second Wednesday'],
  ] as const) {
    await page.getByLabel('First day').fill(day);
    await page.getByLabel('How often').selectOption({ label: `Monthly on the ${name}` });
  }
  await page.getByLabel('Last day').fill('2038-05-31');
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveText([/Wed.*14/, /Wed.*12/]);
});
