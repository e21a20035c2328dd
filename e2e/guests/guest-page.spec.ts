/** The guests' page on phones, from an empty browser: a festival, a potluck and a season of a boat. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import {
  addDates,
  ask,
  askQuestion,
  button,
  cancel,
  choose,
  comesToSay,
  look,
  main,
  member,
  ownBookings,
  phone,
  slot,
} from './guest-screens.ts';
import { expect, test } from '../support/test.ts';
import { openShareOptions } from '../support/writer.ts';

const dialog = (page: Page) => page.getByRole('dialog');
const iPhone =
  'Mozilla/5.0 (iPhone; CPU iPhone OS 16_7 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko)';

async function makeSheet(page: Page, title: string, description: string): Promise<void> {
  await button(page, /^Documents/).tap();
  await choose(page, 'New document', 'Bookings');
  await page.getByRole('textbox', { name: 'Name of the booking sheet' }).fill(title);
  await page.getByRole('textbox', { name: 'Description' }).fill(description);
}
async function shareLink(page: Page, prepare?: () => Promise<void>): Promise<string> {
  await button(page, 'Share').tap();
  await prepare?.();
  await button(page, 'Copy guest link').tap();
  await expect(dialog(page).last()).toContainText('Guests see the latest version');
  const link = await page.getByRole('textbox', { name: 'Guest link' }).inputValue();
  await page.keyboard.press('Escape');
  return link;
}
async function actFor(page: Page, menu: RegExp, item: string, name: string): Promise<void> {
  await choose(page, menu, item);
  await page.getByLabel('Their name').fill(name);
  await page.keyboard.press('Enter');
  await expect(main(page)).toContainText(`${name} (guest)`);
}

test('[GUEST23] a festival with 48 shifts: one is full, two wait for it, and one drops out @rest', async ({
  browser,
  plainServer,
}) => {
  test.slow();
  const { page: ana, writer } = await member(browser, plainServer.url, 'Ana', { hasTouch: true });
  await ana.setViewportSize({ width: 390, height: 844 });
  await makeSheet(
    ana,
    'Festival shifts',
    'Three days by the river. Each shift earns you a warm meal and a day ticket.',
  );
  const days = { Date$: '2038-07-09', Until: '2038-07-11', Names: 'Bar, Gate, Kitchen, Stage', Places: '2' };
  await addDates(ana, { ...days, From$: '10:00', To$: '02:00', Length: '240' }, 48);
  await askQuestion(ana, 'Have you worked at a bar before?', false);
  const link = await shareLink(ana, async () => {
    const line = ana.getByLabel('Guests read above the title');
    await expect(line).toHaveValue('Ana invites you');
    await line.fill('Ana invites you · Riverside Festival');
    await look(ana, 'festival-link');
  });

  // The text does not wait for a font.
  const pia = await phone(browser, 'about:blank');
  let sendFonts = (): void => undefined;
  const fonts = new Promise<void>(resolve => (sendFonts = resolve));
  await pia.route(/woff2$/, route => fonts.then(() => route.continue()));
  await pia.goto(link, { waitUntil: 'commit' });
  await expect(main(pia)).toContainText('Ana invites you · Riverside Festival');
  expect(
    await pia.evaluate(() =>
      [...document.fonts].filter(({ status, display }) => status === 'loaded' || display !== 'swap'),
    ),
  ).toEqual([]);
  sendFonts();
  await expect
    .poll(() => pia.evaluate(() => [...document.fonts].filter(({ status }) => status === 'loaded').length))
    .toBe(2);
  await expect(button(pia, /^Book: /)).toHaveCount(16);
  await expect(slot(pia, 'Bar.*22:00–02:00')).toHaveText(/^\s*22:00–02:00 next day\s+2 of 2 free\s*$/);
  await ask(pia, 'Pia', 'Gate.*14:00–18:00');
  await button(pia, /^Sat.* 10 Jul/).tap();
  const bar = 'Bar.*10 Jul.*14:00–18:00';
  const barMenu = /^Bar.*10 Jul.*14:00–18:00.*: more/;

  const leo = await phone(browser, link);
  await button(leo, /^Sat.* 10 Jul/).tap();
  await ask(leo, 'Leo', bar, 'Two summers');
  await expect(ownBookings(leo)).toContainText('Confirmed');
  await slot(leo, bar).dblclick();
  await expect(dialog(leo)).toContainText('Leo has already asked for a place here.');
  await button(leo, 'Request another place').tap();
  await expect(ownBookings(leo).getByText('Confirmed', { exact: true })).toHaveCount(2);

  await pia.reload();
  await button(pia, /^Sat.* 10 Jul/).tap();
  await expect(slot(pia, bar)).toContainText('Full · Join waiting list');
  const una = await phone(browser, link, 'de-DE');
  await button(una, /^Sa.* 10\. Juli/).tap();
  await slot(una, 'Bar.*14:00–18:00').tap();
  await una.getByLabel('Dein Name').fill('Una');
  await look(una, 'festival-waiting-de');
  await button(una, 'Auf die Warteliste').tap();
  await expect(main(una)).toContainText('Du bist Nummer 1');
  await look(una, 'festival-de');
  await actFor(ana, barMenu, 'Put someone on the waiting list…', 'Ivy');
  await expect(main(ana)).toContainText('Waiting list: 1. Una (guest), 2. Ivy (guest)');
  await look(ana, 'festival-members');

  // A member is warned as a guest is.
  await button(ana, /Kitchen.*9 Jul.*10:00–14:00(?!.*more)/).tap();
  await button(ana, 'Book').tap();
  await button(ana, /Stage.*9 Jul.*10:00–14:00(?!.*more)/).tap();
  await expect(dialog(ana)).toContainText(/You have already asked for a place at that time: Kitchen/);
  await button(ana, 'Cancel').tap();

  const address = ana.url();
  expect(writer.errors).toEqual([]);
  await ana.close();
  await ask(pia, 'Pia', 'Bar.*10:00–14:00');
  await expect(ownBookings(pia)).toContainText(/Confirmed.*Requested, not confirmed yet/s);
  await pia.evaluate(() => scrollTo(0, 0));
  await look(pia, 'festival');
  await slot(pia, 'Bar.*22:00–02:00').tap();
  await expect(pia.getByLabel('Your name')).toHaveValue('Pia');
  await expect(dialog(pia)).toContainText('Only the organisers see this.');
  await look(pia, 'festival-request');
  await button(pia, 'Close').tap();
  await expect(slot(pia, 'Bar.*22:00–02:00')).toBeFocused();
  await expect(main(pia)).not.toContainText('Two summers');
  await pia.setViewportSize({ width: 1280, height: 800 });
  await look(pia, 'festival-desktop');

  await cancel(leo, 'Bar');
  const back = await ana.context().newPage();
  await back.goto(address);
  await comesToSay(una, 'Bestätigt');
  await expect(main(back)).toContainText('Waiting list: 1. Ivy (guest)');
});

test('[GUEST20] a potluck: guests see the replies of those who were told that replies are shared, and keep their link @rest', async ({
  browser,
  plainServer,
}) => {
  const { page: ana } = await member(browser, plainServer.url, 'Ana', { hasTouch: true });
  await ana.setViewportSize({ width: 390, height: 844 });
  await makeSheet(ana, 'Potluck', 'Bring enough for six.');
  await addDates(
    ana,
    { Date$: '2038-06-12', Names: 'Salad, Dessert', From$: '18:00', To$: '22:00', Places: '4' },
    2,
  );
  await askQuestion(ana, 'What will you bring?', false);
  const link = await shareLink(ana, async () => {
    await openShareOptions(ana);
    await ana.getByLabel('Show everyone’s names').check();
  });

  // Leo is promised privacy.
  const leo = await phone(browser, link);
  await ask(leo, 'Leo', 'Salad', 'A secret');
  await expect(main(leo)).toContainText('Confirmed');
  await askQuestion(ana, 'What will you bring?', true);
  await expect(async () => {
    await leo.reload();
    await slot(leo, 'Dessert').tap();
    await expect(dialog(leo)).toContainText('Everyone with this link sees your reply.', { timeout: 2000 });
  }).toPass();

  const pia = await phone(
    browser,
    'about:blank',
    'en-GB',
    'light',
    `${iPhone} Version/16.6 Mobile/15E148 Safari/604.1`,
  );
  await pia.addInitScript(() => {
    navigator.share = ({ url = '' } = {}) => navigator.clipboard.writeText(url);
  });
  await pia.goto(link);
  await slot(pia, 'Salad').tap();
  await expect(dialog(pia)).toContainText('Everyone with this link sees your reply.');
  await pia.getByLabel('Your name').fill('Pia');
  await pia.getByLabel('What will you bring?').fill('Lentils <b>& feta</b>');
  await button(pia, 'Request this place').tap();
  await expect(ownBookings(pia)).toContainText(/Confirmed.*Lentils/s);
  await expect(pia.getByText('forgets you after seven days')).toBeInViewport();
  await look(pia, 'potluck-safari');
  await button(pia, 'Send it to myself').tap();
  const personal = await pia.evaluate(() => navigator.clipboard.readText());
  await ownBookings(pia).getByRole('button', { name: /Salad/ }).tap();
  await look(pia, 'potluck-booking');
  const [file] = await Promise.all([pia.waitForEvent('download'), button(pia, 'Add to calendar').tap()]);
  expect((await readFile(await file.path(), 'utf8')).replaceAll('\r\n ', '')).not.toContain('guest.html');

  // Her link brings the booking and the reply into a chat's browser.
  const chat = await phone(browser, personal, 'en-GB', 'dark', `${iPhone} Mobile/20H19 Instagram 400.0.0`);
  await expect(main(chat)).toContainText(/Confirmed.*Lentils.*browser inside an app/s);
  await ownBookings(chat).getByRole('button', { name: /Salad/ }).tap();
  await expect(dialog(chat)).toContainText('paste it into your own browser');
  await dialog(chat).getByRole('button', { name: 'Copy my link' }).tap();
  await expect(dialog(chat).getByLabel('Your personal link')).toHaveValue(personal);
  await look(chat, 'potluck-in-app');

  const stranger = await phone(browser, link);
  await expect(slot(stranger, 'Salad')).toContainText(/Leo\s+Pia: Lentils <b>& feta<\/b>/);
  await expect(main(stranger)).not.toContainText(/A secret|seven days/);
  await look(stranger, 'potluck');
  await comesToSay(leo, 'A secret');

  await ana.evaluate(() => void (window.print = () => undefined));
  await choose(ana, 'Sheet options', 'Print a page for each day');
  await expect(ana.locator('.print-sheet table')).toContainText(
    /What will you bring\?.*Lentils <b>& feta<\/b>/s,
  );
  await expect(ana.locator('.print-sheet table')).toContainText('Leo (guest): “A secret”');
  await ana.evaluate(() => dispatchEvent(new Event('afterprint')));
  await askQuestion(ana, 'What will you bring?', false);
  await expect(async () => {
    await stranger.reload();
    await expect(slot(stranger, 'Salad')).toHaveText(/Leo\s+Pia\s*$/, { timeout: 3000 });
  }).toPass();
});

test('[GUEST25] a boat with 900 slots: a time six weeks ahead takes six taps and fields @rest', async ({
  browser,
  plainServer,
}) => {
  const { page: ana } = await member(browser, plainServer.url, 'Ana', { hasTouch: true });
  await ana.setViewportSize({ width: 390, height: 844 });
  await makeSheet(ana, 'The club’s boat', 'The key is in the boat house.');
  await addDates(
    ana,
    { Date$: '2038-04-01', Until: '2038-09-27', From$: '08:00', To$: '18:00', Length: '120' },
    900,
  );
  const pia = await phone(browser, await shareLink(ana));
  await expect(button(pia, /^Book: .* 1 Apr/)).toHaveCount(5);
  await look(pia, 'boat');
  expect(await pia.evaluate(() => document.documentElement.scrollHeight / innerHeight)).toBeLessThan(1.5);
  const weeks = pia.getByLabel('Week');
  const steps = [
    // A phone opens its list of weeks with one tap, and takes the choice with another.
    () => weeks.focus(),
    () => weeks.selectOption({ index: 6 }),
    () => button(pia, /^Thu 13/).tap(),
    () => slot(pia, '.*13 May.*14:00–16:00').tap(),
    () => pia.getByLabel('Your name').fill('Pia'),
    () => button(pia, 'Request this place').tap(),
  ];
  expect(steps.length).toBeLessThanOrEqual(6);
  for (const step of steps) await step();
  await expect(ownBookings(pia)).toContainText('Thu 13 May 14:00–16:00 Confirmed');
  await expect(button(pia, 'Thu 13 4 free')).toHaveAttribute('aria-pressed', 'true');
  await look(pia, 'boat-booked');
  await button(pia, 'Later').tap();
  await expect(button(pia, /^Book: .* 17 May/)).toHaveCount(5);
});

test('[GUEST26] a date poll starts in the organiser’s language, and a guest chooses another @rest', async ({
  browser,
  plainServer,
}) => {
  const { page: ana } = await member(browser, plainServer.url, 'Ana');
  await choose(ana, 'New document', 'Poll');
  await ana.getByRole('textbox', { name: 'Name of the poll' }).fill('Spring meeting');
  await ana
    .getByRole('textbox', { name: 'Description' })
    .fill('Two hours in the clubhouse, to plan the beds and share out the seeds.');
  for (const day of [9, 11, 13, 16, 18]) {
    await ana.getByRole('textbox', { name: /^Add an answer/ }).fill(`${String(day)} March 2038 19:00-21:00`);
    await ana.keyboard.press('Enter');
    await button(ana, 'Add 1 date').click();
  }
  await button(ana, /^Yes: /)
    .first()
    .click();
  await ana.evaluate(() => localStorage.setItem('peerloom:language', 'de'));
  await ana.reload();
  await choose(ana, /^Spring meeting: /, 'Gastlink…');
  await button(ana, 'Gastlink kopieren').click();
  const guest = await phone(
    browser,
    await ana.getByRole('textbox', { name: 'Gastlink' }).inputValue(),
    'tr-TR',
  );
  await guest.getByLabel('Dein Name').fill('Pia');
  for (const [at, reply] of ['Nein', 'Ja', 'Notfalls', 'Ja'].entries())
    await guest.getByRole('radiogroup').nth(at).getByLabel(reply).check();
  await expect(main(guest)).toContainText(/Ana lädt dich ein.*Die Texte des Orga-Teams sind im Original/s);
  await guest.evaluate(() => scrollTo(0, 0));
  await look(guest, 'poll-de');
  await guest.getByLabel('Sprache').selectOption('en');
  await expect(guest.getByRole('status')).toHaveText(/Not sent yet\s+4 of 5 dates answered/);
  await guest.reload();
  await expect(guest.getByLabel('Your name')).toHaveValue('Pia');
  await guest.evaluate(() => scrollTo(0, 0));
  await look(guest, 'poll');
  await button(guest, 'Send').tap();
  await expect(main(guest)).toContainText(/2 answered.*Received/s);
  await guest.setViewportSize({ width: 1280, height: 800 });
  await look(guest, 'poll-desktop');
  await guest.setViewportSize({ width: 320, height: 640 });
  await guest.getByLabel('Language').selectOption('es');
  await expect(guest.getByLabel('Tu nombre')).toBeVisible();
  await look(guest, 'poll-narrow-es');
});
