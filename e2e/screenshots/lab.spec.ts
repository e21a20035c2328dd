/** Each experiment of the Lab at its key scene. `PEERLOOM_STORIES=gossip,sets` picks some. */
import process from 'node:process';
import { stories } from '../../src/lab/experiments/stories.ts';
import { scenesOf } from '../../src/lab/story.ts';
import { expect, test } from '../support/test.ts';

const laptop = { width: 1366, height: 768 };
const looks = {
  light: { viewport: laptop },
  dark: { viewport: laptop, colorScheme: 'dark' },
  projector: { viewport: { width: 1280, height: 720 } },
  phone: { viewport: { width: 390, height: 800 }, isMobile: true, hasTouch: true },
} as const;
const picked = process.env.PEERLOOM_STORIES?.split(',');

for (const [name, look] of Object.entries(looks))
  test(`the Lab, ${name}`, async ({ browser, server }) => {
    test.setTimeout(900_000);
    const page = await browser.newPage(look);
    for (const story of stories.filter(({ id }) => picked?.includes(id) ?? true)) {
      const scene = scenesOf(story).findIndex(({ isKey }) => isKey) + 1;
      await page.goto(`${server.url}/lab#/${name === 'projector' ? 'wall/' : ''}${story.id}/${scene}`);
      await expect(page).toHaveTitle(`${story.title} · Peerloom Lab`);
      await expect(page.locator('[aria-busy=true]:visible')).toHaveCount(0, { timeout: 120_000 });
      await page.screenshot({ path: `screenshots/lab-${story.id}-${name}.png`, fullPage: name === 'phone' });
    }
  });
