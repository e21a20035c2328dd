/** A parents' evening on phones, from an empty browser to the list on the door. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import {
  ask,
  button,
  cancel,
  choose,
  comesToSay,
  look,
  main,
  makeLink,
  member,
  ownBookings,
  phone,
} from './guest-screens.ts';
import { expect, test } from '../support/test.ts';

const teachers = ['Ms Lind', 'Mr Okoye', 'Dr Weiß', 'Mx Tran'];
const dialog = (page: Page) => page.getByRole('dialog');
const time = (page: Page, teacher: string, from: string) =>
  button(page, new RegExp(`^Book: ${teacher}.*, ${from}`));
const slotMenu = (teacher: string, from: string) => new RegExp(`^${teacher}.* ${from}–.*: more`);

async function download(page: Page, act: () => Promise<unknown>): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), act()]);
  return readFile(await file.path(), 'utf8');
}
const book = (page: Page, name: string, teacher: string, from: string, reply = ''): Promise<void> =>
  ask(page, name, `${teacher}.*, ${from}`, reply);

test('four teachers, a family, a caller, a cancellation, a moved time, and a page for each door @rest', async ({
  browser,
  plainServer,
}) => {
  test.slow();
  let ana = await phone(browser, plainServer.url);
  const presses = [
    () => button(ana, /^Documents/).tap(),
    () => button(ana, 'New document').tap(),
    () => ana.getByRole('menuitem', { name: 'Bookings' }).tap(),
    () => ana.getByRole('textbox', { name: 'Name of the booking sheet' }).fill('Parents’ evening'),
    () => button(ana, 'Dates…').tap(),
    () => ana.getByLabel('Date', { exact: true }).fill('2038-03-18'),
    () => ana.getByLabel('Names').fill(teachers.join(', ')),
    () => ana.getByLabel('From', { exact: true }).fill('16:00'),
    () => ana.getByLabel('To', { exact: true }).fill('19:00'),
    () =>
      ana
        .getByLabel('Length of each')
        .fill('10')
        .then(() => look(ana, 'evening-dates')),
    () => button(ana, 'Add 72 dates').tap(),
    () => button(ana, 'Share').tap(),
    () => look(ana, 'evening-share').then(() => button(ana, 'Copy guest link').tap()),
  ];
  expect(presses.length).toBeLessThanOrEqual(15);
  for (const press of presses) await press();
  await expect(dialog(ana)).toContainText(/Set up a recovery code.*Link copied/s);
  const link = await ana.evaluate(() => navigator.clipboard.readText());
  await look(ana, 'evening-link');
  await ana.keyboard.press('Escape');
  await button(ana, 'Skip').tap();
  await ana.getByRole('textbox', { name: 'Description' }).fill('Main building, first floor');
  await choose(ana, 'Sheet options', 'Ask a question…');
  await ana.getByLabel('Question', { exact: true }).fill('What is it about?');
  await button(ana, 'Save').tap();
  await expect(dialog(ana)).toHaveCount(0);
  await expect(ana.locator('ws-question')).toHaveCount(0);
  await expect(ana.locator('ws-guest-bar')).toContainText('Guests see the latest version');
  const address = ana.url();
  await ana.close();

  const dad = await phone(browser, link);
  await look(dad, 'evening-guest');
  await book(dad, 'Mia', 'Ms Lind', '16:00', '=1+1 <b>marks</b>');
  await button(dad, 'Answer for someone else').tap();
  await time(dad, 'Mx Tran', '16:00').tap();
  await expect(dialog(dad)).toContainText('Mia has already asked for a place at that time');
  await look(dad, 'evening-clash');
  await button(dad, 'Close').tap();
  await book(dad, 'Tom', 'Mx Tran', '16:10');
  await expect(ownBookings(dad).getByText('You are first in line')).toHaveCount(2);
  await expect(dad.getByRole('status').getByText('You are first in line')).toBeInViewport();
  await look(dad, 'evening-sent');
  expect(await dad.evaluate(() => document.documentElement.scrollHeight / innerHeight)).toBeLessThanOrEqual(
    4,
  );
  const mum = await phone(browser, link);
  await book(mum, 'Una', 'Ms Lind', '16:00');
  await expect(ownBookings(mum)).toContainText('Others have asked too');
  await book(mum, 'Una', 'Dr Weiß', '17:00');

  ana = await ana.context().newPage();
  await ana.goto(address);
  await expect(ana.locator('.no-place')).toContainText('Una (guest): Ms Lind');
  for (const [name, from] of [
    ['Leo Gran', '16:00'],
    ['Ivy Shah', '16:10'],
  ] as const) {
    await choose(ana, slotMenu('Mr Okoye', from), 'Book for someone…');
    await ana.getByLabel('Their name').fill(name);
    if (from === '16:00') await look(ana, 'evening-for-someone');
    await button(ana, 'Book').tap();
  }
  await expect(main(ana)).toContainText('5 bookings');
  await comesToSay(dad, 'Confirmed');
  const calendar = async (): Promise<string> => {
    await ownBookings(dad)
      .getByRole('button', { name: /Ms Lind/ })
      .tap();
    const file = await download(dad, () => button(dad, 'Add to calendar').tap());
    await button(dad, 'Close').tap();
    return file;
  };
  const before = await calendar();
  await choose(ana, slotMenu('Ms Lind', '16:00'), 'Edit…');
  await ana.getByLabel('From', { exact: true }).fill('19:00');
  await button(ana, 'Save').tap();
  await dialog(ana)
    .getByRole('button', { name: /^(Move|Change|Rename)/ })
    .tap();
  await choose(ana, 'Sheet options', 'Close sign-up');
  await look(ana, 'evening-sheet');

  await comesToSay(mum, 'Sign-up is closed.');
  await expect(button(mum, /^Book/)).toHaveCount(0);
  await cancel(mum, 'Dr Weiß');
  await expect(main(ana)).toContainText('4 bookings');
  await comesToSay(dad, 'The time has changed');
  await expect(ownBookings(dad).getByText('19:00')).toBeInViewport();
  await button(dad, 'Copy my link: Tom').tap();
  await look(dad, 'evening-moved');
  await expect(
    ownBookings(await phone(browser, await dad.evaluate(() => navigator.clipboard.readText()))),
  ).toContainText(/Tom.*Mx Tran/s);
  const after = await calendar();
  const valuesOf = (name: string) => [before, after].map(file => file.split(`${name}:`)[1]!.split('\r')[0]);
  expect(new Set(valuesOf('UID')).size).toBe(1);
  expect(Number(valuesOf('SEQUENCE')[1])).toBeGreaterThan(Number(valuesOf('SEQUENCE')[0]));
  expect(after).toMatch(/DTSTART:20380318T180000Z.*DESCRIPTION:Main building/s);

  const csv = await download(ana, () => choose(ana, 'Sheet options', 'Download the bookings'));
  expect(csv.trim().split('\r\n')).toEqual([
    'Date,Start,End,Slot,Person,Answer',
    '2038-03-18,16:00,16:10,Mr Okoye,Leo Gran,',
    '2038-03-18,16:10,16:20,Mr Okoye,Ivy Shah,',
    '2038-03-18,16:10,16:20,Mx Tran,Tom,',
    `2038-03-18,19:00,19:10,Ms Lind,Mia,"'=1+1 <b>marks</b>"`,
  ]);
  const [workbook] = await Promise.all([
    ana.waitForEvent('download'),
    choose(ana, 'Sheet options', 'Download bookings for Excel'),
  ]);
  expect(workbook.suggestedFilename()).toMatch(/\.xlsx$/);
  const parts = Object.values(unzipSync(await readFile(await workbook.path())))
    .map(part => strFromU8(part))
    .join();
  for (const cell of ['Person', '2038-03-18', '19:10', 'Ivy Shah', '=1+1 &lt;b&gt;marks&lt;/b&gt;'])
    expect(parts).toContain(`>${cell}</t>`);
  await ana.evaluate(() => void (window.print = () => undefined));
  await choose(ana, 'Sheet options', 'Print a page for each name');
  await expect(ana.locator('.print-sheet h1')).toHaveText(teachers.toSorted());
  await expect(ana.locator('.print-sheet table')).toHaveText([
    /^[^(]*$/,
    /16:10\s*Leo Gran.*16:20\s*Ivy Shah/s,
    /19:10\s*Mia/,
    /16:20\s*Tom/,
  ]);
  await expect(ana.locator('.print-sheet tbody tr')).toHaveCount(72);
  const folder = process.env.PEERLOOM_SHOTS;
  const pdf = await ana.pdf({ format: 'A4', ...(folder && { path: `${folder}/doors.pdf` }) });
  expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(4);

  await button(ana, /^Documents/).tap();
  await button(ana, /^What’s new/).tap();
  await expect(dialog(ana).last()).toContainText(
    /Una \(guest\) cancelled\s+Dr Weiß.*Mia \(guest\) booked\s+Ms Lind/s,
  );
  await look(ana, 'evening-news');
});

test('a poll keeps unsent ticks, counts “none of these”, and takes an answer by phone @rest', async ({
  browser,
  plainServer,
}) => {
  const { page } = await member(browser, plainServer.url, 'Ana');
  await choose(page, 'New document', 'Poll');
  await page.getByRole('textbox', { name: 'Name of the poll' }).fill('Outing');
  for (const title of ['Zoo', 'Lake', 'Hill', 'Farm', 'Museum', 'Pool', 'Castle']) {
    await page.getByRole('textbox', { name: 'Add an answer' }).fill(title);
    await page.keyboard.press('Enter');
  }
  await choose(page, /options/, 'Answer for someone…');
  await page.getByLabel('Their name').fill('Leo');
  await dialog(page).getByLabel('Lake').check();
  await look(page, 'poll-for-someone');
  await button(page, 'Save').click();
  await expect(button(page, /^Lake.*Leo \(guest\)/)).toBeVisible();

  const pia = await phone(browser, await makeLink(page, 'Outing'));
  await pia.getByLabel('Your name').fill('Pia');
  await expect(button(pia, 'Send')).toBeInViewport({ ratio: 0.99 });
  await button(pia, 'Send').tap();
  await expect(main(pia)).toContainText('Choose an answer');
  await pia.getByLabel('Zoo').check();
  await pia.reload();
  await expect(pia.getByLabel('Zoo')).toBeChecked();
  await look(pia, 'poll-unsent');
  await pia.getByLabel('None of these').check();
  await button(pia, 'Send').tap();
  await expect(main(page)).toContainText(/2 people answered.*None of these: Pia \(guest\)/s);
  await page.getByRole('link', { name: 'Settings' }).click();
  await expect(page.locator('ws-safety')).toContainText('You would lose this space.');
});

test('a tab that shows another space confirms a guest, and marks the space @rest', async ({
  browser,
  plainServer,
}) => {
  const ana = await member(browser, plainServer.url, 'Ana');
  const { page } = ana;
  await ana.makeSheet('Shifts');
  await ana.offer('Grill');
  const pia = await phone(browser, await makeLink(page, 'Shifts'));
  await page.getByRole('link', { name: 'Spaces' }).first().click();
  await page.getByText('New space', { exact: true }).click();
  const club = page.locator('ws-other-spaces').getByRole('link').first();
  await expect(club).toBeVisible();
  // After the first visit, only the inbox changes.
  await expect
    .poll(() =>
      page.evaluate(() =>
        Object.entries(localStorage).some(
          ([key, mark]) => key.startsWith('peerloom mailbox ') && mark !== '',
        ),
      ),
    )
    .toBe(true);
  await ask(pia, 'Pia', 'Grill');
  await page.reload();
  await comesToSay(pia, 'Confirmed');
  await expect(club).toHaveAttribute('aria-description', /./);
});
