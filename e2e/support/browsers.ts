/**
 * Watches browsers for errors in their pages (page-errors.ts). A test that starts its own browser takes `chromium`
 * from here instead of from Playwright; the linter enforces that.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  chromium as plain,
  type Browser,
  type BrowserContext,
  type ConnectOverCDPOptions,
  type ConnectOverCDPTransport,
  type LaunchOptions,
} from '@playwright/test';
import type * as puppeteer from 'puppeteer-core';
import { commitSeed } from '../../scripts/commit.mjs';
import { SeededRandom } from '../../src/base/random.ts';
import { checkLog, reportPageError } from './page-errors.ts';

const delayedShare = 0.06;
const delayMsMax = 2000;

/** Looks for loading races (`npm run test:explore`). The seed and a script's name determine its delay. */
async function delayScripts(context: BrowserContext): Promise<void> {
  const delayMsOf = ({ pathname }: URL): number => {
    const name = /\/assets\/(.+)-[\w-]{8}\.js$/.exec(pathname)?.[1];
    if (name === undefined) return 0;
    const random = new SeededRandom(commitSeed()).split(name);
    return random.fraction() < delayedShare ? random.below(delayMsMax) : 0;
  };
  await context.route(
    url => delayMsOf(url) > 0,
    async route => {
      await sleep(delayMsOf(new URL(route.request().url())));
      await route.fallback();
    },
  );
}

function watchContext(context: BrowserContext): BrowserContext {
  context.on('weberror', error => reportPageError(error.error()));
  context.on('console', message => checkLog(message.text()));
  // No test can answer the system's file picker, so files are downloaded. This fails only if the context has closed.
  void Promise.allSettled([context.addInitScript('delete globalThis.showSaveFilePicker')]);
  if (process.env.PEERLOOM_DELAY_SCRIPTS !== undefined) void delayScripts(context);
  return context;
}

export function watchBrowser(browser: Browser): Browser {
  browser.contexts().forEach(watchContext);
  return browser.on('context', watchContext);
}

export const chromium = {
  executablePath: () => plain.executablePath(),
  launch: async (options: LaunchOptions) => watchBrowser(await plain.launch(options)),
  connectOverCDP: async (to: string | ConnectOverCDPTransport, options?: ConnectOverCDPOptions) =>
    // Each form is an overload of its own.
    watchBrowser(await plain.connectOverCDP(to as string, options)),
  launchPersistentContext: async (...args: Parameters<typeof plain.launchPersistentContext>) =>
    watchContext(await plain.launchPersistentContext(...args)),
};

/** Opens a watched page in a browser that Puppeteer drives. */
export async function newPuppetPage(
  browser: puppeteer.Browser | puppeteer.BrowserContext,
): Promise<puppeteer.Page> {
  const page = await browser.newPage();
  page.on('pageerror', reportPageError);
  page.on('console', message => checkLog(message.text()));
  return page;
}
