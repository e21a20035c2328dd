/** Links and removal, through the screens. */
import { expect, type Browser, type Locator, type Page } from '@playwright/test';
import { accessStateOf } from './rotation.ts';
import { copyInvitation, Writer } from '../support/writer.ts';

export const button = ({ page }: Writer, name: string): Locator =>
  page.getByRole('button', { name, exact: true });
export const notice = ({ page }: Writer): Locator =>
  page.getByRole('region', { name: 'Access to this space' });
export const person = ({ page }: Writer, name: string): Locator =>
  page.getByRole('region', { name: 'People' }).getByRole('listitem').filter({ hasText: name });

export const come = async (browser: Browser, link: string, name: string): Promise<Writer> =>
  Writer.open(await browser.newContext(), link, name);

/** Presses a button, and waits until the tab works under a new access list. */
export async function pressAndFollow(writer: Writer, name: string): Promise<void> {
  const lockMs = async () => (await accessStateOf(writer))?.lock?.wallMs;
  const before = await lockMs();
  await button(writer, name).click();
  await expect.poll(lockMs).not.toBe(before);
}
/** Takes the link that Share shows, and closes it. */
export async function takeLink({ page }: Writer): Promise<string> {
  const link = await copyInvitation(page);
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  return link;
}
export async function turnOnReading(founder: Writer): Promise<string> {
  await button(founder, 'Share').click();
  await founder.page.getByRole('radio', { name: 'Can read' }).check();
  await pressAndFollow(founder, 'Turn on reading links');
  await expect(founder.page.getByRole('radio', { name: 'Can read' })).toBeChecked();
  return takeLink(founder);
}
export async function askToRemove(writer: Writer, name: string): Promise<void> {
  await writer.beside('People');
  await button(writer, `${name}: more`).click();
  await writer.page.getByRole('menuitem', { name: 'Remove…' }).click();
}

/** Opens a fold of Settings, unless it is open. */
export async function unfold(page: Page, name: 'Advanced' | 'Storage and more'): Promise<void> {
  const summary = page.locator('ws-settings summary', { hasText: name });
  if (!(await summary.evaluate(one => one.closest('details')!.open))) await summary.click();
}
