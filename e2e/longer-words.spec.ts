/** Words a third longer, as in many translations, break no layout. */
import { cutWords, lengthenWords } from './longer-words.ts';
import { expect, test } from './test.ts';
import { Writer } from './writer.ts';

for (const width of [1024, 390])
  test(`words a third longer are not cut on any screen, ${String(width)} px @slow`, async ({
    browser,
    server,
  }) => {
    const ana = await Writer.open(
      await browser.newContext({ viewport: { width, height: 780 } }),
      server.url,
      'Ana',
    );
    const { page } = ana;
    const isPhone = width < 700;
    const faults: string[] = [];
    const look = async (screen: string): Promise<void> => {
      await page.evaluate(lengthenWords);
      for (const fault of await page.evaluate(cutWords)) faults.push(`${screen}: ${fault}`);
    };
    await expect(page.getByRole('region', { name: 'Getting started' })).toBeVisible();
    await look('an empty space');
    await ana.type('# Plan');
    const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
    await ana.connectedTo(1);
    await page.reload();
    await ana.ready();
    await ana.connectedTo(1);
    await ana.beside('People');
    await look('people');
    if (isPhone) await page.getByRole('button', { name: /^Clo/ }).first().click();
    await page.reload();
    await ana.ready();
    await ana.openPill();
    await look('where your work is');
    for (const kind of ['Board', 'Poll', 'Bookings']) {
      await page.reload();
      if (isPhone) await page.getByRole('button', { name: 'Documents' }).click();
      await page.getByRole('button', { name: 'New document' }).click();
      await page.getByRole('menuitem', { name: kind, exact: true }).click();
      await expect(page.getByRole('textbox', { name: /^Name of the (board|poll|booking)/ })).toBeFocused();
      await look(kind);
    }
    for (const place of ['home', 'settings']) {
      await page.goto(`${server.url}/#/${place}`);
      await page.reload();
      await expect(page.locator(`ws-${place}`).getByRole('heading', { level: 2 })).toBeVisible();
      await look(place);
    }
    expect(faults).toEqual([]);
    expect(bo.errors).toEqual([]);
  });
