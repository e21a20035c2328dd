/** On a slow line, what is typed while a control waits for its chunk never replaces the page's selection. */
import type { BrowserContext, Page } from '@playwright/test';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test.use({ serviceWorkers: 'block' });

/** Holds back the requests for a chunk. The result waits for one, and lets them through. */
async function delay(context: BrowserContext, chunk: string): Promise<() => Promise<void>> {
  const waiting: (() => void)[] = [];
  let isOver = false;
  await context.route(`**/assets/${chunk}-*.js`, async route => {
    if (!isOver) await new Promise<void>(resolve => waiting.push(resolve));
    await route.continue();
  });
  return async () => {
    await expect.poll(() => waiting.length).toBeGreaterThan(0);
    isOver = true;
    for (const pass of waiting) pass();
  };
}

async function command(page: Page, label: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('combobox').fill(label);
  await page.keyboard.press('Enter');
}

for (const [label, chunk, opened] of [
  ['Files', 'attachments', 'ws-files dialog'],
  ['Read or write', 'ws-reading', 'ws-reading article'],
  ['Duplicate this document', 'content', 'ws-page :text("Ferry (copy)")'],
] as const)
  test(`typing does not reach the page while "${label}" loads @rest`, async ({ context, server }) => {
    const arrive = await delay(context, chunk);
    const ana = await Writer.open(context, server.url);
    await ana.type('Ferry');
    await ana.page.keyboard.press('Shift+Home');
    await command(ana.page, label);
    await ana.page.keyboard.type('map');
    await arrive();
    await expect(ana.page.locator(opened).first()).toBeVisible();
    expect(await ana.text()).toBe('Ferry');
  });

test('an early comment gets what was typed, and moves to other words only if its author agrees @rest', async ({
  context,
  server,
}) => {
  const arrive = await delay(context, 'ws-comments');
  const ana = await Writer.open(context, server.url, 'Ana');
  const { page } = ana;
  const commentAt = async (edge: 'Home' | 'End'): Promise<void> => {
    await ana.editor.focus();
    await page.keyboard.press(`ControlOrMeta+${edge}`);
    await page.keyboard.press('Shift+F2');
  };
  await ana.append('Ferry at nine');
  await commentAt('Home');
  await page.keyboard.type('Which one?');
  await arrive();
  const field = page.getByRole('textbox', { name: 'Your comment' });
  await expect(field).toHaveValue('Which one?');
  expect(await ana.text()).toBe('Ferry at nine');

  await commentAt('End');
  await page.getByRole('button', { name: 'Finish it there' }).click();
  await expect(page.locator('ws-comments')).toContainText('Ferry');
  await commentAt('End');
  await page.getByRole('button', { name: 'Move it' }).click();
  await expect(field).toBeFocused();
  await expect(field).toHaveValue('Which one?');
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(page.locator('.cm-comment')).toHaveText('nine');
});
