/** A student checks a node, and opens the failing run in the Lab. */
import { spawnSync } from 'node:child_process';
import type { Report } from '../../src/toolkit/coursework/report.ts';
import { axeSource, faultsOf } from '../support/axe.ts';
import { expect, test } from '../support/test.ts';

test('a failing run opens at its violation, with bodies and logs @rest', async ({ page, server }, info) => {
  const file = info.outputPath('run.json');
  const command =
    'signaling-server/peerloom.mjs check examples/coursework/starters/gossip.mjs -w broadcast --nemesis partition --latency 40 --json';
  const { status, stdout } = spawnSync(process.execPath, [...command.split(' '), '--out', file], {
    encoding: 'utf8',
  });
  const { failure } = JSON.parse(stdout) as Report;
  expect(status).toBe(1);

  await page.addInitScript(axeSource);
  await page.goto(`${server.url}/lab`);
  await page.getByRole('button', { name: 'Experiments' }).click();
  await page.getByRole('link', { name: 'Your own node' }).click();
  await page.getByLabel('Open a run').setInputFiles(file);
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Lost message');
  await expect(page.getByRole('slider')).toHaveAttribute(
    'aria-valuenow',
    (Number(failure?.atMs) / 1000).toFixed(2),
  );
  const messages = page.getByRole('region', { name: 'Messages' });
  await expect(messages.locator('[aria-current]')).toContainText('"type":"read_ok","messages":[]');

  await page
    .getByRole('listitem')
    .filter({ hasText: 'a partition drops' })
    .first()
    .getByRole('button')
    .press('Enter');
  await expect(messages).toContainText('lost');
  await expect(page.getByRole('region', { name: 'Log' }).locator('[aria-current]')).toContainText('learned');

  for (const [colorScheme, width] of [
    ['light', 1280],
    ['dark', 1280],
    ['light', 390],
  ] as const) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 800 });
    expect(await faultsOf(page, `${colorScheme} ${width}`)).toEqual([]);
  }

  await page.setViewportSize({ width: 1280, height: 800 });
  await page.getByRole('slider').click({ position: { x: 5, y: 5 } });
  await expect(page.getByRole('slider')).toHaveAttribute('aria-valuenow', '0.00');
  await page.getByRole('combobox', { name: 'Node' }).selectOption('All nodes');
  await page.getByRole('searchbox').fill('init_ok');
  await expect(messages.getByRole('listitem')).toHaveCount(5);
  await page.getByRole('link', { name: 'Lab', exact: true }).click();
  await expect(page.locator('lab-map')).toBeVisible();
  await page.locator('lab-loom').click({ position: { x: 5, y: 5 } });
  expect(await page.pageErrors()).toEqual([]);
});
