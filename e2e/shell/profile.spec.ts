/** One's own name and colour. */
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test('a colour that is chosen right after a new name keeps that name @rest', async ({ browser, server }) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const { page } = ana;
  const renameAndChoose = (name: string) =>
    page
      .locator('input[name=hue]:not(:checked):visible')
      .first()
      .evaluate((radio: HTMLElement, name) => {
        const { session } = globalThis.peerloom!;
        // In one task, so the screen has not heard of the name yet.
        session.setProfile({ ...session.profile(), name });
        radio.click();
        return session.profile().name;
      }, name);
  await page.getByRole('button', { name: /^People/ }).click();
  await page.getByRole('button', { name: /your colour$/ }).click();
  expect(await renameAndChoose('Anna')).toBe('Anna');
  await page.getByRole('link', { name: 'Settings' }).click();
  await expect(page.locator('ws-settings input[name=hue]').first()).toBeVisible();
  expect(await renameAndChoose('Hanna')).toBe('Hanna');
});
