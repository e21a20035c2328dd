/** The version, and the guide for groups inside the app. */
import manifest from '../../package.json' with { type: 'json' };
import { axeSource, faultsOf } from '../support/axe.ts';
import { Keys } from '../support/keys.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test.use({ serviceWorkers: 'allow' });

test('Settings names the version, and it and the help lead to the guide without a server @rest', async ({
  browser,
  startServer,
}) => {
  const [server, context] = [await startServer(), await browser.newContext()];
  const ana = await Writer.open(context, server.url);
  await ana.installed();
  await server.stop();
  const { page } = ana;
  await page.evaluate(() => (location.hash = '#/settings'));
  await expect(page.getByText(`Peerloom ${manifest.version}`)).toBeVisible();
  const link = { name: 'Read the guide' };
  const [guide] = await Promise.all([context.waitForEvent('page'), page.getByRole('link', link).click()]);
  await expect(guide.getByRole('heading', { level: 1 })).toHaveText('A guide for groups');
  await expect(guide.getByRole('main')).toHaveCSS('max-width', '544px');
  await expect(guide.getByRole('link')).toHaveText(['Open Peerloom']);
  await guide.evaluate(axeSource);
  expect(await faultsOf(guide, 'The guide')).toEqual([]);
  await new Keys(page).shortcut('?');
  await expect(page.getByRole('dialog').getByRole('link', link)).toHaveAttribute('href', guide.url());
});
