/**
 * End-to-end tests: the built app in separate browser contexts, with a server for each test
 * (e2e/support/test.ts). docs/testing.md explains the tags `@rest` and `@slow`. Tests that are not slow
 * use Chromium's headless shell if it is installed, since it is faster.
 */
import { fileURLToPath } from 'node:url';
import { defineConfig } from '@playwright/test';
import { shellLaunch, wholeLaunch } from './scripts/chromium.mjs';

// Without a UTF-8 locale, Chromium on Linux leaves out files whose names are not ASCII.
if (process.platform === 'linux') process.env.LANG ??= 'C.UTF-8';

// Playwright sets FORCE_COLOR for its workers, and Node warns if NO_COLOR is set too.
delete process.env.NO_COLOR;

const whole = { name: 'chromium', use: { launchOptions: wholeLaunch() } };
const shell = shellLaunch();

export default defineConfig({
  testDir: 'e2e',
  testIgnore: ['screenshots/**', 'failover/**'],
  globalSetup: fileURLToPath(new URL('e2e/support/global-setup.ts', import.meta.url)),
  outputDir: 'test-results/e2e',
  workers: '100%',
  retries: 0,
  forbidOnly: process.env.CI !== undefined,
  // How long a test waits for what must come, not how fast it has to be: a busy machine is no fault of the app's.
  timeout: 300_000,
  expect: { timeout: 60_000 },
  reporter: 'line',
  use: {
    browserName: 'chromium',
    // Tests read 24-hour times. e2e/languages/languages.spec.ts has the other locales.
    locale: 'en-GB',
    // Every context is a new browser, and would install the whole app once more: a quarter of what opening a page costs. Specs about
    // the app as it is installed allow it.
    serviceWorkers: 'block',
    // Shorter than a test's, so that a failure names the step that waited.
    actionTimeout: 150_000,
    // Steps, the console, and a last picture of each page. DOM snapshots of every step cost too much: use `--trace on`.
    trace: { mode: 'retain-on-failure', snapshots: false, screenshots: false },
    screenshot: 'only-on-failure',
  },
  projects:
    shell === undefined
      ? [whole]
      : [
          { ...whole, grep: /@slow/ },
          { name: 'shell', grepInvert: /@slow/, use: { launchOptions: shell } },
        ],
});
