/** The connection doctor: what it says of each step is what the test itself has done to it. */
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test('the connection check reports correctly whether each step works, with advice @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('Together.');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await ana.connectedTo(1);
  const { page } = ana;
  await ana.pill.getByRole('button').click();
  await page.getByRole('link', { name: 'Check the connection' }).click();
  const doctor = page.getByRole('region', { name: 'Connection doctor' });
  const step = (title: string | RegExp) => doctor.getByRole('listitem').filter({ hasText: title });
  await expect(step('The network is on: works')).toBeVisible();
  await expect(step('The server answers: works')).toContainText(/It answered in [\d.]+ m?s/);
  await expect(step('Bo is connected: works')).toContainText('Directly and securely');
  await expect(step('The server can relay: works')).toContainText('It can’t read them');
  // The browser was really asked: every device has an address of its own at least.
  await expect(step(/The server tells this browser its address|No address from outside/)).toBeVisible();

  await ana.switchLinks(['Bo'], false);
  await expect(step('The link to Bo is off: does not work')).toContainText('Switch it on beside Bo');
  await ana.switchLinks(['Bo'], true);
  await expect(step('Bo is connected: works')).toBeVisible();

  await server.stop();
  await expect.poll(async () => (await ana.status()).signaling).toBe('unreachable');
  await doctor.getByRole('button', { name: 'Check again' }).click();
  await expect(step('The server doesn’t answer: does not work')).toContainText('Sync with a device nearby');
  await expect(step('Bo is connected: works')).toBeVisible();

  await bo.page.close();
  await expect(step('Bo is offline')).toContainText('Ask Bo to open the space');
  await ana.switchNetwork(false);
  await expect(step('The network is switched off in this tab: does not work')).toContainText('Switch it on');
  expect(ana.errors).toEqual([]);
});
