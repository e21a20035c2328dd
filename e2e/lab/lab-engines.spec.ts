/** Experiments with other engines: loaded by those who open one, or compare. */
import { expect, test } from '../support/test.ts';

test('a visitor compares consensus engines, opens the moment behind a metric, and continues from there @rest', async ({
  page,
  server,
}) => {
  const asked: string[] = [];
  page.on('request', request => asked.push(new URL(request.url()).pathname));
  const engines = () => asked.filter(path => path.includes('/lab-group-worker-'));
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto(`${server.url}/lab#/leader-goes-home`);
  await expect(page.locator('lab-map')).toBeVisible();
  await expect.poll(() => asked.some(path => path.includes('/lab-protocol-raft-cluster-'))).toBe(true);
  expect(engines()).toEqual([]);

  await page.getByRole('button', { name: 'Compare engines' }).click();
  const row = page.getByRole('row', { name: /^Multi-Paxos/ });
  await row.getByRole('button', { name: /longest wait/ }).click();
  expect(engines()).not.toEqual([]);
  const [map, loom] = [page.locator('lab-map'), page.locator('lab-loom').getByRole('slider')];
  // Multi-Paxos has elected Cleo, so she is the one that crashes.
  await expect(map.getByRole('button', { name: 'Cleo crashed' })).toBeVisible();
  await expect(map).toContainText('follows Cleo');
  await expect(page.getByRole('table', { name: /the ballot in which/ })).toBeVisible();
  await expect(loom).toHaveAttribute('aria-valuenow', '5.20');

  await map.getByRole('button', { name: /^Bo / }).click();
  await page.getByRole('button', { name: 'Hold back its messages' }).click();
  await expect(page.getByRole('button', { name: 'Release its messages' })).toBeVisible();
});
