/** Writing without knowing Markdown, and what two people see when they change the same thing. */
import type { Locator } from '@playwright/test';
import { Keys } from '../support/keys.ts';
import { expect, test } from '../support/test.ts';
import { Writer, allEqual } from '../support/writer.ts';

const phone = { viewport: { width: 390, height: 500 }, hasTouch: true, isMobile: true };

for (const way of ['mouse', 'touch', 'keyboard'] as const)
  test(`minutes are written by ${way}, without a Markdown character @slow`, async ({ browser, server }) => {
    const ana = await Writer.open(await browser.newContext(way === 'touch' ? phone : {}), server.url, 'Ana');
    const { page, editor } = ana;
    const { keyboard } = page;
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const press = (target: Locator) => (way === 'touch' ? target.tap() : target.click());
    const type = (text: string) => {
      expect(text).toMatch(/^[a-z\d .\n]*$/i);
      return keyboard.type(text);
    };
    const choose = async (menu: string, name: string): Promise<void> => {
      const option = page.getByRole('option', { name, exact: true });
      await (way === 'keyboard' ? keyboard.press('Alt+F10') : press(button(menu)));
      if (way !== 'keyboard') return press(option);
      while ((await option.getAttribute('aria-selected')) !== 'true') await keyboard.press('ArrowDown');
      await keyboard.press('Enter');
    };
    const insert = (name: string) => choose(way === 'touch' ? 'Insert' : 'Insert here', name);
    const goTo = (cell: number, key: string) =>
      way === 'keyboard' ? keyboard.press(key) : press(editor.locator('th, td').nth(cell));

    await expect(button('Insert here')).toBeVisible();
    await insert('Heading');
    await type('Minutes\nJobs');
    if (way === 'mouse') await editor.getByText('Jobs').dblclick({ position: { x: 9, y: 9 } });
    await choose(`Text style: ${way === 'touch' ? 'Aa' : 'Text'}`, 'Subheading');
    await keyboard.press('End');
    await type('\n');
    await insert('Checklist');
    await type('Order nets');
    await (way === 'keyboard' ? keyboard.press('ControlOrMeta+Enter') : press(editor.getByRole('checkbox')));
    await type('\nPaint');
    if (way === 'touch') {
      await press(button('Indent'));
      await expect(editor.getByRole('listitem', { level: 2 })).toHaveText('Paint');
      await press(button('Outdent'));
    }
    await type('\n\n');

    await insert('Link');
    await type('example.org');
    await (way === 'keyboard' ? keyboard.press('Tab') : press(page.getByLabel('Text of the link')));
    await type('Rules\n\n');

    const buffer = await page.screenshot({ clip: { x: 0, y: 0, width: 60, height: 30 } });
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), insert('Picture')]);
    await chooser.setFiles({ name: 'Court.png', mimeType: 'image/png', buffer });
    await expect(editor.getByRole('img', { name: 'Court' })).toBeVisible();

    await insert('Table');
    for (const [at, text] of ['Item', 'Cost', 'Rope', '15', 'Nets', '120'].entries()) {
      if (at > 0) await goTo(at, 'Tab');
      await type(text);
    }
    await choose('Column', 'Add column right');
    await type('Who');
    await goTo(5, 'ArrowDown');
    await choose('Row', 'Delete row');
    if (way === 'touch') {
      await press(button('Undo'));
      await expect.poll(() => ana.text()).not.toMatch(/--- \|\n\| Nets/);
      await press(button('Redo'));
    }
    await expect(editor).not.toContainText(/[#|[\]]|--/);
    expect((await ana.text()).replace(/peerloom:\w+/, 'ID').split(/\n+/)).toEqual([
      ...[
        '# Minutes',
        '## Jobs',
        '- [x] Order nets',
        '- [ ] Paint',
        '[Rules](https://example.org/)',
        '![Court](ID)',
      ],
      ...['| Item | Cost | Who |', '| --- | --- | --- |', '| Nets | 120 |  |', ''],
    ]);
    expect(ana.errors).toEqual([]);
  });

test('after a short partition, a box that both ticked has one tick, and conflicting values are marked until someone picks one @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const text =
    '# Costs\n\n- [ ] Order\n\n| Item | Cost |\n| --- | --- |\n| Nets | 120 |\n\n**Pay** by Monday';
  await ana.page.keyboard.insertText(text);
  const bo = await Writer.open(
    await browser.newContext({ ...phone, colorScheme: 'dark' }),
    await ana.shareLink(),
    'Bo',
  );
  await ana.connectedTo(1);
  await allEqual([ana, bo], now => now === text);
  await ana.switchNetwork(false);
  for (const [{ page, editor }, amount, day] of [
    [ana, '150', 'Friday'],
    [bo, '180', 'Sunday'],
  ] as const) {
    await editor.getByRole('checkbox').click();
    await editor.locator('td').last().click();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.type(amount);
    await page.keyboard.press('ControlOrMeta+End');
    for (let n = 0; n < 'Monday'.length; n++) await page.keyboard.press('Backspace');
    await page.keyboard.type(day);
    await page.keyboard.press('ControlOrMeta+Home');
  }
  await ana.switchNetwork(true);
  const marks = [/150 \/ 180|180 \/ 150/, /Friday \/ Sunday|Sunday \/ Friday/];
  for (const { editor } of [ana, bo]) await expect(editor.getByRole('button')).toHaveText(marks);
  await expect(bo.editor.locator('td').last()).toHaveText(/^1[58]0 \/ 1[58]0$/, { useInnerText: true });
  await bo.page.getByRole('button', { name: 'Read', exact: true }).click();
  const versions = [/^1[58]0$/, /^1[58]0$/, /^(Fri|Sun)day$/, /^(Fri|Sun)day$/];
  await expect(bo.page.locator('ws-reading mark')).toHaveText(versions);
  await bo.page.evaluate(() => (globalThis.print = () => undefined));
  await new Keys(bo.page).shortcut('ControlOrMeta+p');
  await expect(bo.page.locator('.print-sheet mark')).toHaveText(versions);
  await expect(bo.page.locator('.print-sheet')).toContainText('Nobody has picked a version yet.');
  await bo.page.keyboard.press('Escape');
  await bo.whole();
  await bo.page.reload();
  for (const { page, editor } of [ana, bo]) {
    await editor.getByRole('button').first().click();
    const item = page.getByRole('region', { name: 'What was merged' }).getByRole('listitem').first();
    await expect(item.getByRole('button', { name: /^Keep only/ })).toHaveCount(2);
    await expect(item).not.toContainText(/[|*]/);
    await item.getByRole('button', { name: 'Keep only mine' }).click();
    await page.keyboard.press('Escape');
    await expect(bo.editor.locator('td').last()).toHaveText('150');
  }
  await allEqual(
    [ana, bo],
    now => now === text.replace('[ ]', '[x]').replace('120', '150').replace('Monday', 'Sunday'),
  );
  for (const { editor } of [ana, bo]) await expect(editor.getByRole('button')).toHaveCount(0);

  await ana.append(' @b\n');
  await expect(ana.editor).toContainText('Sunday @Bo');
  await ana.page.keyboard.press('Shift+Home');
  await ana.page.keyboard.press('Shift+F2');
  const comment = ana.page.getByRole('textbox', { name: 'Your comment' });
  await comment.pressSequentially('Ask @');
  await ana.page.getByRole('option', { name: /^Bo/ }).click();
  await expect(comment).toHaveValue('Ask @Bo ');
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});
