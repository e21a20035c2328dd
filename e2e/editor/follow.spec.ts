/**
 * Following a person: one's view goes after their caret, from document to document, until one goes
 * one's own way.
 */
import { expect, test } from '../support/test.ts';
import { Writer, allEqual } from '../support/writer.ts';

test('following someone’s caret works through a long page and into another, and typing ends it @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.page.keyboard.insertText(Array.from({ length: 200 }, (_, n) => `Line ${String(n)}`).join('\n'));
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await allEqual([ana, bo], text => text.endsWith('Line 199'));
  await bo.page.locator('ws-topbar').getByRole('button', { name: 'Follow Ana' }).click();
  await expect(bo.page.getByText('Following Ana')).toBeVisible();
  await ana.append(' is here');
  await expect(bo.editor.getByText('Line 199 is here')).toBeInViewport();
  await ana.page.keyboard.press('ControlOrMeta+Home');
  await ana.type('! ');
  await expect(bo.editor.getByText('! Line 0')).toBeInViewport();

  await ana.page.getByRole('button', { name: 'New document' }).click();
  await ana.page.getByRole('menuitem', { name: 'Page' }).click();
  await expect(ana.editor).toHaveText('Start writing…');
  await ana.editor.focus();
  await ana.page.keyboard.type('Another page');
  await expect(bo.editor).toContainText('Another page');

  await bo.editor.focus();
  await bo.page.keyboard.press('ControlOrMeta+End');
  await bo.page.keyboard.type(', mine');
  await expect(bo.page.getByText('Following Ana')).toHaveCount(0);
  await expect(ana.editor).toContainText('Another page, mine');
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});
