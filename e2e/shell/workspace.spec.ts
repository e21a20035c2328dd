/**
 * The workspace around the documents: search, palette, shortcuts, settings, home. By keyboard where
 * a person would.
 */
import type { Page } from '@playwright/test';
import { Keys } from '../support/keys.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const documents = (page: Page) => page.getByRole('navigation', { name: 'Documents' });
const search = (page: Page) => page.getByRole('searchbox', { name: 'Search all documents' });
const results = (page: Page) => page.getByRole('search').getByRole('link');
const palette = (page: Page) => page.getByRole('dialog', { name: 'Commands' });
async function command(page: Page, words: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k');
  await expect(palette(page).getByRole('combobox')).toBeFocused();
  await page.keyboard.type(words);
  await page.keyboard.press('Enter');
  await expect(palette(page)).toBeHidden();
}

test('by keyboard alone: documents are made, searched, and opened at the place that was found @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const { page } = ana;
  await ana.type('# Ferry notes\n\nThe tide turns at noon.\n\n');
  await ana.paste(6000);
  await ana.append('\n\nAsk at the smokehouse before ten.');
  await command(page, 'new board');
  await expect(page.getByRole('textbox', { name: 'Name of the board' })).toBeFocused();
  await page.keyboard.type('Who brings what');
  await page.keyboard.press('Tab');
  const field = page.getByRole('textbox', { name: 'Add a card to To do' });
  await field.focus();
  await page.keyboard.type('Smoked fish from the smokehouse');
  await page.keyboard.press('Enter');
  await command(page, 'date poll');
  await expect(page.getByRole('textbox', { name: 'Name of the poll' })).toHaveValue('When can you meet?');
  await expect(page.getByRole('button', { name: /^If need be: / })).toHaveCount(6);

  await page.keyboard.press('ControlOrMeta+Shift+f');
  await expect(search(page)).toBeFocused();
  await page.keyboard.type('smokehuose');
  await expect(results(page)).toHaveCount(2);
  await expect(results(page).filter({ hasText: 'Ferry notes' })).toContainText('Ask at the smokehouse');
  for (const [index, name] of (await results(page).allInnerTexts()).entries())
    if (name.includes('Ferry notes'))
      for (let step = 0; step <= index; step++) await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(ana.editor).toBeFocused();
  await expect(ana.editor.getByText('Ask at the smokehouse before ten.')).toBeInViewport();
  await page.keyboard.type('harbour office');
  await expect.poll(() => ana.text()).toContain('Ask at the harbour office before ten.');
  // What is found follows what is written.
  await expect(results(page)).toHaveCount(1);
  await page.keyboard.press('ControlOrMeta+Shift+f');
  await expect(search(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: 'Smoked fish from the smokehouse' })).toBeFocused();
  await search(page).focus();
  await page.keyboard.press('Escape');
  await expect(documents(page).getByRole('link', { name: 'Ferry notes' })).toBeVisible();
  expect(ana.errors).toEqual([]);
});

test('the search finds every card, a comment that has followed its words, and who booked @rest', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext({ permissions: ['clipboard-read', 'clipboard-write'] });
  const ana = await Writer.open(context, server.url, 'Rosalind');
  const { page } = ana;
  await ana.type('Bring rope');
  for (let n = 0; n < 4; n++) await page.keyboard.press('Shift+ArrowLeft');
  await page.keyboard.press('Shift+F2');
  await page.getByRole('textbox', { name: 'Your comment' }).fill('The caretaker has some');
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(page.locator('.cm-comment')).toHaveText('rope');
  await ana.editor.focus();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.press('ControlOrMeta+x');
  await expect(page.getByText('this text is gone')).toBeVisible();
  await page.keyboard.press('ControlOrMeta+v');
  await expect(page.locator('.cm-comment')).toHaveText('rope');
  await expect(page.getByText('this text is gone')).toBeHidden();

  await command(page, 'new board');
  await page.getByRole('textbox', { name: 'Add a card to To do' }).focus();
  const cards = Array.from({ length: 57 }, (_, n) => `Paint plank ${String(n)}`);
  await page.evaluate(text => navigator.clipboard.writeText(text), cards.join('\n'));
  await page.keyboard.press('ControlOrMeta+v');
  await search(page).fill('paint');
  await expect(results(page)).toHaveCount(50);
  await page.getByRole('button', { name: 'Show more (7 left)' }).press('Enter');
  await expect(results(page)).toHaveCount(57);

  await command(page, 'new booking');
  await page.getByRole('textbox', { name: 'Add what can be booked' }).fill('Minibus');
  await page.getByRole('combobox', { name: 'How it is booked' }).selectOption({ label: 'Places' });
  await page.getByRole('spinbutton', { name: 'How many' }).fill('1');
  await page.keyboard.press('Enter');
  const take = page.getByRole('button', { name: 'Sign up: Minibus' });
  await take.click();
  await expect(page.getByRole('listitem').filter({ hasText: 'Minibus' }).getByText('Full')).toBeVisible();
  await expect(take).toHaveCount(0);
  await search(page).fill('rosalind minibus');
  await expect(results(page)).toHaveText([/Minibus · Rosalind/]);

  await search(page).fill('caretaker');
  await results(page).filter({ hasText: 'caretaker' }).click();
  await expect(page.locator('ws-comments [aria-current=true]')).toContainText('The caretaker has some');
  await expect(page.locator('.cm-comment-active')).toHaveText('rope');
  expect(ana.errors).toEqual([]);
});

test('what others write is found, too @slow', async ({ browser, server }) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await ana.connectedTo(1);
  await search(ana.page).fill('lantern');
  await expect(ana.page.getByText('No results for “lantern”.')).toBeVisible();
  await bo.append('Two lanterns <img src=x onerror=alert(1)>');
  await expect(results(ana.page)).toContainText('Two lanterns <img src=x onerror=alert(1)>');
  expect(ana.errors).toEqual([]);
});

test('the sheet of shortcuts lists the keys, and a letter that is typed on the page is a letter @slow', async ({
  page,
  server,
}) => {
  await page.goto(server.url);
  const editor = page.getByRole('textbox', { name: 'Page' });
  await expect(editor).toBeFocused();
  await page.keyboard.type('Why?');
  await expect(editor).toContainText('Why?');
  const sheet = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
  await expect(sheet).toBeHidden();
  await page.getByRole('navigation', { name: 'Documents' }).getByRole('link').first().focus();
  await new Keys(page).shortcut('?');
  await expect(sheet).toBeVisible();
  await expect(sheet).toContainText('Search all documents');
  await page.keyboard.press('Escape');
  await expect(sheet).toBeHidden();
});

test('settings: a new name syncs, the theme persists, and the space’s secret and the device’s key are explained separately @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext({ colorScheme: 'light' }), server.url, 'Ana');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await ana.connectedTo(1);
  await command(ana.page, 'settings');
  await expect(ana.page).toHaveURL(/#\/settings$/);
  await ana.page.getByRole('textbox', { name: 'Name', exact: true }).fill('Anna');
  await ana.page.keyboard.press('Enter');
  await expect(bo.page.getByRole('region', { name: 'People' })).toContainText('Anna');
  await ana.page.getByRole('radio', { name: 'Dark' }).check();
  const ground = () => ana.page.evaluate(() => getComputedStyle(document.documentElement).colorScheme);
  expect(await ground()).toBe('dark');
  await ana.page.reload();
  await expect(ana.page.getByRole('heading', { name: 'Settings', level: 2 })).toBeVisible();
  expect(await ground()).toBe('dark');
  await ana.page.getByText('Advanced').click();
  await expect(
    ana.page.getByText('Anyone using this browser profile can read the space’s secret'),
  ).toBeVisible();
  await expect(ana.page.getByText('Nobody can read this device’s key')).toBeVisible();
  expect(
    await ana.page.evaluate(async () => {
      const open = indexedDB.open('peerloom');
      await new Promise(resolve => (open.onsuccess = resolve));
      const get = open.result.transaction('device').objectStore('device').get('keys');
      await new Promise(resolve => (get.onsuccess = resolve));
      const { signing, sealing } = get.result as Record<string, CryptoKeyPair>;
      return [signing?.privateKey.extractable, sealing?.privateKey.extractable];
    }),
  ).toEqual([false, false]);
  await ana.page.goBack();
  await expect(ana.editor).toBeVisible();
});

test('home: a document is started from a template, and the recent list leads back to it @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('# Harbour');
  await command(ana.page, 'spaces');
  await ana.page.getByRole('button', { name: /Packing list/ }).press('Enter');
  await expect(ana.editor).toContainText('Rain jacket');
  await ana.page.getByRole('checkbox', { name: 'Rain jacket' }).check();
  await command(ana.page, 'spaces');
  const recent = ana.page.getByRole('region', { name: 'Recent' }).getByRole('link');
  await expect(recent).toHaveText([/Packing list/, /Harbour/]);
  await recent.last().press('Enter');
  await ana.shows('# Harbour');
  expect(ana.errors).toEqual([]);
});
