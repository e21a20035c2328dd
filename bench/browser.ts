/**
 * What every suite with real pages needs: the browser of the tests, and waiting for what must come
 * before a measurement.
 */
import { existsSync, statfsSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { chromium, type Browser, type BrowserContext, type LaunchOptions } from 'playwright';
import { findChromium, launchArgs } from '../scripts/chromium.mjs';
import { patienceMs } from './server.ts';

/** For `addInitScript`, before a suite's own recorder: finds the editor of a page. */
export const editorFinder = fileURLToPath(new URL('pages/find-editor.js', import.meta.url));

/**
 * Playwright has Chromium keep shared memory in files, since containers have little of the other.
 * What a page paints then goes through the file system, which no browser of people's does.
 */
function sharedMemoryHasRoom(): boolean {
  if (!existsSync('/dev/shm')) return false;
  const { bavail, bsize } = statfsSync('/dev/shm');
  return bavail * bsize > 2 ** 30;
}

function launchOptions(featuresOff: string[] = []): LaunchOptions {
  const executablePath = findChromium();
  return {
    args: launchArgs(featuresOff),
    ignoreDefaultArgs: sharedMemoryHasRoom() ? ['--disable-dev-shm-usage'] : [],
    ...(executablePath === undefined ? {} : { executablePath }),
  };
}

export const launchBrowser = (featuresOff?: string[]): Promise<Browser> =>
  chromium.launch(launchOptions(featuresOff));

/** A browser whose storage is on disk. That of an ordinary context is in memory. */
export const launchProfile = (folder: string): Promise<BrowserContext> =>
  chromium.launchPersistentContext(folder, launchOptions());

/** Before and after a measurement only: nothing is asked of a page while it is measured. */
export async function until(what: string, holds: () => Promise<boolean>): Promise<void> {
  const giveUpAt = Date.now() + patienceMs;
  while (!(await holds())) {
    if (Date.now() > giveUpAt) throw new Error(`not within ${patienceMs / 1000} s: ${what}`);
    await wait(100);
  }
}
