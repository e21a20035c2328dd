/**
 * People move in: with a folder as Obsidian writes it, and an archive as Notion does. The files are
 * real ones on the disk, chosen as people choose them.
 */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { notionExport, obsidianVault } from '../../src/app/import/exports-of-others.testing.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

let folder: string;
test.beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'peerloom-intake-'));
  for (const { path, file } of obsidianVault) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), Buffer.from((await file?.arrayBuffer()) ?? new ArrayBuffer()));
  }
  for (let n = 0; n < 200; n++)
    await writeFile(join(folder, 'Vault', `Note ${String(n)}.md`), `Words of [[Note ${String(n + 1)}]].\n`);
  await writeFile(join(folder, 'Export.zip'), notionExport());
});
test.afterAll(async () => {
  await rm(folder, { recursive: true });
});

const documentsOf = (page: Page) => page.getByRole('navigation', { name: 'Documents' });

test('a folder of Obsidian and an archive of Notion come in while somebody writes @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const { page } = ana;
  await page.keyboard.type('# Plan\n\n');
  await page.getByLabel('Folder to add').setInputFiles(join(folder, 'Vault'));
  const typed = 'I go on writing, and nothing keeps me from it. ';
  await page.keyboard.type(typed, { delay: 20 });
  const summary = page.getByRole('region', { name: 'Files' });
  await expect(summary.getByText('204 documents added.')).toBeVisible();
  await ana.shows(`# Plan\n\n${typed}`);
  await expect(summary).toContainText('1 link to files that didn’t come along');
  await expect(summary).toContainText('Vault/files/Unused.png');

  await summary.getByRole('link', { name: 'Home' }).click();
  await expect(ana.editor.getByRole('img', { name: 'Pasted image 20260304' })).toBeVisible();
  await ana.editor.getByText('the summer').click();
  await expect(ana.editor).toContainText('Été à la mer');
  await summary.getByRole('button', { name: 'Close' }).click();

  await page.getByLabel('Files to add').setInputFiles(join(folder, 'Export.zip'));
  await expect(summary.getByText('3 documents added.')).toBeVisible();
  await summary.getByRole('link', { name: 'Tasks' }).click();
  await expect(page.getByRole('button', { name: 'Book the ferry, sea, early' })).toBeVisible();
  await expect(page.getByRole('textbox', { name: 'Name of the column' }).first()).toHaveValue('Done');
  await page.reload();
  // The folders of the open document are open.
  await expect(documentsOf(page).getByRole('link', { name: 'Packing list' })).toHaveCount(1);
  expect(ana.errors).toEqual([]);
});

test(
  'the built app, which has its own unzipping, reads a Word file',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const xml = `<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:body><w:p><w:r><w:t>Tide at noon</w:t></w:r></w:p></w:body></w:document>`;
    const buffer = Buffer.from(zipSync({ 'word/document.xml': strToU8(xml) }));
    const { page, editor } = await Writer.open(await browser.newContext(), server.url, 'Ana');
    await page
      .getByLabel('Files to add')
      .setInputFiles({ name: 'Tide.docx', mimeType: 'application/octet-stream', buffer });
    await documentsOf(page).getByRole('link', { name: 'Tide' }).click();
    await expect(editor).toContainText('Tide at noon');
  },
);
