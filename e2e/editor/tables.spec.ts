/** Shared tables in real browsers: through reloads, Review and an erasure. */
import { expect, test } from '../support/test.ts';
import { Writer, allEqual } from '../support/writer.ts';
import { unfold } from '../access/access-screens.ts';

const costs =
  '# Costs\n\n| Item | Cost | Who |\n| --- | --- | --- |\n| Nets | 120 | Ana |\n| Rope | 15 | Bo |\n| Paint | 40 | Cy |\n\nEnd';
const phone = {
  viewport: { width: 390, height: 700 },
  hasTouch: true,
  isMobile: true,
  colorScheme: 'dark',
} as const;

const button = ({ page }: Writer, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const cell = ({ editor }: Writer, row: number, column: number) =>
  editor.locator('tr').nth(row).locator('th, td').nth(column);
const items = ({ editor }: Writer) => editor.locator('td:first-child');

async function choose({ page }: Writer, name: string): Promise<void> {
  await expect(async () => {
    await page.keyboard.press('Alt+F10');
    await page.getByRole('option', { name, exact: true }).click({ timeout: 10_000 });
  }).toPass({ timeout: 60_000 });
}

test('table moves, deleted rows and conflicting values survive reloads, and erasing history asks about them @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.page.keyboard.insertText(costs);
  const bo = await Writer.open(await browser.newContext(phone), await ana.shareLink(), 'Bo');
  await allEqual([ana, bo], text => text === costs);
  await cell(bo, 1, 2).tap();
  await cell(ana, 1, 0).click();
  const typing = bo.page.keyboard.type(' ordered them from the shop on Mill Lane today', { delay: 30 });
  await choose(ana, 'Move row down');
  await choose(ana, 'Move row down');
  await typing;
  await expect(cell(ana, 3, 2)).toHaveText('Ana ordered them from the shop on Mill Lane today');
  await expect(ana.page.locator('.cm-peer-caret')).toBeVisible();
  await ana.whole();
  await ana.page.reload();
  await expect(items(ana)).toHaveText(['Rope', 'Paint', 'Nets']);
  await ana.page.keyboard.press('ControlOrMeta+z');
  await expect(items(bo)).toHaveText(['Rope', 'Nets', 'Paint']);

  await ana.switchNetwork(false);
  for (const [writer, amount] of [
    [ana, '150'],
    [bo, '180'],
  ] as const) {
    await cell(writer, 2, 1).click();
    await writer.page.keyboard.press('ControlOrMeta+a');
    await writer.page.keyboard.type(amount);
    await cell(writer, 1, 2).click();
  }
  await choose(ana, 'Delete row');
  await bo.page.keyboard.type(' paid cash');
  await cell(bo, 2, 1).click();
  await ana.switchNetwork(true);
  await expect(cell(ana, 1, 1)).toHaveText(/^1[58]0 \/ 1[58]0$/);
  await cell(ana, 2, 0).click({ modifiers: ['Shift'] });
  await button(bo, 'Review').click();
  await button(bo, 'Restore paid cash').click();
  await expect(ana.editor.locator('tr').nth(1)).toHaveText('Rope15Bo paid cash');

  const { hash } = new URL(ana.page.url());
  await ana.page.evaluate(() => (location.hash = '#/settings'));
  await unfold(ana.page, 'Advanced');
  await button(ana, 'Erase history…').click();
  await expect(ana.page.getByRole('dialog')).toContainText(/1[58]0 \/ 1[58]0/);
  await button(ana, 'Continue anyway').click();
  await button(ana, 'Erase history').click();
  await expect(ana.page.getByText('You erased the history').first()).toBeVisible({ timeout: 60_000 });
  await ana.page.evaluate(to => (location.hash = to), hash);
  await expect(items(ana)).toHaveText(['Rope', 'Nets', 'Paint']);
  await expect(cell(ana, 2, 1)).toHaveText(/^1[58]0 \/ 1[58]0$/);
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});

test('a triple click on the line above a table selects that line without the table @rest', async ({
  context,
  server,
}) => {
  const ana = await Writer.open(context, server.url);
  const table = '| Item | Cost |\n| --- | --- |\n| Nets | 120 |';
  await ana.page.keyboard.insertText(`Plan\n\n## Costs\n${table}\n\nEnd`);
  await ana.editor.getByText('Costs').click({ clickCount: 3 });
  await ana.page.keyboard.press('Backspace');
  await expect.poll(() => ana.text()).not.toContain('Costs');
  expect(await ana.text()).toContain(table);
});

test('a search goes to its row of a long table, under the head, and a phone’s keys and Undo work there @rest', async ({
  browser,
  server,
}) => {
  const rows = Array.from(
    { length: 200 },
    (_, n) => `| ${{ 58: 'Heron', 140: 'Kestrel' }[n] ?? 'Dinghy'} | ${String(n)} |`,
  ).join('\n');
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const { page } = ana;
  const link = await ana.shareLink();
  await page.evaluate(
    text => globalThis.peerloom!.session.page.replace(0, 0, text),
    `# Boats\n\n| Name | Berth |\n| - | - |\n${rows}\n\n[Old part](#gone)`,
  );
  const search = async (words: string): Promise<void> => {
    await page.getByRole('searchbox', { name: 'Search all documents' }).fill(words);
    await page.getByRole('search').getByRole('link', { name: words }).first().click();
  };
  await search('Heron');
  await expect(cell(ana, 59, 0)).toBeInViewport();
  await expect(cell(ana, 0, 0)).toBeInViewport();
  await page.getByRole('button', { name: 'Read', exact: true }).click();
  await search('Kestrel');
  await expect(page.locator('ws-reading').getByRole('cell', { name: 'Kestrel' })).toBeInViewport();
  await expect(page.locator('ws-reading th').first()).toBeInViewport();
  await page.getByRole('link', { name: 'Old part' }).click();
  await expect(page.getByText('The heading that this link leads to was deleted')).toBeVisible();

  const bo = await Writer.open(await browser.newContext(phone), link, 'Bo');
  await cell(bo, 1, 0).tap();
  await bo.page.keyboard.press('Enter');
  await expect(cell(bo, 1, 1).getByRole('textbox')).toBeFocused();
  await cell(bo, 1, 1)
    .getByRole('textbox')
    .evaluate(field => {
      const clipboardData = new DataTransfer();
      clipboardData.items.add(new File([''], 'boat.png', { type: 'image/png' }));
      field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    });
  await expect(bo.page.getByText('A cell holds only text')).toBeVisible();
  await choose(bo, 'Delete table');
  await expect(bo.editor.locator('table')).toHaveCount(0);
  await bo.page.getByRole('status').getByRole('button', { name: 'Undo' }).tap();
  await expect(bo.editor.locator('tr')).toHaveCount(201);
});
