/**
 * Comments between two browsers: they stand on words, travel like any edit, also what was said
 * offline, and come back with undone text.
 */
import { expect, test } from '../support/test.ts';
import { Writer, allEqual } from '../support/writer.ts';

test('comments stay anchored to their text through both sides’ offline edits and an undo @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('The ferry leaves at nine.');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await allEqual([ana, bo], text => text === 'The ferry leaves at nine.');

  // By keyboard: the caret on `ferry`, the word it stands in.
  await ana.page.keyboard.press('ControlOrMeta+Home');
  for (let n = 0; n < 6; n++) await ana.page.keyboard.press('ArrowRight');
  await ana.page.keyboard.press('Shift+F2');
  await expect(ana.page.getByRole('textbox', { name: 'Your comment' })).toBeFocused();
  await ana.page.keyboard.type('Which of the two?');
  await ana.page.keyboard.press('ControlOrMeta+Enter');
  await expect(ana.editor).toBeFocused();
  for (const writer of [ana, bo]) await expect(writer.page.locator('.cm-comment')).toHaveText('ferry');

  await bo.page.locator('.cm-comment').click();
  const thread = (writer: Writer) => writer.page.getByRole('tabpanel').getByRole('listitem').first();
  await expect(thread(bo)).toContainText('Ana');
  await expect(thread(bo)).toContainText('Which of the two?');

  // Apart: Bo answers and writes before it, Ana writes before it and deletes it.
  await bo.switchNetwork(false);
  await bo.page
    .getByRole('button', { name: 'Reply' })
    .or(bo.page.getByRole('textbox', { name: 'Reply' }))
    .first()
    .click();
  await bo.page.getByRole('textbox', { name: 'Reply' }).fill('The first one.');
  await bo.page.keyboard.press('ControlOrMeta+Enter');
  await bo.editor.focus();
  await bo.page.keyboard.press('ControlOrMeta+Home');
  await bo.type('Bo: ');
  await ana.page.keyboard.press('ControlOrMeta+End');
  await ana.type(' Sharp.');
  await ana.page.waitForTimeout(600);
  await ana.page.keyboard.press('ControlOrMeta+Home');
  for (let n = 0; n < 12; n++) await ana.page.keyboard.press('Shift+ArrowRight');
  await ana.page.keyboard.press('Delete');
  await expect(ana.page.locator('.cm-comment')).toHaveCount(0);
  await bo.switchNetwork(true);
  await allEqual([ana, bo], text => text === 'Bo: aves at nine. Sharp.');
  await expect(bo.page.locator('.cm-comment')).toHaveCount(0);
  await expect(thread(bo)).toContainText('this text is gone');

  await ana.page.keyboard.press('ControlOrMeta+z');
  await allEqual([ana, bo], text => text === 'Bo: The ferry leaves at nine. Sharp.');
  for (const writer of [ana, bo]) await expect(writer.page.locator('.cm-comment')).toHaveText('ferry');
  await ana.page.getByRole('tab', { name: 'Comments' }).click();
  await expect(thread(ana)).toContainText('The first one.');
  await ana.page.getByRole('button', { name: 'Resolve' }).click();
  for (const writer of [ana, bo]) await expect(writer.page.locator('.cm-comment')).toHaveCount(0);
  await expect(bo.page.getByText('1 resolved comment')).toBeVisible();
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});
