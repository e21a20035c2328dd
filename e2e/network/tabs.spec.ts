/** Several tabs of one browser: they sync without a server, keep their switch, and are told apart. */
import { atRest } from '../../src/app/testing/at-rest.ts';
import { expect, test } from '../support/test.ts';
import { allEqual, Writer } from '../support/writer.ts';

const rowsOf = ({ networkView }: Writer, table: RegExp) =>
  networkView.getByRole('table', { name: table }).locator('tbody th .name');

test('[NET173] two tabs converge without a server and without a network, and not while one is switched off', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext();
  const first = await Writer.open(context, server.url);
  await first.type('Start.');
  const second = await Writer.open(context, first.page.url());
  await second.shows('Start.');
  for (const tab of [first, second]) await tab.openNetworkView();
  await server.stop();
  await context.setOffline(true);
  await expect(first.networkView).toContainText('Connected locally');
  await first.append(' Offline.');
  await second.shows('Start. Offline.');
  await expect(second.networkView.getByRole('switch', { name: 'Network of this tab' })).toBeChecked();

  await second.networkView.getByRole('switch', { name: 'Network of this tab' }).click();
  await first.append(' One.');
  await second.append(' Two.');
  await expect(first.networkView).toContainText(/Silent|No link/);
  expect([await first.text(), await second.text()]).toEqual(['Start. Offline. One.', 'Start. Offline. Two.']);
  await second.networkView.getByRole('switch', { name: 'Network of this tab' }).click();
  await allEqual([first, second], text => text.includes('One.') && text.includes('Two.'));
});

test('[NET173] a link’s switch cuts a local link, and a direct link replaces it when the server is back @rest', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext({ serviceWorkers: 'allow' });
  const first = await Writer.open(context, server.url, 'Ana');
  await first.type('Start.');
  await first.installed();
  await server.stop();
  const second = await Writer.open(context, first.page.url());
  await first.openNetworkView();
  await expect(first.networkView).toContainText('Connected locally');
  await first.switchLinks(['Ana, tab 2'], false);
  await first.append(' Cut.');
  await second.connectedTo(0);
  expect(await second.text()).toBe('Start.');
  await first.switchLinks(['Ana, tab 2'], true);
  await second.shows('Start. Cut.');
  await server.start();
  await expect(first.networkView.locator('.words')).toHaveText('Connected');
});

test('a tab that is switched off stays off through a reload, and no message waits for its own reader @rest', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext();
  const first = await Writer.open(context, server.url, 'Ana');
  await first.type('Start.');
  await first.page.getByRole('button', { name: 'New document' }).first().click();
  await first.page.getByRole('menuitem', { name: /^Bookings/ }).click();
  await first.page.getByRole('textbox', { name: 'Add what can be booked' }).fill('Attic');
  await first.page.keyboard.press('Enter');
  await first.kept();
  const second = await Writer.open(context, first.page.url());
  await expect(second.page.getByText('Your tabs share your bookings')).toBeVisible();
  await first.switchNetwork(false);
  await first.page.reload();
  await first.ready();
  await expect(first.pill).toContainText('Offline');
  await first.openPill();
  await expect(first.page.getByRole('switch', { name: 'Network', exact: true })).not.toBeChecked();
  await first.page.keyboard.press('Escape');
  await second.connectedTo(0);
  await first.switchNetwork(true);
  await second.connectedTo(1);

  // The reload may have moved the vote. Switch off the tab that has it now.
  const isLeader = (tab: Writer) =>
    tab.page.evaluate(() => globalThis.peerloom?.session.group.view()?.role === 'leader');
  await expect.poll(async () => (await isLeader(first)) || isLeader(second)).toBe(true);
  const [voter, other] = (await isLeader(first)) ? [first, second] : [second, first];
  await expect(other.page.locator('ws-bookings')).toContainText(
    'Another tab of this browser confirms bookings.',
  );
  await voter.switchNetwork(false);
  await other.page.getByRole('button', { name: 'Book Attic' }).click();
  await expect(other.page.getByText('This tab can’t reach it, so new bookings wait.')).toBeVisible();
  await expect(other.page.locator('ws-bookings')).not.toContainText(/Ana (?:is|next|to be)/);
});

test('tabs have a number and a shade in every pane, and the view says that they share one vote @rest', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  const first = await Writer.open(context, server.url, 'Ana');
  await first.type('Start.');
  await first.kept();
  for (let more = 0; more < 2; more++) await Writer.open(context, first.page.url());
  await first.openNetworkView();
  await expect(rowsOf(first, /^Links/)).toHaveText(['Ana, tab 2', 'Ana, tab 3']);
  for (const table of [/^How many batches/, /^Role, term/])
    await expect(rowsOf(first, table)).toHaveText(['You, tab 1', 'Ana, tab 2', 'Ana, tab 3']);
  const discs = await first.networkView
    .locator('ws-mesh .disc')
    .evaluateAll(all => all.map(one => getComputedStyle(one).fill));
  const chips = await first.networkView
    .locator('.clocks .chip')
    .evaluateAll(all => all.map(one => getComputedStyle(one).backgroundColor));
  expect(new Set(discs).size).toBe(3);
  expect(chips).toEqual(discs);
  await expect(first.networkView).toContainText('Tabs of one browser are one device, and share one vote.');
});

test('the network view of two devices fits 1366 × 650 without scrolling @rest', async ({
  browser,
  server,
}) => {
  const viewport = { width: 1366, height: 650 };
  const ana = await Writer.open(await browser.newContext({ viewport }), server.url, 'Ana');
  await ana.type('Start.');
  await Writer.open(await browser.newContext({ viewport }), await ana.shareLink(), 'Bo');
  await ana.openNetworkView();
  await expect(rowsOf(ana, /^Role, term/)).toHaveText(['You', 'Bo']);
  await expect(ana.networkView.getByRole('slider')).toBeVisible();
  await ana.page.evaluate(atRest);
  const overflows = await ana.networkView
    .locator('.column')
    .evaluateAll(all =>
      all.map(one => one.scrollHeight - one.clientHeight + one.scrollWidth - one.clientWidth),
    );
  expect(overflows).toEqual([0, 0, 0, 0]);
});
