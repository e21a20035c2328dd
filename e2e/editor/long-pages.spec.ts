/** Pages without an empty line, in every view. */
import { expect, test } from '../support/test.ts';
import { button, main, makeLink, member, phone } from '../guests/guest-screens.ts';

const wordsPerLine = 20;
const reportOf = (words: number): string =>
  Array.from(
    { length: words / wordsPerLine },
    (_, n) =>
      `On day ${String(n)} the committee met at the boat house, **read the accounts** and signed [the log](https://example.org/log) as is usual.`,
  ).join('\n');

test('a page of 20,000 words has its formatting in every view, and one of 10,000 for guests @rest', async ({
  browser,
  startServer,
}, testInfo) => {
  const server = await startServer(['--mailboxes', testInfo.outputPath('mailboxes')]);
  const { page, writer } = await member(browser, server.url, 'Ana');
  await writer.editor.click();
  await page.keyboard.insertText(`# Report\n\n${reportOf(10_000)}`);
  const guest = await phone(browser, await makeLink(page, 'Report'));
  await expect(main(guest).locator('strong')).toHaveCount(500);
  await expect(main(guest).getByRole('link', { name: 'the log' })).toHaveCount(500);

  await writer.editor.click();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.insertText(`\n${reportOf(10_000)}`);
  await page.keyboard.type('\nThe fee is **due** in May');
  await expect(writer.editor).toContainText('The fee is due in May');
  await expect(writer.editor).not.toContainText('**');

  await button(page, 'Read').click();
  const article = page.locator('ws-reading article');
  await expect(article.locator('strong')).toHaveCount(1001);
  await page.keyboard.press('Escape');

  await page.keyboard.press('ControlOrMeta+Shift+f');
  await page.getByRole('searchbox', { name: 'Search all documents' }).fill('fee');
  await expect(page.getByRole('search').getByRole('link')).toContainText('The fee is due in May');
});
