/** What people are used to from other editors: undo that outlives a reload, links, copies. */
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test('what was written before a reload can still be undone, around what others wrote @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('First.');
  // An undo ends what is undone together.
  await ana.page.keyboard.press('ControlOrMeta+Z');
  await ana.page.keyboard.press('ControlOrMeta+Shift+Z');
  await ana.type(' Second.');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await expect.poll(() => bo.text()).toBe('First. Second.');
  await bo.append(' By Bo.');
  await expect.poll(() => ana.text()).toBe('First. Second. By Bo.');
  await ana.kept();
  await ana.page.reload();
  await ana.ready();
  await expect.poll(() => ana.text()).toBe('First. Second. By Bo.');
  await ana.editor.focus();
  await ana.page.keyboard.press('ControlOrMeta+Z');
  await ana.shows('First. By Bo.');
  await ana.page.reload();
  await ana.ready();
  await ana.editor.focus();
  await ana.page.keyboard.press('ControlOrMeta+Z');
  await ana.shows(' By Bo.');
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});

test('no caret stays on the page of somebody who is offline @slow', async ({ browser, server }) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('Ferry notes.');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await expect.poll(() => bo.text()).toBe('Ferry notes.');
  await bo.append(' Mine.');
  const caret = ana.page.locator('.cm-peer-caret');
  await expect(caret).toHaveCount(1);
  await ana.page.evaluate(() => globalThis.peerloom?.session.setNetwork(false));
  await expect(caret).toHaveCount(0);
  await ana.page.evaluate(() => globalThis.peerloom?.session.setNetwork(true));
  await bo.append(' And more.');
  await expect(caret).toHaveCount(1);
});

test('a page is duplicated, linked to, and says which page links to it @rest', async ({
  context,
  server,
}) => {
  const ana = await Writer.open(context, server.url, 'Ana');
  const { page, editor } = ana;
  const rail = page.getByRole('navigation', { name: 'Documents' });
  await ana.type('# Plan');
  await rail.getByRole('button', { name: 'Plan: more' }).click();
  await page.getByRole('menuitem', { name: 'Duplicate' }).click();
  await expect(rail.getByRole('link')).toHaveText(['Plan', 'Plan (copy)']);
  await expect(editor).toContainText('Plan (copy)');
  await editor.click();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.press('Enter');
  await ana.type('See [[');
  await page.getByRole('option', { name: 'Plan', exact: true }).click();
  await expect(editor.getByRole('link')).toHaveText('Plan');
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(page.getByRole('navigation', { name: 'Linked from' })).toContainText('Plan (copy)');
  expect(ana.errors).toEqual([]);
});
