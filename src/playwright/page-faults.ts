/** Faults of a page's process. They need Chromium's DevTools protocol. */
import type { CDPSession, Page } from '@playwright/test';

async function devtoolsOf(page: Page, fault: string): Promise<CDPSession> {
  const browser = page.context().browser()?.browserType().name() ?? 'chromium';
  if (browser !== 'chromium') throw new Error(`A ${fault} needs Chromium, and this is ${browser}.`);
  return page.context().newCDPSession(page);
}

/** Kills the page's process, so it says nothing to anybody. The page cannot be used again. */
export async function crashPage(page: Page): Promise<void> {
  const devtools = await devtoolsOf(page, 'crash');
  const crashed = page.waitForEvent('crash');
  // The process that would answer is gone.
  void Promise.allSettled([devtools.send('Page.crash')]);
  await crashed;
}

/**
 * Stops the page's own thread, and returns a function that lets it go on. A browser itself freezes only hidden
 * pages, and Playwright has none.
 */
export async function freezePage(page: Page): Promise<() => Promise<void>> {
  const devtools = await devtoolsOf(page, 'freeze');
  await devtools.send('Debugger.enable');
  await devtools.send('Debugger.pause');
  return () => devtools.detach();
}
