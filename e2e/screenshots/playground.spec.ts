/** The README's animation of the playground, and its picture of a swarm's report. */
import sharp from 'sharp';
import { PlaygroundPage, wideScreen } from '../playground/playground-page.ts';
import { expect, test } from '../support/test.ts';
import { reportOf } from '../../src/playwright/chaos/report.ts';
import { faultKinds } from '../../src/playwright/chaos/schedule.ts';
import { commandOf } from '../swarm/options.ts';
import { runSwarm } from '../swarm/swarm.ts';

const folder = 'docs/pictures';

test('the playground: a partition, an election and a heal', async ({ browser, server }) => {
  const playground = await PlaygroundPage.open(await browser.newContext(wideScreen), server.url);
  const { page, story } = playground;
  const frames: { readonly image: Buffer; readonly ms: number }[] = [];
  const frame = async (ms: number): Promise<void> => {
    // The panes are drawn a moment after the devices.
    await page.waitForTimeout(1000);
    frames.push({ image: await page.screenshot(), ms });
  };
  await playground.begin('Two people, one boat');
  await expect(story).toContainText('1 of 3');
  await frame(2000);
  for (const next of ['2 of 3', '3 of 3', 'Every device says']) {
    await playground.press('Do it for me');
    if (next === '2 of 3') await frame(1500);
    await expect(story).toContainText(next);
    if (next === '3 of 3')
      await expect(
        playground
          .app('Bo')
          .getByText(/Requested/)
          .first(),
      ).toBeInViewport();
    await frame(3500);
  }
  await sharp(
    frames.map(({ image }) => image),
    { join: { animated: true } },
  )
    .webp({ quality: 70, effort: 6, loop: 0, delay: frames.map(({ ms }) => ms) })
    .toFile(`${folder}/playground.webp`);
});

test('the report of a swarm', async ({ browser, server }) => {
  const run = await runSwarm(
    browser,
    server,
    { peers: 8, seconds: 60, seed: 1, faults: faultKinds },
    () => undefined,
  );
  const page = await browser.newPage({ viewport: { width: 1180, height: 560 } });
  await page.setContent(reportOf(run, commandOf(run.plan)));
  await sharp(await page.screenshot())
    .webp({ quality: 75, effort: 6 })
    .toFile(`${folder}/swarm.webp`);
});
