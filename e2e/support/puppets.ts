/**
 * What Playwright cannot do. It drives only a Firefox of its own, which is no browser that anybody
 * has: so Debian's is driven by puppeteer-core over WebDriver BiDi. And it keeps every page
 * visible: so what becomes of a hidden one is seen here as well.
 */
import { expect } from '@playwright/test';
import puppeteer, { type Browser, type BrowserContext, type Page } from 'puppeteer-core';
import { findChromium, launchArgs } from '../../scripts/chromium.mjs';
import { pathOf } from '../../scripts/programs.mjs';
import './writer.ts';
import { chromium, newPuppetPage } from './browsers.ts';

/** `profile`: a folder that outlives it. */
export async function startFirefox(
  profile?: string,
  preferences: Record<string, unknown> = {},
  executablePath = pathOf('firefox-esr'),
): Promise<Browser> {
  return puppeteer.launch({
    ...(profile === undefined ? {} : { userDataDir: profile }),
    browser: 'firefox',
    executablePath,
    headless: true,
    // Nothing of Mozilla's is asked for while a test runs.
    extraPrefsFirefox: {
      'network.captive-portal-service.enabled': false,
      'network.connectivity-service.enabled': false,
      ...preferences,
    },
  });
}

/**
 * A Chromium that treats the tabs behind the one in front as it does for everybody: hidden, with
 * slow timers.
 */
export function startChromium(): Promise<Browser> {
  return puppeteer.launch({
    executablePath: findChromium() ?? chromium.executablePath(),
    headless: true,
    args: launchArgs(),
    ignoreDefaultArgs: [
      '--disable-background-timer-throttling',
      '--disable-backgrounding-occluded-windows',
      '--disable-renderer-backgrounding',
    ],
  });
}

/** One tab, as far as tests need one: what Writer is for Chromium. */
export class PuppetWriter {
  readonly page: Page;
  readonly errors: string[] = [];

  private constructor(page: Page) {
    this.page = page;
    // As long as Playwright's pages wait.
    page.setDefaultTimeout(60_000);
    page.on('pageerror', error => this.errors.push(String(error)));
    page.on('console', message => {
      if (message.type() === 'error') this.errors.push(message.text());
    });
  }

  /** `before`: what the page is to have before anything of ours runs in it. */
  static async open(
    browser: Browser | BrowserContext,
    url: string,
    before?: (page: Page) => Promise<unknown>,
  ): Promise<PuppetWriter> {
    const writer = new PuppetWriter(await newPuppetPage(browser));
    await before?.(writer.page);
    await writer.page.goto(url);
    await writer.ready();
    return writer;
  }

  async rename(name: string): Promise<void> {
    await this.page.evaluate(next => {
      const session = globalThis.peerloom?.session;
      session?.setProfile({ ...session.profile(), name: next });
    }, name);
  }
  /** Until the screen says so. */
  async says(words: string): Promise<void> {
    await this.#find(`::-p-text(${words})`);
  }
  async click(selector: string): Promise<void> {
    await (await this.#find(selector))?.click();
  }
  /** Polls, because `waitForSelector` observes mutations and misses those inside shadow roots. */
  async #find(selector: string) {
    const find = () => this.page.$(`>>> ${selector}`);
    await expect.poll(async () => (await find()) !== null, { message: selector }).toBe(true);
    return find();
  }

  async ready(): Promise<void> {
    await this.page.waitForSelector('>>> .cm-content');
  }
  /** What stands beside the page is here, too: it comes from the server a moment later. */
  async whole(): Promise<void> {
    await this.page.waitForFunction(() => customElements.get('ws-evidence') !== undefined);
  }
  async reload(): Promise<void> {
    await this.page.reload();
    await this.ready();
  }

  /** Puts the caret behind everything and types there. */
  async append(text: string): Promise<void> {
    await (await this.page.waitForSelector('>>> .cm-content'))?.focus();
    await this.page.keyboard.down('Control');
    await this.page.keyboard.press('End');
    await this.page.keyboard.up('Control');
    await this.page.keyboard.type(text);
  }

  text(): Promise<string> {
    return this.page.evaluate(() => globalThis.peerloom?.session.page.text() ?? '');
  }
  shareLink(): Promise<string> {
    return this.page.evaluate(() => globalThis.peerloom?.session.shareLink() ?? '');
  }
  /** Its name in the room. */
  session(): Promise<string> {
    return this.page.evaluate(() => globalThis.peerloom?.session.mesh.self ?? '');
  }
  async connected(): Promise<number> {
    return this.page.evaluate(
      () =>
        globalThis.peerloom?.session.status().peers.filter(({ state }) => state === 'connected').length ?? 0,
    );
  }
}
