/** A space with a long history, as a guest and its founder meet it. */
import { fill } from '../../bench/age/fill.ts';
import { expect, test } from '../support/test.ts';
import { allEqual, Writer } from '../support/writer.ts';

/** Numbered lines, a key at a time. */
const keysOf = (lines: number) =>
  Array.from(
    Array.from({ length: lines }, (_, n) => `Line ${String(n).padStart(4, '0')}\n`).join(''),
    (insert, at) => ({ from: at, to: at, insert }),
  );

test('a guest writes before its history is verified, also after a reload, and then looks back @rest', async ({
  browser,
  server,
}) => {
  test.slow();
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const written = await fill(ana.page, keysOf(1200));
  const context = await browser.newContext({ serviceWorkers: 'block' });
  let release = (): void => undefined;
  const released = new Promise<void>(resolve => (release = resolve));
  await context.route(/verifier\.worker/, route => released.then(() => route.continue()));

  const bo = await Writer.open(context, await ana.shareLink());
  const { page } = bo;
  await expect(page.locator('ws-pill')).toContainText('Not yet verified');
  await bo.append('And Bo.');
  await allEqual([ana, bo], text => text === `${written}And Bo.`);
  await page.reload();
  await expect(page.locator('ws-pill')).toContainText('Not yet verified');
  await bo.append(' Again.');
  await allEqual([ana, bo], text => text === `${written}And Bo. Again.`);
  expect((await ana.status()).peers[0]?.behind).toBeGreaterThan(12_000);
  release();
  await expect.poll(async () => (await bo.status()).verification.type, { timeout: 60_000 }).toBe('verified');

  await page.getByRole('tab', { name: 'History' }).click();
  const asItWas = page.getByRole('region', { name: 'The page as it was' });
  await page.getByRole('slider').fill('1');
  await page.getByRole('button', { name: 'Name this version' }).click();
  await page.getByRole('textbox', { name: 'Name of this version' }).fill('Early');
  await page.getByRole('button', { name: 'Name', exact: true }).click();
  await page.getByRole('button', { name: 'Show earlier' }).click();
  await expect(page.getByRole('button', { name: 'Show earlier' })).toHaveCount(0);
  await page.getByRole('slider').fill('1');
  await expect(asItWas).not.toContainText('Line 0030');

  await ana.page.getByRole('tab', { name: 'History' }).click();
  await ana.page.getByRole('button', { name: /^Early/ }).click();
  await ana.page.getByRole('button', { name: 'Restore this version' }).click();
  await ana.page.getByRole('button', { name: 'Restore anyway' }).click();
  await allEqual([ana, bo], text => written.startsWith(text) && text.length > 2000 && text.length < 5000);
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});
