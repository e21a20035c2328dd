/**
 * How many full copies there are, and how many of them no browser may evict: what each device says
 * of itself, on everybody's screen.
 */
import type { Page } from '@playwright/test';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import { unfold } from '../access/access-screens.ts';

/** What a person says who is asked whether the browser shall keep what is here. */
async function allowKeeping(page: Page, origin: string): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  const { targetInfo } = await devtools.send('Target.getTargetInfo');
  await devtools.send('Browser.grantPermissions', {
    origin,
    permissions: ['durableStorage'],
    ...(targetInfo.browserContextId === undefined ? {} : { browserContextId: targetInfo.browserContextId }),
  });
}

test('both devices show two full copies, one in persistent storage, and what an absent device has @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('The ferry leaves at nine.');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await ana.connectedTo(1);
  const evidence = ({ page }: Writer) => page.getByRole('dialog', { name: 'Where your work is' });
  for (const writer of [ana, bo]) {
    await writer.openPill();
    await expect(evidence(writer)).toContainText('Both devices have everything.');
    await expect(evidence(writer)).toContainText('The browser may clear it when space runs low.');
    await writer.page.keyboard.press('Escape');
  }

  await allowKeeping(ana.page, server.url);
  await ana.page.getByRole('link', { name: 'Settings' }).click();
  await unfold(ana.page, 'Storage and more');
  await ana.page.getByRole('button', { name: 'Ask the browser to keep it' }).click();
  await ana.openPill();
  await expect(evidence(ana)).toContainText('The browser won’t clear it.');
  await bo.openPill();
  await expect(evidence(bo)).toContainText('One other copy is protected from being cleared.');
  await expect(evidence(bo)).toContainText('The browser may clear it when space runs low.');
  await bo.page.keyboard.press('Escape');

  // Somebody who goes is remembered with when they were seen, and what they have.
  await ana.page.goto('about:blank');
  await expect(bo.page.getByRole('region', { name: 'People' })).toContainText(
    /Last seen today \d\d:\d\d · has everything/,
  );
  expect(bo.errors).toEqual([]);
});
