/** Steps through the screens for devices and recovery codes. New devices have a phone's screen. */
import { mkdir } from 'node:fs/promises';
import type { Browser, Page } from '@playwright/test';
import { askToRemove, button, come, notice, person, pressAndFollow, takeLink } from './access-screens.ts';
import { expect, test, type StartServer } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

export const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
export const closeDialog = (page: Page) =>
  page.getByRole('dialog').getByRole('button', { name: 'Close', exact: true }).click();
export const toSettings = (page: Page) => page.evaluate(() => (location.hash = '#/settings'));
export const newPhone = async (browser: Browser) =>
  (await browser.newContext({ viewport: { width: 390, height: 800 } })).newPage();
export const switchMailboxOn = ({ page }: Writer) =>
  page.evaluate('peerloom.session.loadMailbox().then(() => peerloom.session.mailbox.setOn(true))');

export async function enterCode(page: Page, code: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Recovery code or link' }).fill(code);
  await press(page, 'Find my spaces');
}
export async function phoneWithCode(browser: Browser, url: string, code: string): Promise<Page> {
  const page = await newPhone(browser);
  await page.goto(`${url}#/settings/add/`);
  await enterCode(page, code);
  return page;
}
export async function makeCode(page: Page, ...buttons: string[]) {
  for (const name of buttons) await press(page, name);
  const code = await page.getByRole('status', { name: 'Your recovery code' }).innerText();
  const line = await page.getByRole('dialog').getByText('Fingerprint:').innerText();
  await expect(page.getByRole('dialog').getByText(/from the server at least until \d/)).toBeVisible();
  await closeDialog(page);
  return { code, fingerprint: /Fingerprint: ([^.]+)/.exec(line)![1]! };
}
export const replaceCode = ['Replace the recovery code…', 'Replace it'];

export async function found(
  browser: Browser,
  url: string,
  name: string,
  text: string,
): Promise<[Writer, string]> {
  const founder = await come(browser, url, name);
  await founder.type(text);
  await button(founder, 'Share').click();
  return [founder, await takeLink(founder)];
}
/** Follows the link to a space in the open dialog. */
export async function enter(page: Page, name: string): Promise<Writer> {
  await page.getByRole('dialog').getByRole('link', { name }).click();
  await expect(page.getByRole('textbox', { name: 'Page' })).toContainText(name);
  const url = page.url();
  await page.close();
  const writer = await Writer.open(page.context(), url);
  // It is the same person as the first device.
  await expect.poll(() => writer.page.evaluate(() => globalThis.peerloom?.session.group.ours.length)).toBe(2);
  return writer;
}
export async function removes(admin: Writer, removed: Writer, name: string): Promise<void> {
  await admin.beside('People');
  await expect(person(admin, name)).toContainText('Here');
  await askToRemove(admin, name);
  await pressAndFollow(admin, `Remove ${name}`);
  await expect(notice(removed)).toContainText('no longer in the space');
}

/** Starts a server that offers mailboxes, and returns its address. */
export async function serveMailboxes(startServer: StartServer): Promise<string> {
  const { outputDir } = test.info();
  await mkdir(outputDir, { recursive: true });
  const { url } = await startServer(['--mailboxes', `${outputDir}/mailboxes`]);
  return url;
}
