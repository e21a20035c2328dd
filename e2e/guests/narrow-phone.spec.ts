/** What members and guests see on a phone of 360 px, where longer languages run out of room first. */
import type { Locator, Page } from '@playwright/test';
import { atRest } from '../../src/app/testing/at-rest.ts';
import { addDates, button, choose, look, makeLink, member, phone } from './guest-screens.ts';
import { expect, test } from '../support/test.ts';

const narrow = { width: 360, height: 740 };

async function boxOf(locator: Locator) {
  await locator.page().evaluate(atRest);
  const box = await locator.boundingBox();
  if (box === null) throw new Error('The element is not drawn.');
  return { ...box, right: box.x + box.width, bottom: box.y + box.height };
}
async function expectRepliesBesideDates(guest: Page): Promise<void> {
  await expect(guest.locator('.date')).toHaveCount(2);
  for (const row of await guest.locator('.date').all()) {
    const text = await boxOf(row.locator('.lines'));
    const replies = await boxOf(row.getByRole('radiogroup'));
    expect(replies.x).toBeGreaterThan(text.right - 1);
    expect(replies.y).toBeLessThan(text.bottom);
    expect(replies.right).toBeLessThanOrEqual((await boxOf(row)).right);
    for (const reply of await row.getByRole('radiogroup').locator('label').all())
      expect((await boxOf(reply)).width).toBeGreaterThanOrEqual(44);
  }
}

test('a guest’s poll rows, the members’ sheet and the bar below it fit 360 px, in German too @rest', async ({
  browser,
  plainServer,
}) => {
  const booker = await member(browser, plainServer.url, 'Ana');
  const ana = booker.page;
  await choose(ana, 'New document', 'Poll');
  await ana.getByRole('textbox', { name: 'Name of the poll' }).fill('Spring meeting');
  for (const date of ['9 March 2038 19:00-21:00', '13 March 2038 22:00-02:00']) {
    await ana.getByRole('textbox', { name: /^Add an answer/ }).fill(date);
    await ana.keyboard.press('Enter');
    await button(ana, 'Add 1 date').click();
  }
  await button(ana, /^If need be: Tue/).click();
  const guest = await phone(browser, await makeLink(ana, 'Spring meeting'));
  await guest.setViewportSize(narrow);
  for (const language of ['de', 'es', 'fr', 'en']) {
    await guest.locator('.language select').selectOption(language);
    await expect(guest.locator('html')).toHaveAttribute('lang', new RegExp(`^${language}`));
    await guest.getByRole('radiogroup').first().getByRole('radio').nth(1).check();
    await expectRepliesBesideDates(guest);
  }

  await booker.makeSheet('Shifts');
  await addDates(
    ana,
    { Date$: '2038-07-09', Names: 'Bar', Places: '2', From$: '18:00', To$: '02:00', Length: '240' },
    2,
  );
  await makeLink(ana, 'Shifts');
  await button(ana, /^Sign up: .*18:00–22:00/).click();
  await expect(booker.wish('18:00–22:00')).toHaveText('Confirmed');
  await ana.evaluate(() => localStorage.setItem('peerloom:language', 'de'));
  await ana.setViewportSize(narrow);
  await ana.reload();
  const bar = ana.getByRole('region', { name: 'Mit Gästen geteilt.' });
  await expect(bar).toContainText('Gäste sehen den neuesten Stand.');
  await expect(booker.wish('18:00–22:00')).toHaveText('Bestätigt');
  await look(ana, 'members-narrow-de');
  const { height, right } = await boxOf(bar);
  expect(height, 'two lines, with a margin').toBeLessThanOrEqual(48);
  expect(right).toBeLessThanOrEqual(narrow.width);
  const lineCount = (text: Locator) =>
    text.evaluate(one => Math.round(one.clientHeight / parseFloat(getComputedStyle(one).lineHeight)));
  expect(await lineCount(bar.locator('b'))).toBe(1);
  const evening = await boxOf(booker.slot('18:00–22:00'));
  const night = await boxOf(booker.slot('22:00–02:00'));
  expect([night.y, night.width, night.height]).toEqual([evening.y, evening.width, evening.height]);
  expect(await lineCount(booker.slot('22:00–02:00').locator('.offer'))).toBe(1);
});
