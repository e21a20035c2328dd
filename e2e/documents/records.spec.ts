/** A survey crew's table: on a phone, by keyboard, and from and to files. */
import { readFile } from 'node:fs/promises';
import type { Browser, BrowserContextOptions, Page } from '@playwright/test';
import { axeSource, faultsOf } from '../support/axe.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import { addField, importCsv, importFile, photoOf, sightings } from './records.ts';

async function open(browser: Browser, url: string, name: string, options: BrowserContextOptions = {}) {
  const context = await browser.newContext({
    locale: 'en-GB',
    permissions: ['clipboard-read', 'clipboard-write'],
    ...options,
  });
  await context.addInitScript(axeSource);
  return Writer.open(context, url, name);
}

const rowsOf = (page: Page): Promise<string[]> =>
  page
    .locator('ws-grid tbody tr[data-row]')
    .evaluateAll(rows =>
      rows.map(row => [...row.querySelectorAll('.cell')].map(cell => cell.textContent.trim()).join('|')),
    );
async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

test('on a phone a row takes five taps, and a half-filled form with its photo survives a reload', async ({
  browser,
  server,
}) => {
  const { page } = await open(browser, server.url, 'Tom', { hasTouch: true });
  await importCsv(page, sightings);
  await addField(page, 'Photo', 'Photo or file');
  await addField(page, 'Observer', 'Person', 'Starts as me in a new row');
  await addField(page, 'Entered', 'Date', 'Starts as now in a new row');
  await page.setViewportSize({ width: 390, height: 844 });
  const rows = page.getByRole('list', { name: 'Rows' }).getByRole('listitem');
  await expect(rows.first()).toContainText('Little egret');
  const form = page.getByRole('dialog', { name: 'New row' });

  await page.getByRole('button', { name: 'Add a row' }).tap();
  await page.keyboard.type('cur');
  await form.getByRole('button', { name: 'Curlew', exact: true }).tap();
  await form.getByRole('button', { name: 'Sluice' }).tap();
  await form.getByRole('textbox', { name: 'Count' }).tap();
  await page.keyboard.type('12');
  await form.getByRole('button', { name: 'Add', exact: true }).tap();
  await expect(rows.first()).toHaveText(/Curlew\s+Sluice · 12 · Tom · Today/);
  await expect(page.getByText('7 rows · Count: sum 1,532')).toBeVisible();

  await page.getByRole('button', { name: 'Add a row' }).tap();
  await page.keyboard.type('Dunlin');
  await form.getByRole('button', { name: 'Saltings' }).tap();
  await expect(form.getByRole('textbox', { name: 'Count' })).toHaveAttribute('inputmode', 'decimal');
  const chooser = page.waitForEvent('filechooser');
  await form.getByRole('button', { name: 'Take a photo' }).tap();
  expect(await (await chooser).element().getAttribute('capture')).toBe('environment');
  await (await chooser).setFiles(await photoOf(page, 'teal'));
  await expect(form.getByRole('img', { name: 'teal.png' })).toBeVisible();
  await page.reload();
  await expect(form.getByRole('textbox', { name: 'Species' })).toHaveValue('Dunlin');
  expect(await faultsOf(page, 'form')).toEqual([]);
  await form.getByRole('button', { name: 'Add another' }).tap();
  await expect(form.getByRole('textbox', { name: 'Species' })).toHaveValue('');
  await expect(form.getByRole('button', { name: 'Saltings' })).toHaveAttribute('aria-pressed', 'true');
  await form.getByRole('button', { name: 'Close' }).tap();
  await expect(rows.first().locator('img')).toBeVisible();
  expect(await faultsOf(page, 'list')).toEqual([]);
  await rows.first().getByRole('button').tap();
  await expect(
    page.getByRole('dialog', { name: 'Card' }).getByRole('img', { name: 'teal.png' }),
  ).toBeVisible();
  expect(await faultsOf(page, 'card')).toEqual([]);
});

test('a new table is edited with a spreadsheet’s keys, sorted, filtered, retyped and exported @rest', async ({
  browser,
  server,
}) => {
  const { page } = await open(browser, server.url, 'Ana');
  await page.getByRole('button', { name: 'New document' }).click();
  await page.getByRole('menuitem', { name: 'Table' }).click();
  await page.getByRole('textbox', { name: 'Name of the table' }).fill('Costs');
  await addField(page, 'Cost', 'Number');
  await addField(page, 'Paid', 'Checkbox');
  await expect(page.getByRole('columnheader')).toHaveText(['Title', 'Cost', 'Paid']);
  await page.getByRole('button', { name: 'Add a row' }).press('Enter');
  await page.keyboard.type('Rope');
  await press(page, 'ControlOrMeta+Enter');
  const grid = page.getByRole('grid');
  await grid.focus();
  await page.evaluate(() => navigator.clipboard.writeText('Rope\t0.1\nNets\t0.2\tx\nPaint\tsome\n'));
  await press(page, 'ControlOrMeta+v');
  await expect.poll(() => rowsOf(page)).toEqual(['Rope|0.1|', 'Nets|0.2|', 'Paint|some|']);
  await expect(
    grid.getByRole('img', { name: '“some” is kept, but doesn’t fit the type Number.' }),
  ).toBeVisible();
  await expect(grid.locator('tfoot td')).toHaveText(['3 rows', 'Sum 0.3', '1', '']);

  await press(page, 'ControlOrMeta+End', 'Space', 'ArrowLeft');
  await page.keyboard.type('1240');
  await press(page, 'Enter', 'ControlOrMeta+Home', 'F2', 'End');
  await page.keyboard.type('s');
  await page.reload();
  await expect(grid.getByRole('combobox', { name: 'Title' })).toBeFocused();
  await press(page, 'Tab', 'Shift+ArrowDown', 'Shift+ArrowLeft', 'ControlOrMeta+c');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('Ropes\t0.1\nNets\t0.2');
  await press(page, 'Delete');
  await expect.poll(() => rowsOf(page)).toEqual(['||', '||', 'Paint|1,240|']);
  await press(
    page,
    'ControlOrMeta+z',
    'ControlOrMeta+Home',
    'ArrowUp',
    'ArrowRight',
    'Enter',
    'ArrowDown',
    'Enter',
  );
  await expect.poll(() => rowsOf(page)).toEqual(['Paint|1,240|', 'Nets|0.2|', 'Ropes|0.1|']);
  await expect(page.getByRole('columnheader', { name: 'Cost' })).toHaveAttribute('aria-sort', 'descending');

  await page.getByRole('button', { name: 'Filter', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Cost…' }).click();
  await page.getByRole('textbox', { name: 'To' }).fill('1');
  await press(page, 'Enter');
  await expect(grid.locator('tfoot td')).toHaveText(['2 of 3 rows', 'Sum 0.3', '1', '']);
  await page.reload();
  await expect.poll(() => rowsOf(page)).toEqual(['Nets|0.2|', 'Ropes|0.1|']);
  expect(await faultsOf(page, 'table')).toEqual([]);

  await page.getByRole('button', { name: 'Export…' }).click();
  await page.getByRole('radio', { name: 'CSV' }).check();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  expect(await readFile(await (await download).path(), 'utf8')).toBe(
    'Title,Cost,Paid\r\nRopes,0.1,\r\nNets,0.2,yes\r\nPaint,1240,yes\r\n',
  );

  await grid.getByRole('button', { name: 'Cost' }).click();
  await page.getByRole('menuitem', { name: 'Edit field…' }).click();
  await page.getByRole('combobox', { name: 'Type' }).selectOption('Date');
  await expect(page.getByText('3 values don’t fit this type.')).toBeVisible();
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(grid.locator('.misfit')).toHaveCount(3);
  await page.getByRole('button', { name: 'Board', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Paint, Cost: 1,240, Paid' })).toBeVisible();
});

test('a page’s table becomes a table of its own, of which only the visible rows are drawn @rest', async ({
  browser,
  server,
}) => {
  const ana = await open(browser, server.url, 'Ana');
  const { page } = ana;
  const lines = Array.from({ length: 300 }, (_, n) => `| Plot ${String(n)} | 1.${String(100 + n)} |`);
  await page.keyboard.insertText(`# Yields\n\n| Plot | Weight |\n| --- | --- |\n${lines.join('\n')}\n\nEnd`);
  await ana.loaded();
  await press(page, 'ControlOrMeta+k');
  await page.getByRole('combobox', { name: 'Command or document' }).fill('Turn this table');
  await press(page, 'Enter');
  await expect(page.getByRole('button', { name: 'Add 300 rows' })).toBeDisabled();
  await page
    .getByRole('combobox', { name: '“Weight” has the cell' })
    .selectOption('Numbers with a decimal point');
  await expect(page.getByText('Fields: Weight (Number).')).toBeVisible();
  await page.getByRole('button', { name: 'Add 300 rows' }).click();
  const grid = page.getByRole('grid');
  await expect(grid.locator('tfoot td')).toHaveText(['300 rows', 'Sum 374.85', '']);
  await grid.focus();
  await press(page, 'ControlOrMeta+End');
  for (const text of ['Plot 298', 'Plot 299', 'Weight']) await expect(grid.getByText(text)).toBeInViewport();
  const heights = await grid.locator('[data-row]').evaluateAll(rows => rows.map(row => row.clientHeight));
  expect(new Set(heights)).toEqual(new Set([36]));
  expect((await rowsOf(page)).length).toBeLessThan(40);
  expect(await ana.text()).toMatch(/^# Yields\n\n\[Yields\]\(peerloom:\w+\)\n\nEnd$/);
});

test('a table that is exported as JSON comes into another space with its values and its photo @rest', async ({
  browser,
  server,
}) => {
  const { page } = await open(browser, server.url, 'Ana');
  await importCsv(page, sightings);
  await addField(page, 'Photo', 'Photo or file');
  const chooser = page.waitForEvent('filechooser');
  await page.locator('[data-row="0"] .cell').last().dblclick();
  await (await chooser).setFiles(await photoOf(page, 'teal'));
  await expect(page.getByRole('grid').getByRole('img', { name: 'teal.png' })).toBeVisible();
  await page.getByRole('button', { name: 'Export…' }).click();
  await page.getByRole('radio', { name: 'JSON' }).check();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  const buffer = await readFile(await (await download).path());

  const { page: other } = await open(browser, server.url, 'Bo');
  await importFile(other, { name: 'Sightings.json', mimeType: 'application/json', buffer });
  await expect(other.getByRole('grid').getByRole('img', { name: 'teal.png' })).toBeVisible();
  expect(await rowsOf(other)).toEqual(await rowsOf(page));
});

test('a cell that changed meanwhile shows its former value, also in the row’s history @rest', async ({
  browser,
  server,
}) => {
  const ana = await open(browser, server.url, 'Ana');
  await ana.type('Handbook');
  const link = await ana.shareLink();
  await importCsv(ana.page, sightings);
  const bo = await (await browser.newContext({ locale: 'en-GB' })).newPage();
  await bo.goto(link);
  await bo.getByRole('link', { name: 'Sightings' }).first().click();
  await expect.poll(() => rowsOf(bo)).toHaveLength(6);
  await ana.switchNetwork(false);
  await bo.getByRole('gridcell', { name: '56', exact: true }).dblclick();
  await bo.getByRole('combobox', { name: 'Count' }).fill('65');
  await press(bo, 'Enter');
  await ana.switchNetwork(true);
  const cell = ana.page.getByRole('gridcell', { name: 'formerly 56 65' });
  await cell.click();
  await press(ana.page, 'Space');
  await ana.page.getByRole('dialog', { name: 'Card' }).getByText('History').click();
  await expect(ana.page.getByRole('dialog').getByText('“Curlew”: Count is now 65')).toBeVisible();
});
