/**
 * A club's week, on devices in three time zones. With PEERLOOM_SHOTS=DIR each new screen is saved
 * there, light and dark.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { BrowserContextOptions, Page } from '@playwright/test';
import ical from 'node-ical';
import { attach, sample } from '../documents/attached.ts';
import { axeSource, faultsOf } from '../support/axe.ts';
import { Booker, errorsOf } from './booking.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const box = (page: Page, name: string) => page.getByRole('textbox', { name, exact: true });
const rail = (page: Page) => page.getByRole('navigation', { name: 'Documents' });
const lines = (page: Page) => page.locator('ws-bookings .bookable');

async function showRail(page: Page): Promise<void> {
  if (!(await rail(page).isVisible())) await button(page, 'Documents').click();
}
async function go(page: Page, name: string): Promise<void> {
  await showRail(page);
  await rail(page).getByRole('link', { name }).click();
}
async function enter(page: Page, name: string, text: string): Promise<void> {
  await box(page, name).fill(text);
  await box(page, name).press('Enter');
}
async function choose(page: Page, menu: string | RegExp, item: string): Promise<void> {
  await button(page, menu).click();
  await page.getByRole('menuitem', { name: item }).click();
}
async function paste(page: Page, name: string, text: string): Promise<void> {
  await box(page, name).evaluate((field, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, cancelable: true }));
  }, text);
}
/** The file, and its start and end times as a second parser reads them. */
async function calendar(page: Page, download: () => Promise<void>) {
  const [file] = await Promise.all([page.waitForEvent('download'), download()]);
  const text = await readFile(await file.path(), 'utf8');
  const events = Object.values(ical.sync.parseICS(text)).flatMap(one =>
    one?.type === 'VEVENT' ? [one] : [],
  );
  return {
    text,
    times: events.map(({ start, end }) => [start, end].map(at => at?.toISOString().slice(0, 16)).join(' ')),
  };
}
async function look(page: Page, name: string): Promise<void> {
  const folder = process.env.PEERLOOM_SHOTS;
  if (await page.evaluate(() => !('axe' in globalThis))) await page.evaluate(axeSource);
  for (const colorScheme of folder === undefined ? (['light'] as const) : (['dark', 'light'] as const)) {
    await page.emulateMedia({ colorScheme });
    if (folder !== undefined)
      await page.screenshot({ path: join(folder, `${name}-${colorScheme}.png`), animations: 'disabled' });
    expect(await faultsOf(page, name)).toEqual([]);
  }
}

test('a club plans a date, books, waits, assigns cards, and finds what is new after being away @rest', async ({
  browser,
  server,
}) => {
  test.slow();
  const open = async (url: string, name: string, options: BrowserContextOptions) =>
    new Booker(
      await Writer.open(await browser.newContext({ reducedMotion: 'reduce', ...options }), url, name),
      name,
    );
  const anaBooks = await open(server.url, 'Ana', { timezoneId: 'Europe/Berlin' });
  const ana = anaBooks.page;

  // A poll from the first screen, with dates from a pasted list.
  await look(ana, 'welcome');
  await button(ana, 'Poll').click();
  await enter(ana, 'Name of the poll', 'Season opening');
  await paste(ana, 'Add an answer', '3/4/2038 18:00-20:00\n10/4/2038 18:00-20:00');
  await expect(ana.getByText('What does 3/4/2038 mean?')).toBeVisible();
  await expect(ana.getByRole('dialog').getByRole('button', { name: 'Add', exact: true })).toBeDisabled();
  await ana.getByRole('radio', { name: '3 April' }).check();
  await look(ana, 'ambiguous');
  await button(ana, 'Add 2 dates').click();
  await button(ana, /^Yes: Sat 3 Apr/).click();
  await button(ana, /^Yes: Sat 10 Apr/).click();

  // The invitation opens the poll, also on a phone.
  await button(ana, 'Share').click();
  await expect(ana.getByText('Anyone with the link can read and edit everything')).toBeVisible();
  const link = await box(ana, 'Invitation link').inputValue();
  await look(ana, 'share');
  await ana.keyboard.press('Escape');
  const boBooks = await open(link, 'Bo', { timezoneId: 'America/New_York' });
  const bo = boBooks.page;
  const cleoContext = await browser.newContext({
    ...phone,
    reducedMotion: 'reduce',
    timezoneId: 'Australia/Sydney',
  });
  let cleo = await cleoContext.newPage();
  await cleo.goto(link);
  for (const now of ['Answer', 'Yes', 'If need be'])
    await button(cleo, new RegExp(`^${now}: Sun 4 Apr`)).click();
  await cleo.getByRole('textbox', { name: 'What should others call you?' }).fill('Cleo');
  await cleo.keyboard.press('Enter');
  for (const now of ['Answer', 'Yes']) await button(cleo, `${now}: Sun 11 Apr 2038, 02:00–04:00`).click();
  await expect(ana.getByText('Not answered yet: Bo')).toBeVisible();
  await go(bo, 'Season opening');
  await button(bo, 'Yes: Sat 10 Apr 2038, 12:00–14:00').click();
  await expect(button(cleo, /Best 2 yes · 1 if need be/)).toBeVisible();
  await look(cleo, 'poll-phone');
  await button(ana, /Best/).click();
  await expect(ana.getByRole('definition')).toHaveText([/^(You, Bo|Bo, You)$/, 'Cleo']);
  await look(ana, 'poll');
  await choose(ana, 'Poll options', 'Close poll');
  await expect(bo.getByText('Ana closed this poll.')).toBeVisible();
  await expect(button(bo, /^Yes: /)).toHaveCount(0);
  await expect(button(bo, /Chosen/)).toContainText('10 Apr 2038');
  expect((await calendar(bo, () => button(bo, 'Add to calendar').click())).times).toEqual([
    '2038-04-10T16:00 2038-04-10T18:00',
  ]);
  await look(ana, 'poll-closed');
  await button(ana, 'Open sign-up…').click();
  await ana.getByRole('spinbutton', { name: 'Places' }).fill('2');
  await look(ana, 'to-slot');
  await button(ana, 'Add slot').click();
  await enter(ana, 'Name of the booking sheet', 'Court');

  // New York changes its clocks on 14 March, Berlin on 28 March, Sydney on 4 April.
  await enter(ana, 'Add what can be booked', 'Every Saturday from 9 to 11, each hour, until 10 April 2038');
  await ana.getByLabel('First day').fill('2038-03-13');
  await look(ana, 'series');
  await button(ana, 'Add 10 dates').click();
  await expect(box(ana, 'Add what can be booked')).toHaveValue('');
  for (const page of [bo, cleo]) await go(page, 'Court');
  const mornings = (page: Page) => page.locator('ws-bookings .day li:first-child .hours');
  const hours = (...starts: number[]) => starts.map(start => new RegExp(`^0?${String(start)}:00`));
  await expect(mornings(ana)).toHaveText(hours(9, 9, 9, 9, 9));
  await expect(mornings(bo)).toHaveText(hours(3, 4, 4, 3, 3));
  await expect(mornings(cleo)).toHaveText(hours(19, 19, 19, 18, 17, 2));
  await expect(ana.getByText(/confirms? bookings/)).toBeHidden();

  // Bookings, with names, a limit and a waiting list.
  const slot = 'Sat 13 Mar 2038, 09:00–10:00 (Berlin)';
  await boBooks.book(slot);
  await expect(lines(bo).first()).toContainText('Confirmed');
  await button(bo, /^Sign up: /).click();
  await expect(ana.getByRole('list', { name: 'Who has one' })).toContainText('Bo');
  await choose(ana, 'Sheet options', 'Limit per person…');
  await ana.getByRole('spinbutton', { name: 'Bookings per person' }).fill('2');
  await ana.keyboard.press('Enter');
  await expect(bo.getByText('You’ve reached that limit.')).toBeVisible();
  await expect(button(bo, /^Book Sat 20 Mar 2038, 09/)).toBeDisabled();
  await button(cleo, `Join waiting list: ${slot}`).click();
  await expect(lines(bo).first()).toContainText('Waiting list: 1. Cleo');
  await look(cleo, 'sheet-phone');
  await box(bo, 'Name of the booking sheet').scrollIntoViewIfNeeded();
  await look(bo, 'sheet');
  const mine = await calendar(bo, () => choose(bo, 'Sheet options', 'Download my bookings'));
  expect(mine.times).toEqual(['2038-03-13T08:00 2038-03-13T09:00', '2038-04-10T16:00 2038-04-10T18:00']);
  const whole = await calendar(ana, () => choose(ana, 'Sheet options', 'Download all dates'));
  expect(whole.times.map(time => time.slice(5, 13)).slice(4, 8)).toEqual([
    '03-27T08',
    '03-27T09',
    '04-03T07',
    '04-03T08',
  ]);
  for (const page of [ana, cleo]) {
    await button(page, 'Week').click();
    await page.getByRole('group', { name: 'Sat 13 Mar 2038' }).getByRole('button').last().click();
    await expect(lines(page)).toHaveCount(1);
    await look(page, page === ana ? 'week' : 'week-phone');
  }
  await button(ana, 'Next week').click();
  await expect(ana.getByRole('group', { name: 'Sat 20 Mar 2038' }).getByRole('button')).toHaveCount(2);
  await button(cleo, 'Edit').click();
  await button(cleo, 'Dates…').click();
  await cleo.getByRole('checkbox', { name: 'Repeat' }).check();
  await look(cleo, 'series-phone');
  await button(cleo, 'Cancel').click();

  // Cleo goes away.
  const address = cleo.url();
  await cleo.close();
  await button(bo, `Cancel: ${slot}`).click();
  await expect(lines(bo).first().locator('.owner')).toContainText('Cleo');
  for (const name of ['Later', 'Jobs']) {
    await choose(ana, 'New document', 'Board');
    await expect(box(ana, 'Name of the board')).toHaveValue('');
    await enter(ana, 'Name of the board', name);
  }
  for (const title of ['Nets', 'Lines', 'Roof', 'Posters']) await enter(ana, 'Add a card to To do', title);
  await button(ana, 'Nets').click();
  await ana.getByRole('dialog').locator('.face', { hasText: 'Cleo' }).click();
  await ana.getByLabel('Due').fill('2038-03-12');
  await enter(ana, 'Comment', '@Cleo they are in the shed');
  await look(ana, 'card');
  await ana.keyboard.press('Escape');
  await button(ana, 'Posters').click();
  await button(ana, 'Archive').click();
  await button(ana, 'Roof').click();
  await button(ana, 'Move to…').click();
  await button(ana, 'Move').click();
  await expect(ana.locator('ws-board .card .title')).toHaveText(['Nets', 'Lines']);
  await choose(ana, 'Filter cards', 'Person: Cleo');
  await expect(ana.locator('ws-board .card .title')).toHaveText(['Nets']);
  await look(ana, 'board');
  await go(bo, 'Later');
  await expect(button(bo, 'Roof')).toBeVisible();
  await choose(bo, 'New document', 'Poll');
  await enter(bo, 'Name of the poll', 'Next time');
  // A calendar file becomes dates again, at the same instants.
  await button(bo, 'Dates…').click();
  await bo
    .getByRole('dialog')
    .locator('[type=file]')
    .setInputFiles({ name: 'court.ics', mimeType: 'text/calendar', buffer: Buffer.from(mine.text) });
  await button(bo, 'Add 2 dates').click();
  await expect(button(bo, 'Yes: Court, Sat 13 Mar 2038, 03:00–04:00')).toBeVisible();

  // She comes back.
  cleo = await cleoContext.newPage();
  await cleo.goto(address);
  await box(cleo, 'Name of the booking sheet').waitFor();
  await showRail(cleo);
  await expect(rail(cleo).getByRole('link', { name: 'Later' })).toHaveAccessibleDescription('Changed');
  await expect(rail(cleo).getByRole('link', { name: 'Jobs' })).toHaveAccessibleDescription('2 new');
  await button(cleo, 'What’s new 5').waitFor();
  await look(cleo, 'rail-phone');
  await button(cleo, 'What’s new 5').click();
  for (const said of [
    'You moved up from the waiting list',
    'Ana assigned you a card',
    'Ana mentioned you',
    'Bo started a poll',
  ])
    await expect(cleo.getByRole('dialog').getByText(said)).toBeVisible();
  await look(cleo, 'news-phone');
  await cleo.getByText('Ana mentioned you').click();
  await expect(cleo.getByRole('dialog', { name: 'Card' })).toContainText('they are in the shed');
  await look(cleo, 'card-phone');
  await cleo.keyboard.press('Escape');
  await look(cleo, 'board-phone');
  await showRail(cleo);
  await button(cleo, 'What’s new 3').click();
  await button(cleo, 'Mark all as seen').click();
  await expect(button(cleo, /^What’s new/)).toBeHidden();
  await button(ana, /^What’s new/).click();
  await look(ana, 'news');
  expect(errorsOf([anaBooks, boBooks])).toEqual([]);
});

test('a comment is counted until it is read, a mention notifies, and a first copy is not marked @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('# Plan');
  const context = await browser.newContext();
  await context.addInitScript(() => {
    // A headless browser has no notifications, and each of its pages has the focus.
    const shown: string[] = [];
    class Recorded extends EventTarget {
      static permission = 'granted';
      static requestPermission = () => Promise.resolve('granted');
      constructor(title: string) {
        super();
        shown.push(title);
      }
    }
    Object.assign(globalThis, { Notification: Recorded, shown });
    document.hasFocus = () => false;
  });
  // On a slow line the comment arrives before the panels, and the code that finds it.
  let loadNews = (): void => undefined;
  const commented = new Promise<void>(resolve => (loadNews = resolve));
  await context.route('**/{beside,ws-news}-*.js', route => commented.then(() => route.continue()));
  const bo = await Writer.open(context, await ana.shareLink(), 'Bo');
  await bo.shows('# Plan');
  expect(await bo.page.locator('.cm-fresh').count()).toBe(0);
  await ana.editor.press('ControlOrMeta+End');
  await ana.page.keyboard.press('Shift+ArrowLeft');
  await ana.page.keyboard.press('Shift+F2');
  await box(ana.page, 'Your comment').fill('Which one?');
  await box(ana.page, 'Your comment').press('Control+Enter');
  await expect(bo.editor.locator('.cm-comment')).toBeVisible();
  loadNews();
  await expect(bo.page.getByRole('tab', { name: 'Comments' })).toHaveAccessibleDescription('1 unread');
  await button(bo.page, 'What’s new 1').click();
  await bo.page.getByRole('checkbox', { name: /^Notify me/ }).check();
  await bo.page.keyboard.press('Escape');
  await bo.beside('Comments');
  await expect(button(bo.page, /^What’s new/)).toBeHidden();
  await ana.append('\nAsk @Bo ');
  await expect.poll(() => bo.page.evaluate('shown')).toEqual(['Ana mentioned you']);
});

test('folders by keyboard and by drag, a table cell, the trash, and removing the space from a device @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext({ reducedMotion: 'reduce' }), server.url, 'Ana');
  const { page } = ana;
  const remove = 'Remove this space from this device…';
  await ana.editor.focus();
  await page.keyboard.insertText('# Plan\n\n| Who | What |\n| --- | --- |\n| Ana |  |\n\nEnd');
  await page.getByRole('link', { name: 'Settings' }).click();
  await button(page, remove).click();
  await expect(page.getByText('This is the last copy')).toBeVisible();
  await look(page, 'remove');
  await button(page, 'Keep it').click();
  await go(page, 'Plan');
  const link = await ana.shareLink();
  const bo = await Writer.open(await browser.newContext(), link, 'Bo');
  await ana.editor.press('ControlOrMeta+End');
  await page.locator('.md-table-box td').last().click();
  await page.keyboard.type('Oars');
  await expect(bo.page.locator('.md-table-box td').last()).toHaveText('Oars');
  await look(page, 'table');

  for (const name of ['Boats', 'Club']) {
    await choose(page, 'New document', 'New folder…');
    await enter(page, 'Name of the folder', name);
  }
  for (const name of ['Jobs', 'Old']) {
    await choose(page, 'New document', 'Board');
    await expect(box(page, 'Name of the board')).toHaveValue('');
    await enter(page, 'Name of the board', name);
  }
  await button(page, 'Jobs: more').press('Enter');
  await page.getByRole('menuitem', { name: 'Move to folder…' }).press('Enter');
  await page.getByRole('combobox', { name: 'Folder' }).press('ArrowDown');
  await button(page, 'Move').press('Enter');
  await button(page, 'Boats').dragTo(button(page, 'Club'));
  await rail(page).getByRole('link', { name: 'Plan' }).dragTo(button(page, 'Club'));
  await choose(page, 'Old: more', 'Delete');
  const rows = (one: Page) => rail(one).locator('.documents .title');
  await expect(rows(bo.page)).toHaveText(['Club', 'Boats', 'Jobs', 'Plan']);
  await rail(page).getByText('Deleted').click();
  await look(page, 'folders');
  await button(page, 'Empty the trash…').click();
  await expect(page.getByText('the history on every member’s device')).toBeVisible();
  await button(page, 'Empty the trash').click();
  await expect(rail(bo.page).getByText('Deleted')).toBeHidden();
  await button(page, 'Boats').press('ArrowLeft');
  await expect(rows(page)).toHaveText(['Club', 'Boats', 'Plan']);

  const stored = (spaceId: string) =>
    bo.page.evaluate(async id => {
      const names = [
        ...(await indexedDB.databases()).map(({ name = '' }) => name),
        ...Object.keys(localStorage),
      ];
      return names.filter(name => name.includes(id));
    }, spaceId);
  const spaceId = await page.evaluate(() => String(globalThis.peerloom?.session.spaceId));
  const before = await bo.replicaId();
  await bo.page.getByRole('link', { name: 'Settings' }).click();
  await button(bo.page, remove).click();
  await expect(bo.page.getByText('The others keep their copies')).toBeVisible();
  await button(bo.page, 'Remove it').click();
  await expect(bo.page.getByRole('region', { name: 'Getting started' })).toBeVisible();
  expect(await stored(spaceId)).toEqual([`peerloom/removed/${spaceId}`]);
  await bo.page.goto(link);
  await expect(rows(bo.page)).toHaveText(['Club', 'Boats', 'Jobs', 'Plan']);
  expect(await bo.replicaId()).not.toBe(before);
  expect(ana.errors).toEqual([]);
});

test('removing a space names the files that only this device has, and deletes them @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const { page } = ana;
  await attach(ana, sample('plan.pdf', 5000));
  await expect(page.getByRole('button', { name: 'Files 1 to be copied' })).toBeVisible();
  const spaceId = await page.evaluate(() => String(globalThis.peerloom?.session.spaceId));
  await page.getByRole('link', { name: 'Settings' }).click();
  await button(page, 'Remove this space from this device…').click();
  await expect(page.getByText('No other device has “plan.pdf”')).toBeVisible();
  await button(page, 'Remove it').click();
  await expect(page.getByRole('region', { name: 'Getting started' })).toBeVisible();
  expect(JSON.stringify(await page.evaluate(() => indexedDB.databases()))).not.toContain(spaceId);
});
