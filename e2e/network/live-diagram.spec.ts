/**
 * The network view draws what this tab sent and heard, and what it draws leaves: as an experiment of
 * the Lab without anybody's words, and as a log for ShiViz.
 */
import { readFile } from 'node:fs/promises';
import { expect, test } from '../support/test.ts';
import { threeTogether } from '../support/three.ts';

test('the diagram shows the last minute of traffic, opens in the Lab without the real text, and ShiViz reads it @rest', async ({
  browser,
  server,
}) => {
  const { ana, bo } = await threeTogether(browser, server.url);
  const scripts = () =>
    ana.page.evaluate(() =>
      performance
        .getEntriesByType('resource')
        .map(({ name }) => name)
        .join(' '),
    );
  expect(await scripts()).not.toMatch(/ws-loom|\/lab-/);
  await bo.append(' Sesame.');
  await ana.shows('Together. Sesame.');

  // It tells of what was before anybody looked.
  await ana.openNetworkView();
  const view = ana.page.getByRole('region', { name: 'Network view' });
  await expect(view.getByRole('slider', { name: 'The moment shown' })).toBeVisible();
  expect(await scripts()).toMatch(/ws-loom/);
  await view.getByRole('switch', { name: 'Link to Bo' }).click();
  await ana.append(' Alone.');
  await view.getByRole('button', { name: 'As a table' }).click();
  const events = view.locator('lab-events');
  await expect(events).toContainText('You take in what Bo wrote');
  await expect(events).toContainText('Link to Bo cut');
  await expect(events).toContainText('You → Cleo: push');
  await expect(events).toContainText(/You → Bo: [^→]*, lost/);

  const download = ana.page.waitForEvent('download');
  await view.getByRole('button', { name: 'Save for ShiViz' }).click();
  const [pattern = '', , ...lines] = (await readFile(await (await download).path(), 'utf8'))
    .trim()
    .split('\n');
  expect(lines.length).toBeGreaterThan(50);
  const hosts = new Set<string | undefined>();
  for (const line of lines) {
    const { host, clock } = new RegExp(pattern).exec(line)?.groups ?? {};
    hosts.add(host);
    expect(JSON.parse(clock ?? '')).toHaveProperty([host ?? '']);
  }
  expect(hosts).toEqual(new Set(['Ana', 'Bo', 'Cleo']));

  const opened = ana.page.context().waitForEvent('page');
  await view.getByRole('button', { name: 'Open in the Lab' }).click();
  const lab = await opened;
  await expect(lab.getByText('This is your space’s last minute')).toBeVisible();
  await expect(lab.locator('lab-map').getByRole('button', { name: /Cleo/ })).toBeVisible();
  await lab.locator('lab-loom').getByRole('slider').press('End');
  await lab.getByRole('region', { name: 'The Loom' }).getByRole('button', { name: 'As a table' }).click();
  await expect(lab.locator('lab-events')).toContainText('Ana → Bo is cut');
  await expect(lab.locator('lab-page')).not.toContainText(/Sesame|Alone/);
});
