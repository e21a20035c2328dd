/** Bugs are planted in the built app, and the automatic fixture must fail the test. */
import type { BrowserContext } from '@playwright/test';
import { chromium } from './browsers.ts';
import { allowPageError } from './page-errors.ts';
import { test } from './test.ts';

async function throwInPage(context: BrowserContext, code: string): Promise<void> {
  const page = await context.newPage();
  await Promise.all([context.waitForEvent('weberror'), page.setContent(`<script>${code}</script>`)]);
}

// `test.fail()` comes last, so only the fixture can supply the failure that it expects.
test('a throw in a lazy chunk of the app fails the test', async ({ page, server }) => {
  await page.route('**/assets/find-*', async route => {
    const response = await route.fetch();
    await route.fulfill({ response, body: `throw new TypeError('planted');${await response.text()}` });
  });
  await Promise.all([page.waitForEvent('pageerror'), page.goto(server.url)]);
  test.fail();
});

test('an unhandled rejection in a browser that the test has started fails it @rest', async ({
  launchOptions,
}) => {
  const context = await chromium.launchPersistentContext('', launchOptions);
  await throwInPage(context, `Promise.reject(new Error('planted'))`);
  await context.close();
  test.fail();
});

test('an error that the test names is allowed @rest', async ({ context }) => {
  allowPageError(/planted/);
  await throwInPage(context, `throw new Error('planted')`);
});

test('naming one error allows no other @rest', async ({ context }) => {
  allowPageError(/another/);
  await throwInPage(context, `throw new Error('planted')`);
  test.fail();
});
