/** Members and guests, as the tests of guest links drive them. With PEERLOOM_SHOTS=DIR each screen is saved there. */
import { join } from 'node:path';
import type { Browser, BrowserContextOptions, Page } from '@playwright/test';
import { takeLink } from '../access/access-screens.ts';
import { axeSource, faultsOf } from '../support/axe.ts';
import { Booker } from '../bookings/booking.ts';
import { expect } from '../support/test.ts';
import { openShareOptions, Writer } from '../support/writer.ts';

const berlin = { timezoneId: 'Europe/Berlin', reducedMotion: 'reduce' } as const;
export const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
export const main = (page: Page) => page.getByRole('main');

export async function look(page: Page, name: string): Promise<void> {
  if (await page.evaluate(() => !('axe' in globalThis))) await page.evaluate(axeSource);
  // The guests' page has no finding of any weight.
  expect.soft(await faultsOf(page, name, page.url().includes('guest.html'))).toEqual([]);
  const folder = process.env.PEERLOOM_SHOTS;
  if (folder === undefined) return;
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: join(folder, `${name}-${colorScheme}.png`), animations: 'disabled' });
  }
}
export async function member(
  browser: Browser,
  url: string,
  name: string,
  options: BrowserContextOptions = {},
): Promise<Booker> {
  const context = await browser.newContext({
    ...berlin,
    ...options,
    permissions: ['clipboard-read', 'clipboard-write'],
  });
  return new Booker(await Writer.open(context, url, name), name);
}
export async function phone(
  browser: Browser,
  link: string,
  locale = 'en-GB',
  colorScheme: 'light' | 'dark' = 'light',
  userAgent?: string,
): Promise<Page> {
  const context = await browser.newContext({
    ...berlin,
    locale,
    colorScheme,
    ...(userAgent && { userAgent }),
    viewport: { width: 375, height: 800 },
    isMobile: true,
    hasTouch: true,
    permissions: ['clipboard-read', 'clipboard-write'],
  });
  const page = await context.newPage();
  await page.goto(link);
  return page;
}
export const slot = (guest: Page, title: string) => button(guest, new RegExp(`: ${title}`));
export const ownBookings = (guest: Page) => guest.getByRole('region', { name: 'Your bookings' });

/** Asks for a place or, if there is none, joins the waiting list. It works in every language. */
export async function ask(guest: Page, name: string, title: string, reply?: string): Promise<void> {
  await expect(guest.locator('[aria-busy=true]')).toHaveCount(0);
  const before = await guest.locator('.booking').count();
  await slot(guest, title).tap();
  await guest.locator('#name').fill(name);
  if (reply !== undefined) await guest.locator('#reply').fill(reply);
  await guest.locator('dialog .primary').tap();
  await expect(guest.locator('.booking')).toHaveCount(before + 1);
  await expect(guest.locator('[aria-busy=true]')).toHaveCount(0);
}
/** It works in every language. */
export async function cancel(guest: Page, title: string): Promise<void> {
  await guest.locator('.booking', { hasText: title }).first().tap();
  await guest.locator('dialog [value=cancel]').tap();
  await guest.locator('dialog .primary').tap();
  await expect(guest.getByRole('dialog')).toHaveCount(0);
  await expect(guest.locator('[aria-busy=true]')).toHaveCount(0);
}
/** Reloads until it says so: a page that waits for nothing looks only once a minute. */
export const comesToSay = (guest: Page, text: string) =>
  expect(async () => {
    await guest.reload();
    await expect(main(guest)).toContainText(text, { timeout: 3000 });
  }).toPass({ timeout: 60_000 });

export async function choose(page: Page, menu: string | RegExp, item: string): Promise<void> {
  await button(page, menu).click();
  await page.getByRole('menuitem', { name: item }).click();
}
export async function addDates(page: Page, fields: Record<string, string>, count: number): Promise<void> {
  await button(page, 'Dates…').click();
  for (const [label, value] of Object.entries(fields))
    await page
      .getByRole('dialog')
      .getByLabel(new RegExp(`^${label}`))
      .fill(value);
  await button(page, new RegExp(`^Add ${String(count)} dates?$`)).click();
}
export async function askQuestion(page: Page, question: string, isShared: boolean): Promise<void> {
  await choose(page, 'Sheet options', 'Ask a question…');
  await page.getByLabel('Question', { exact: true }).fill(question);
  await page.getByLabel('Show new replies to guests too').setChecked(isShared);
  await button(page, 'Save').click();
}
export async function makeLink(page: Page, title: string, showsNames = false): Promise<string> {
  await choose(page, `${title}: more`, 'Guest link…');
  if (showsNames) {
    await openShareOptions(page);
    await page.getByLabel('Show everyone’s names').check();
  }
  await button(page, 'Copy guest link').click();
  await expect(page.getByRole('dialog')).toContainText('Guests see the latest version');
  const link = await page.getByRole('textbox', { name: 'Guest link' }).inputValue();
  await page.keyboard.press('Escape');
  return link;
}
export async function invitationOf({ page, writer }: Booker): Promise<string> {
  await button(page, 'Share').click();
  await page.getByRole('radio', { name: 'The whole space' }).check();
  return takeLink(writer);
}
