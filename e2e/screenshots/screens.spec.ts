/**
 * `npm run screenshots`: the real screens, with real people on them, as pictures in screenshots/.
 */
import type { Browser } from '@playwright/test';
import { atRest } from '../../src/app/testing/at-rest.ts';
import type { AppServer } from '../support/server.ts';
import { Booker } from '../bookings/booking.ts';
import { expect, test } from '../support/test.ts';
import { allEqual, type Writer } from '../support/writer.ts';
import { fourPeople, open, plan, typeBehind, type Look } from './people.ts';

for (const colorScheme of ['light', 'dark'] as const) {
  const picture = async ({ page }: Writer, name: string): Promise<void> => {
    await page.evaluate(atRest);
    await page.screenshot({ path: `screenshots/${name}-${colorScheme}.png` });
  };

  test(`a page, why, share and offline, ${colorScheme}`, async ({ browser, server }) => {
    const { yoko } = await fourPeople(browser, server.url, {
      colorScheme,
      viewport: { width: 1280, height: 800 },
    });
    await picture(yoko, 'page');
    await yoko.openNetworkView();
    // So that the strips have something to show.
    await yoko.page.waitForTimeout(15_000);
    await picture(yoko, 'network');
    await yoko.page.getByRole('button', { name: 'Close the network view' }).click();
    await yoko.beside('History');
    await yoko.page.getByRole('tabpanel').getByRole('listitem').last().getByRole('button').click();
    await expect(yoko.page.getByRole('region', { name: 'The page as it was' })).toBeVisible();
    await picture(yoko, 'history');
    await yoko.page.getByRole('tab', { name: 'People' }).click();
    await yoko.openPill();
    await picture(yoko, 'why');
    await yoko.page.keyboard.press('Escape');
    await yoko.page.getByRole('button', { name: 'Share' }).click();
    await expect(yoko.page.getByRole('dialog', { name: 'Share', exact: true })).toBeVisible();
    await picture(yoko, 'share');
    await yoko.page.keyboard.press('Escape');
    await yoko.switchNetwork(false);
    await typeBehind(yoko, 'cooking on board', ', if the stove works');
    await yoko.connectedTo(0);
    await expect(yoko.pill).toContainText('Offline');
    await picture(yoko, 'offline');
  });

  test(`a phone, ${colorScheme}`, async ({ browser, server }) => {
    const { yoko } = await fourPeople(browser, server.url, {
      colorScheme,
      viewport: { width: 390, height: 780 },
      hasTouch: true,
    });
    await picture(yoko, 'phone');
    await yoko.openNetworkView();
    await picture(yoko, 'phone-network');
    await yoko.page.keyboard.press('Escape');
    await yoko.page.getByRole('button', { name: 'People' }).click();
    await expect(yoko.page.getByRole('button', { name: 'Close' })).toBeFocused();
    await picture(yoko, 'phone-people');
    await yoko.page.getByRole('button', { name: 'Close' }).click();
    await yoko.openPill();
    await picture(yoko, 'phone-why');
    await yoko.page.keyboard.press('Escape');
    await yoko.page.getByRole('button', { name: 'Share' }).click();
    await picture(yoko, 'phone-share');
  });

  test(`a first visit and an invitation cut short, ${colorScheme}`, async ({ browser, server }) => {
    const look = { colorScheme, viewport: { width: 1280, height: 800 }, deviceScaleFactor: 2 };
    const first = await open(browser, server.url, 'Yoko', look);
    await first.kept();
    await picture(first, 'first');
    const page = await (await browser.newContext(look)).newPage();
    await page.goto(`${server.url}/s#AQEabc`);
    await expect(page.getByRole('heading', { name: 'This link is incomplete' })).toBeVisible();
    await page.evaluate(atRest);
    await page.screenshot({ path: `screenshots/not-whole-${colorScheme}.png` });
  });
}

/**
 * A space with a page, a board and a poll, on which two people are; `look` is how one of them sees
 * it.
 */
async function furnished(server: AppServer, browser: Browser, look: Look) {
  const yoko = await open(browser, server.url, 'Yoko', look);
  await yoko.page.keyboard.insertText(plan);
  const ana = await open(browser, await yoko.shareLink(), 'Ana');
  await allEqual([yoko, ana], text => text === plan);
  const { page } = ana;
  const make = async (kind: string, name: string): Promise<void> => {
    await page.getByRole('button', { name: 'New document' }).click();
    await page.getByRole('menuitem', { name: kind }).click();
    await page.getByRole('textbox', { name: `Name of the ${kind.toLowerCase()}` }).fill(name);
    await page.keyboard.press('Enter');
  };
  await page.getByRole('textbox', { name: 'Name of the space' }).fill('Harbour weekend');
  await make('Poll', 'Which harbour?');
  for (const answer of ['The north pier, early', 'The old basin', 'Wherever there is a place']) {
    await page.getByRole('textbox', { name: 'Add an answer' }).fill(answer);
    await page.keyboard.press('Enter');
  }
  await page.getByRole('button', { name: /north pier, early, / }).click();
  await make('Board', 'Who brings what');
  const add = async (column: string, ...titles: readonly string[]): Promise<void> => {
    for (const title of titles) {
      await page.getByRole('textbox', { name: `Add a card to ${column}` }).fill(title);
      await page.keyboard.press('Enter');
    }
  };
  await add('To do', 'Long table cloth', 'Two lanterns', 'Smoked fish for eight');
  await add('Doing', 'Charts and tide table');
  await add('Done', 'Radios', 'Life vests');
  const tag = async (card: string, tags: string, note = ''): Promise<void> => {
    await page.getByRole('button', { name: card, exact: true }).click();
    await page.getByRole('textbox', { name: 'Tags' }).fill(tags);
    await page.getByRole('textbox', { name: 'Note' }).fill(note);
    await page.getByRole('checkbox', { name: 'Assign to me' }).check();
    await page.keyboard.press('Escape');
  };
  await tag(
    'Smoked fish for eight',
    'food',
    'From the smokehouse at the pier, before ten. Ask for the corner table, too.',
  );
  await tag('Life vests', 'safety, boat');
  return { yoko, ana };
}

for (const [name, look] of [
  ['light', { colorScheme: 'light', viewport: { width: 1360, height: 860 } }],
  ['dark', { colorScheme: 'dark', viewport: { width: 1360, height: 860 } }],
  ['phone', { colorScheme: 'light', viewport: { width: 390, height: 780 }, hasTouch: true }],
] as const) {
  test(`board and poll, ${name}`, async ({ browser, server }) => {
    const { yoko, ana } = await furnished(server, browser, look);
    const { page } = yoko;
    const shot = async (screen: string): Promise<void> => {
      await page.evaluate(atRest);
      await page.screenshot({ path: `screenshots/${screen}-${name}.png` });
    };
    const go = async (title: string): Promise<void> => {
      const rail = page.getByRole('navigation', { name: 'Documents' });
      if (name === 'phone') await page.getByRole('button', { name: 'Documents' }).click();
      if (name === 'phone') await shot('rail');
      await rail.getByRole('link', { name: title }).click();
    };
    await go('Which harbour?');
    await page.getByRole('button', { name: /north pier, early, / }).click();
    await expect(page.getByText('2 votes', { exact: true })).toBeVisible();
    await shot('poll');
    await go('Who brings what');
    await expect(page.getByText('Life vests')).toBeVisible();
    await ana.page
      .getByRole('button', { name: /^Smoked fish/ })
      .dragTo(ana.page.getByRole('region', { name: 'Doing' }));
    await expect(page.getByTitle('Ana moved this')).toBeVisible();
    await shot('board');
    await page.getByText('Smoked fish for eight').click();
    await shot('card');
  });
}

for (const [name, look] of [
  ['light', { colorScheme: 'light', viewport: { width: 1360, height: 860 } }],
  ['dark', { colorScheme: 'dark', viewport: { width: 1360, height: 860 } }],
  ['phone', { colorScheme: 'light', viewport: { width: 390, height: 780 }, hasTouch: true }],
] as const) {
  test(`booking sheet, ${name}`, async ({ browser, server }) => {
    const ana = new Booker(await open(browser, server.url, 'Ana', {}), 'Ana');
    const link = await ana.writer.shareLink();
    const yoko = new Booker(await open(browser, link, 'Yoko', look), 'Yoko');
    await ana.writer.connectedTo(1);
    await ana.makeSheet('Boat house');
    for (const slot of ['Saturday 10:00', 'Saturday 12:00', 'Sunday 09:00']) await ana.offer(slot);
    await ana.page.getByRole('combobox', { name: 'How it is booked' }).selectOption('seats');
    await ana.offer('Supper');
    await ana.book('Saturday 12:00');
    await ana.page.getByRole('button', { name: 'Seat 3, free' }).click();
    const { page } = yoko;
    if (name === 'phone') await page.getByRole('button', { name: 'Documents' }).click();
    await yoko.go('Boat house');
    await expect(page.getByRole('button', { name: 'Seat 3, Ana’s' })).toBeVisible();
    await yoko.book('Saturday 10:00');
    await expect(yoko.wish('Saturday 10:00')).toHaveText(/^Confirmed/);
    await page.getByRole('button', { name: 'Seat 5, free' }).click();
    await expect(page.getByRole('button', { name: 'Seat 5, yours' })).toBeVisible();
    await ana.page.context().close();
    await expect(yoko.deciding).toContainText('so new bookings wait');
    await yoko.book('Sunday 09:00');
    await page.evaluate(atRest);
    await page.screenshot({ path: `screenshots/bookings-${name}.png` });
  });
}
