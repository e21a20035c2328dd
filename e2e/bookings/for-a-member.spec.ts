/** An organiser puts another member on a shift (BOOK11). */
import { bookers, errorsOf, type Booker } from './booking.ts';
import { expect, test } from '../support/test.ts';

const button = ({ page }: Booker, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const item = ({ page }: Booker, name: string) => page.getByRole('menuitem', { name });

test('[BOOK11] it is the member’s booking, also beyond the limit and on a closed sheet, and either cancels it @rest', async ({
  browser,
  server,
}) => {
  const slots = ['Gate', 'Bar', 'Till'];
  const all = await bookers(browser, server.url, ['Ana', 'Bo'], { voters: 1, slots });
  const [ana, bo] = all as [Booker, Booker];
  const choose = async (name: string) => {
    await ana.page.locator('ws-bookings .tools ws-menu').getByRole('button').click();
    await item(ana, name).click();
  };
  const chooseBo = async (slot: string) => {
    await button(ana, `${slot}: more`).click();
    await item(ana, 'Book for someone…').click();
    await ana.page.getByRole('combobox', { name: 'Member' }).selectOption('Bo');
    await expect(ana.page.getByLabel('Their name')).toBeHidden();
    await ana.page.locator('dialog[open] .primary').click();
  };
  const putOn = async (slot: string) => {
    await chooseBo(slot);
    await expect(bo.wish(slot)).toHaveText(/^Confirmed/);
    await expect(ana.slot(slot).locator('.owner')).toContainText('Bo');
  };
  await ana.page.getByRole('combobox', { name: 'How it is booked' }).selectOption('tickets');
  await ana.offer('Stall');
  await choose('Limit per person…');
  await ana.page.getByLabel('Bookings per person').fill('1');
  await button(ana, 'Save').click();
  await putOn('Gate');
  await expect(bo.page.getByText('You’ve reached that limit.')).toBeVisible();
  await expect(ana.page.getByText('You’ve reached that limit.')).toBeHidden();
  await choose('Close sign-up');
  await putOn('Bar');
  await expect(bo.page.getByText('Entered by Ana: Bo')).toBeVisible();
  await expect(ana.page.getByText(/^Late:/)).toBeHidden();
  await button(bo, /^What’s new/).click();
  await expect(bo.page.getByRole('dialog').getByText('Ana signed you up')).toHaveCount(2);
  await bo.page.keyboard.press('Escape');

  await button(bo, 'Cancel: Gate').click();
  await expect(ana.slot('Gate').locator('.owner')).toHaveCount(0);
  await button(ana, 'Bar: more').click();
  await item(ana, 'Cancel for them…').click();
  await ana.page
    .locator('dialog[open]')
    .getByRole('button', { name: /^Cancel/ })
    .click();
  for (const one of all) await expect(one.slot('Bar').locator('.owner')).toHaveCount(0);

  await chooseBo('Stall');
  await expect(bo.wish('Stall')).toHaveText(/^Confirmed/);
  await chooseBo('Stall');
  await expect(ana.page.locator('dialog[open]')).toContainText('Bo has a place here already.');
  expect(errorsOf(all)).toEqual([]);
});
