/**
 * After a partition: one unobtrusive line, and behind it what was merged, of which either side can be
 * reverted.
 */
import { expect, test } from '../support/test.ts';
import { Writer, allEqual } from '../support/writer.ts';

test('after reconnecting, the app shows what was merged; one side’s words can be removed and restored without affecting others @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('holds the table. Supper at eight.');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await allEqual([ana, bo], text => text.endsWith('eight.'));
  await ana.connectedTo(1);
  await ana.switchNetwork(false);
  const caretBehind = async ({ page }: Writer, count: number): Promise<void> => {
    await page.keyboard.press('ControlOrMeta+Home');
    for (let n = 0; n < count; n++) await page.keyboard.press('ArrowRight');
  };
  await ana.editor.focus();
  await caretBehind(ana, 'holds the '.length);
  await ana.type('round ');
  await bo.editor.focus();
  await caretBehind(bo, 'holds the '.length);
  await bo.type('long ');
  await caretBehind(bo, 'holds the long table. Supper at '.length);
  await bo.page.keyboard.press('ControlOrMeta+Delete');
  await bo.type('nine');
  await bo.connectedTo(0);
  // An offline period counts only if it is longer than a hiccup.
  await ana.page.waitForTimeout(4500);
  await ana.switchNetwork(true);
  await allEqual(
    [ana, bo],
    text => text.endsWith('Supper at nine.') && text.includes('round ') && text.includes('long '),
  );

  const line = ana.page.getByText('Back online. Your changes and Bo’s are merged.');
  await expect(line).toBeVisible();
  // Nobody is kept from writing.
  await ana.append(' On.');
  await expect(ana.page.locator('.cm-tint').first()).toBeVisible();
  await expect(ana.page.locator('.cm-both')).toHaveText(/round long |long round /);

  await ana.page.getByRole('button', { name: 'Review' }).click();
  const view = ana.page.getByRole('region', { name: 'What was merged' });
  await expect(view.getByRole('heading', { name: /^Back together at/ })).toBeFocused();
  const places = view.getByRole('listitem');
  await expect(places).toHaveCount(2);
  await expect(view).toContainText('You made 1 change, others made 1. Nothing was lost.');
  const both = await ana.text();
  await places.first().getByRole('button', { name: 'Keep only mine' }).click();
  await expect(places.first()).toContainText('Bo’s words removed.');
  await expect(view).not.toContainText('Nothing was lost');
  await allEqual([ana, bo], text => text === both.replace('long ', ''));
  // Bo goes on in the very place, and that stays whatever is pressed.
  await caretBehind(bo, 'holds the round '.length);
  await bo.type('oak ');
  await expect(places.first()).toContainText('oak');
  await places.first().getByRole('button', { name: 'Undo' }).click();
  await allEqual([ana, bo], text => ['long ', 'round ', 'oak '].every(word => text.includes(word)));
  await expect(view).toContainText('Nothing was lost.');
  await places.first().getByRole('button', { name: 'Keep only Bo’s' }).click();
  await expect(places.first()).toContainText('Your words removed.');
  await places.last().getByRole('button', { name: 'Remove Bo’s change' }).click();
  await allEqual([ana, bo], text =>
    /^holds the (long oak|oak long) table\. Supper at eight\. On\.$/.test(text),
  );
  const whole = await ana.text();
  await ana.page.keyboard.press('Escape');
  await expect(view).toHaveCount(0);
  await expect(line).toHaveCount(0);
  await ana.shows(whole);
  await bo.shows(whole);
  await expect(ana.page.locator('.cm-both')).toHaveCount(0);
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});
