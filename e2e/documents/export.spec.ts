/** Documents leave as files and on paper, and Markdown comes in; by keyboard. */
import { readFile } from 'node:fs/promises';
import type { Download, Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { Keys } from '../support/keys.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const page1 = `# Ferry notes

Leaves at **9:20**, see [the office](https://example.org). <img src=x onerror="globalThis.harmed=1">

| Day | High |
| --- | ---: |
| Fri | 11:42 |

- [x] radios
`;

async function command(page: Page, words: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k');
  await expect(page.getByRole('combobox', { name: 'Command or document' })).toBeFocused();
  await page.keyboard.type(words);
  await page.keyboard.press('Enter');
}
async function bytesOf(download: Download): Promise<Buffer> {
  return readFile(await download.path());
}
async function exported(page: Page, what: string, as: string): Promise<Download> {
  await command(page, 'export');
  const dialog = page.getByRole('dialog', { name: 'Export' });
  await dialog.getByRole('radio', { name: what }).check();
  await dialog.getByRole('radio', { name: as }).check();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    dialog.getByRole('button', { name: 'Save' }).press('Enter'),
  ]);
  await expect(dialog).toBeHidden();
  return download;
}

test('a document and a space are exported as Markdown, HTML and JSON, and a Markdown file comes in as it left @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const { page } = ana;
  await page.keyboard.insertText(page1);
  await ana.shows(page1);
  await command(page, 'sprint board');
  await expect(page.getByRole('textbox', { name: 'Name of the board' })).toHaveValue('Sprint');
  await command(page, 'ferry notes');
  await ana.shows(page1);

  const markdown = await exported(page, 'This document', 'Markdown');
  expect(markdown.suggestedFilename()).toBe('Ferry notes.md');
  // An import would otherwise convert its HTML.
  expect((await bytesOf(markdown)).toString()).toBe(`${page1}\n<!-- Peerloom Markdown -->\n`);

  const zip = await exported(page, 'The whole space', 'Markdown');
  expect(zip.suggestedFilename()).toBe('Ferry notes.zip');
  const files = unzipSync(await bytesOf(zip));
  expect(Object.keys(files).sort()).toEqual(['.peerloom.json', 'Ferry notes.md', 'Sprint.md']);
  expect(strFromU8(files['Ferry notes.md'] ?? new Uint8Array())).toBe(page1);

  const json = await exported(page, 'The whole space', 'JSON');
  expect(JSON.parse((await bytesOf(json)).toString())).toMatchObject({
    peerloom: 'space',
    documents: [
      { kind: 'page', title: 'Ferry notes', text: page1 },
      { kind: 'board', title: 'Sprint' },
    ],
  });

  // The file is safe to open, and reads as a table.
  const html = await exported(page, 'This document', 'HTML');
  const reader = await (await browser.newContext()).newPage();
  await reader.route('**/ferry.html', async route => {
    await route.fulfill({ body: await bytesOf(html), contentType: 'text/html' });
  });
  await reader.goto(`${server.url}/ferry.html`);
  await expect(reader.getByRole('heading', { name: 'Ferry notes' })).toBeVisible();
  await expect(reader.getByRole('cell', { name: '11:42' })).toBeVisible();
  await expect(reader.getByRole('checkbox')).toBeChecked();
  expect(await reader.evaluate(() => (globalThis as { harmed?: number }).harmed)).toBeUndefined();
  expect(await reader.locator('img, script').count()).toBe(0);

  await page.getByLabel('Files to add').setInputFiles({
    name: 'Ferry notes.md',
    mimeType: 'text/markdown',
    buffer: await bytesOf(markdown),
  });
  await expect(
    page.getByRole('navigation', { name: 'Documents' }).getByRole('link', { name: 'Ferry notes' }),
  ).toHaveCount(2);
  await ana.shows(page1);
  expect(ana.errors).toEqual([]);
});

test('votes leave as a spreadsheet for people and as CSV for programs @rest', async ({ browser, server }) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const { page } = ana;
  await command(page, 'new poll');
  await page.getByRole('textbox', { name: 'Name of the poll' }).fill('Which pier?');
  const answer = page.getByRole('textbox', { name: /^Add (?:an|the first) answer$/ });
  for (const title of ['=1+1', 'North, at 9:20']) {
    await answer.fill(title);
    await answer.press('Enter');
  }
  await page.getByRole('button', { name: /^North, at 9:20, 0 votes/ }).click();
  const csv = await exported(page, 'This document', 'CSV');
  expect(csv.suggestedFilename()).toBe('Which pier.csv');
  expect((await bytesOf(csv)).toString()).toBe(`Answer,Name\r\n"'=1+1",\r\n"North, at 9:20",Ana\r\n`);
  const workbook = await exported(page, 'The whole space', 'Excel');
  const files = unzipSync(await bytesOf(workbook));
  expect(strFromU8(files['xl/workbook.xml'] ?? new Uint8Array())).toContain('Which pier');
  expect(strFromU8(files['xl/sharedStrings.xml'] ?? new Uint8Array())).toContain('>=1+1<');
  expect(ana.errors).toEqual([]);
});

test('what is printed is the whole document and nothing of the app @rest', async ({ browser, server }) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const { page } = ana;
  await page.evaluate(() => {
    const shown: string[] = [];
    Object.assign(globalThis, {
      shown,
      print: () => shown.push(document.querySelector('.print-sheet')?.textContent ?? ''),
    });
  });
  await page.keyboard.insertText(page1);
  await ana.paste(20_000);
  await ana.append('\n\nthe very end');
  await new Keys(page).shortcut('ControlOrMeta+p');
  const printed = () => page.evaluate(() => (globalThis as unknown as { shown: string[] }).shown[0] ?? '');
  await expect.poll(printed).toContain('the very end');
  expect(await printed()).toContain('Ferry notes');
  // The browser's own menu asks nobody: it prints what is there once the page has heard of it.
  const sheets = () => page.locator('.print-sheet').count();
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  expect(await sheets()).toBe(0);
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  expect(await sheets()).toBe(1);
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.print-sheet').getByRole('cell', { name: '11:42' })).toBeVisible();
  await expect(page.locator('ws-topbar')).toBeHidden();
  expect(await page.evaluate(() => (globalThis as { harmed?: number }).harmed)).toBeUndefined();
  expect(ana.errors).toEqual([]);
});

test('the Content Security Policy is in the built HTML as well as in the headers @rest', async ({
  page,
  server,
}) => {
  await page.goto(server.url);
  const inPage = await page.locator('meta[http-equiv="Content-Security-Policy"]').getAttribute('content');
  const inHeader = (await page.request.get(server.url)).headers()['content-security-policy'] ?? '';
  const rules = (policy: string): string[] => policy.split('; ');
  for (const rule of rules(inHeader))
    if (!/^(connect-src|frame-ancestors)/.test(rule)) expect(rules(inPage ?? '')).toContain(rule);
  expect(inPage).toContain("require-trusted-types-for 'script'");
});
