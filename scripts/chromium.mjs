/**
 * Finds the Chromium that the browser tests and the end-to-end tests drive, and fetches one if
 * there is none. Benchmarks and pictures always take the whole browser; most tests take its
 * headless shell where there is one.
 */
import { accessSync, constants, existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import process from 'node:process';
import { installWithApt, quietly } from './apt.mjs';
import { binOf } from './run.mjs';

const PLACES = [
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
  '/usr/bin/google-chrome-stable',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  ...['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA']
    .filter(name => process.env[name])
    .map(name => `${process.env[name]}\\Google\\Chrome\\Application\\chrome.exe`),
];

/**
 * The path of a Chromium, or undefined. `PEERLOOM_CHROMIUM` wins, then the system's, then
 * Playwright's own.
 * @returns {string | undefined}
 */
export function findChromium() {
  const requested = process.env['PEERLOOM_CHROMIUM'];
  if (requested) {
    if (!isProgram(requested)) throw new Error(`PEERLOOM_CHROMIUM names ${requested}, which is no program.`);
    return requested;
  }
  return PLACES.find(isProgram) ?? playwrightsOwn();
}

/**
 * The path of a Chromium, installed first where none is found: the distribution's as root on Debian
 * and its relatives (its libraries come along), else Playwright's. Throws a sentence that says what
 * to do.
 * @returns {string}
 */
export function ensureChromium() {
  const found = findChromium();
  if (found) return found;
  process.stdout.write('No Chromium found; installing one (this happens once).\n');
  const problem = installWithApt('chromium');
  const afterApt = findChromium();
  if (afterApt) return afterApt;
  const problems = [problem, installWithPlaywright()].filter(Boolean).join('\n');
  const installed = findChromium();
  if (installed) return installed;
  throw new Error(
    'No Chromium could be found or installed. Install Chromium or Chrome, or set PEERLOOM_CHROMIUM to the ' +
      `path of one, and run this again.${problems ? `\n${problems}` : ''}`,
  );
}

/** Debian's. It is Chromium without tabs and bars, so a page opens for less processor time. */
const SHELL = '/usr/bin/chromium-headless-shell';

/**
 * How Playwright launches the whole browser.
 * @param {readonly string[]} [alsoOff] as for `launchArgs`
 * @returns {{ args: string[], executablePath?: string }}
 */
export function wholeLaunch(alsoOff = []) {
  const executablePath = findChromium();
  return { args: launchArgs(alsoOff), ...(executablePath === undefined ? {} : { executablePath }) };
}

/**
 * How it launches the headless shell; undefined if there is none, or `PEERLOOM_CHROMIUM` is set.
 * @param {readonly string[]} [alsoOff]
 * @returns {{ args: string[], executablePath: string } | undefined}
 */
export function shellLaunch(alsoOff = []) {
  if (process.env['PEERLOOM_CHROMIUM'] || !isProgram(SHELL)) return undefined;
  // A spare renderer is started for each context, and ends unused with it.
  return {
    args: [...launchArgs(['SpareRendererForSitePerProcess', ...alsoOff]), '--disable-gpu'],
    executablePath: SHELL,
  };
}

/**
 * Off in every launch. The last list on a command line counts, so what Playwright turns off (its
 * chromiumSwitches.ts) is here as well. The first two are the list under the address bar: a page of
 * Chromium's own that each new window loads beside ours, 0.3 s of a core and 75 MB, though nobody
 * sees it (Chromium 151 and later).
 */
const featuresOff = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'ThirdPartyStoragePartitioning',
];

/**
 * The flags every launch gets: no calls home, no QUIC (it delays the first request on closed
 * networks), no hinting (the machine's settings would change the widths of text), and no sandbox, which cannot start as root or without user namespaces. Only
 * our own pages are loaded, and Playwright does the same by default. `alsoOff`:
 * further features, since only one list counts.
 * @param {readonly string[]} [alsoOff]
 * @returns {string[]}
 */
export function launchArgs(alsoOff = []) {
  return [
    '--no-sandbox',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
    '--disable-quic',
    '--font-render-hinting=none',
    '--no-first-run',
    `--disable-features=${[...featuresOff, ...alsoOff].join(',')}`,
  ];
}

/** @param {string} path */
function isProgram(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

function playwrightsOwn() {
  try {
    const path = createRequire(import.meta.url)('playwright').chromium.executablePath();
    return existsSync(path) ? path : undefined;
  } catch {
    return undefined;
  }
}

function installWithPlaywright() {
  return quietly(process.execPath, [binOf('playwright', 'playwright'), 'install', 'chromium'], process.env);
}
