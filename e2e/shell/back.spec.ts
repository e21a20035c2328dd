/** On a phone, Back closes what covers the document, and otherwise goes to the document before. */
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test('Back closes each kind of overlay, and no press is wasted on one that was closed otherwise @rest', async ({
  browser,
  server,
}) => {
  const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
  const pia = await Writer.open(await browser.newContext(phone), server.url, 'Pia');
  const { page } = pia;
  const back = () => page.evaluate(() => history.back());
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const rail = page.getByRole('navigation', { name: 'Documents' });
  await pia.append('Welcome');
  await expect(page).toHaveURL(/#\//);
  await button('Documents').tap();
  await button('New document').tap();
  await page.getByRole('menuitem', { name: 'Board' }).tap();
  await page.getByRole('textbox', { name: 'Name of the board' }).fill('Jobs');
  await page.keyboard.press('Enter');
  await page.getByRole('textbox', { name: 'Add a card to To do' }).fill('Paint');
  await page.keyboard.press('Enter');

  for (const [opener, overlay] of [
    [button('Documents'), rail],
    [button(/^People, /), page.getByRole('complementary')],
    [button('Share'), page.getByRole('dialog')],
    [button('Paint'), page.getByRole('dialog', { name: 'Card' })],
    [pia.pill.getByRole('button').first(), page.getByRole('dialog', { name: 'Where your work is' })],
  ] as const) {
    await opener.tap();
    await expect(overlay).toBeVisible();
    await page.waitForFunction(() => (history.state as { over?: number } | null)?.over !== undefined);
    await back();
    await expect(overlay).toBeHidden();
    await expect(page).toHaveTitle(/^Jobs/);
  }

  // One at a time, the topmost first.
  await button('Documents').tap();
  await button('New document').tap();
  await expect(page.getByRole('menuitem').first()).toBeFocused();
  await back();
  await expect(page.getByRole('menu')).toBeHidden();
  await expect(rail).toBeVisible();
  await page.waitForFunction(() => (history.state as { over?: number } | null)?.over !== undefined);
  await back();
  await expect(rail).toBeHidden();

  await button('Share').tap();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await back();
  await expect(page).toHaveTitle(/^Welcome/);
  expect(pia.errors).toEqual([]);
});
