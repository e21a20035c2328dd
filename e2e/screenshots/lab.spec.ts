/** Each experiment of the Lab as it opens: light, dark, and on a phone. */
import { tales } from '../../src/lab/experiments/tales.ts';
import { expect, test } from '../test.ts';

const wide = { width: 1440, height: 900 };
const looks = {
  light: { viewport: wide },
  dark: { viewport: wide, colorScheme: 'dark' },
  phone: { viewport: { width: 390, height: 800 }, isMobile: true, hasTouch: true },
} as const;

for (const [name, look] of Object.entries(looks))
  test(`the Lab, ${name}`, async ({ browser, server }) => {
    const page = await browser.newPage(look);
    for (const { id, title } of tales) {
      await page.goto(`${server.url}/lab#/${id}`);
      await expect(page).toHaveTitle(`${title} · Peerloom Lab`);
      await page.screenshot({ path: `screenshots/lab-${id}-${name}.png` });
    }
  });
