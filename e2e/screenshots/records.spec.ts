/** A table of records on a laptop and on a phone, light and dark. The first is also the manual's picture. */
import type { Page } from '@playwright/test';
import sharp from 'sharp';
import { addField, importCsv, photoOf, sightings } from '../documents/records.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

async function shoot(page: Page, name: string): Promise<void> {
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await page.screenshot({ path: `screenshots/records-${name}-${colorScheme}.png` });
  }
}

test('a table of sightings', async ({ browser, server }) => {
  const context = await browser.newContext({ locale: 'en-GB', viewport: { width: 1620, height: 520 } });
  const { page } = await Writer.open(context, server.url, 'Tom');
  await importCsv(page, sightings);
  await addField(page, 'Observer', 'Person');
  await addField(page, 'Photo', 'Photo or file');
  const grid = page.getByRole('grid');
  const cell = (row: number, column: number) => grid.locator(`[data-row="${String(row)}"] .cell`).nth(column);
  for (const [row, name] of ['Tom', 'Raj', 'Ines', 'Maya', 'Tom', 'Ines'].entries()) {
    await cell(row, 6).click();
    await page.keyboard.type(`${name}\n`);
  }
  for (const [row, colour] of ['tan', 'darkseagreen', 'cadetblue'].entries()) {
    const chooser = page.waitForEvent('filechooser');
    await cell(2 * row + 1, 7).dblclick();
    await (await chooser).setFiles(await photoOf(page, colour));
    await expect(cell(2 * row + 1, 7).getByRole('img')).toBeVisible();
  }

  await expect(page.getByText('“Sightings” is here.')).toBeHidden();

  await page.setViewportSize({ width: 390, height: 760 });
  await page.getByRole('list', { name: 'Rows' }).waitFor();
  await shoot(page, 'list');
  await page.getByRole('button', { name: 'Add a row' }).click();
  await page.keyboard.type('Cur');
  await page.getByRole('button', { name: 'Sluice', exact: true }).click();
  await shoot(page, 'form');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: /^Little egret/ }).click();
  await shoot(page, 'card');
  await page.keyboard.press('Escape');

  await page.setViewportSize({ width: 1620, height: 520 });
  await grid.getByRole('button', { name: 'When' }).click();
  await page.getByRole('menuitem', { name: 'Sort descending' }).click();
  await grid.getByRole('button', { name: 'Site' }).click();
  await page.getByRole('menuitem', { name: 'Filter…' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Filter' }).click();
  await cell(2, 3).click();
  await shoot(page, 'table');
  await sharp('screenshots/records-table-light.png')
    .webp({ quality: 75, effort: 6 })
    .toFile('docs/pictures/records.webp');
});
