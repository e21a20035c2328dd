/** A reload loses nothing: what was on the screen is there again when the page is. */
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test('a tab that reloads a moment after it has shown what another wrote shows it again at once @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const link = await ana.shareLink();
  const bo = await Writer.open(await browser.newContext(), link, 'Bo');
  await ana.connectedTo(1);
  for (const round of ['one', 'two', 'three']) {
    await ana.append(` ${round}`);
    // It is shown before Bo's disk has it.
    await expect.poll(() => bo.text()).toContain(round);
    await bo.page.reload();
    await bo.ready();
    expect(await bo.text()).toContain(round);
    await bo.connectedTo(1);
  }
  expect(bo.errors).toEqual([]);
});

test('after a reload, changes that were shown but are now unavailable are reported, and the user may continue without them @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('Words.');
  await expect(ana.pill).toContainText('Saved');
  // As if the last of what others wrote had been on the screen and never on this disk.
  await ana.page.evaluate(() => {
    const session = globalThis.peerloom?.session;
    if (session === undefined) throw new Error('no session');
    const key = `peerloom/seen/${session.spaceId}`;
    const token = [1, 1, ...Array<number>(16).fill(0xab), 3, 0];
    addEventListener('pagehide', () => {
      sessionStorage.setItem(
        key,
        btoa(String.fromCharCode(...token))
          .replaceAll('+', '-')
          .replaceAll('/', '_')
          .replaceAll('=', ''),
      );
    });
  });
  await ana.page.reload();
  await ana.ready();
  const line = ana.page.getByText('3 changes you saw here before are not back yet.');
  await expect(line).toBeVisible();
  await ana.page.reload();
  await expect(line).toBeVisible();
  await ana.page.getByRole('button', { name: 'Continue without them' }).click();
  await expect(line).toBeHidden();
  await ana.page.reload();
  await ana.ready();
  await expect(line).toBeHidden();
  expect(await ana.text()).toBe('Words.');
});
