/** A page in an empty profile, on one side of a line. */
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { Browser, Page } from 'playwright';
import { editorFinder } from '../browser.ts';
import { Letter } from '../letter.ts';
import type { Line, Side } from './line.ts';

/** Times are since the navigation. */
export interface Request {
  readonly path: string;
  readonly fromMs: number;
  readonly toMs: number;
  readonly bytes: number;
}

/** pages/probe.js. Its times are times of day. */
declare const probe: {
  readonly arrival: Promise<{ beganMs: number; atMs: number; requests: Request[] }>;
  readonly keyDelaysMs: number[];
  text(): string;
  type(word: string): number;
  whenShown(word: string): Promise<number>;
  expect(length: number, word: string): void;
  setOnline(isOnline: boolean): void;
};

/** Quick typing on a phone. */
const keyIntervalMs = 200;

export class Device {
  readonly page: Page;

  private constructor(page: Page) {
    this.page = page;
  }

  static async open(browser: Browser, line: Line, side: Side, locale = 'en-GB'): Promise<Device> {
    // The far side is not measured, and filling its offline copy would take the processor.
    const serviceWorkers = side === 'far' ? 'block' : 'allow';
    const context = await browser.newContext({
      viewport: { width: 1280, height: 800 },
      serviceWorkers,
      locale,
    });
    context.setDefaultTimeout(600_000);
    await context.exposeFunction('udpPortFor', (port: number) =>
      line.udpPortFor(port, side === 'near' ? 'far' : 'near'),
    );
    await context.addInitScript({ path: editorFinder });
    await context.addInitScript({ path: fileURLToPath(new URL('pages/probe.js', import.meta.url)) });
    return new Device(await context.newPage());
  }

  /** Another tab of this profile, at the same address. */
  async openTab(): Promise<Device> {
    const tab = new Device(await this.page.context().newPage());
    await tab.page.goto(this.page.url(), { waitUntil: 'commit' });
    return tab;
  }

  /** Follows the invitation from another site, and types `word` once the editor has `length` characters. */
  async follow(url: string, length: number, word: string): typeof probe.arrival {
    await this.page.addInitScript(args => probe.expect(...args), [length, word] as const);
    const letter = await Letter.open();
    await letter.follow(this.page, url).finally(() => letter.close());
    return this.page.evaluate(() => probe.arrival);
  }
  text(): Promise<string> {
    return this.page.evaluate(() => probe.text());
  }
  type(word: string): Promise<number> {
    return this.page.evaluate(text => probe.type(text), word);
  }
  whenShown(word: string): Promise<number> {
    return this.page.evaluate(text => probe.whenShown(text), word);
  }
  setOnline(isOnline: boolean): Promise<void> {
    return this.page.evaluate(value => probe.setOnline(value), isOnline);
  }
  /** Types at a person's pace, whether or not the page keeps up. Returns the time from each key to the screen, in ms. */
  async pressKeys(count: number): Promise<readonly number[]> {
    const session = await this.page.context().newCDPSession(this.page);
    const presses: Promise<unknown>[] = [];
    while (presses.length < count) {
      const key = { key: 'a', code: 'KeyA', windowsVirtualKeyCode: 65 };
      presses.push(session.send('Input.dispatchKeyEvent', { type: 'keyDown', text: 'a', ...key }));
      void session.send('Input.dispatchKeyEvent', { type: 'keyUp', ...key });
      await wait(keyIntervalMs);
    }
    await Promise.all(presses);
    await this.until(`probe.keyDelaysMs.length === ${count}`);
    return this.page.evaluate(() => probe.keyDelaysMs.splice(0));
  }
  /** Resolves once the app loads without the server. */
  async cacheApp(withinMs?: number): Promise<void> {
    await this.until(
      `navigator.serviceWorker.ready.then(({ active }) => new Promise(resolve => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data }) => resolve(data);
      active.postMessage({ type: 'fill' }, [port2]);
    }))`,
      withinMs,
    );
  }
  /** Resolves once the expression is true in the page. */
  async until(expression: string, withinMs = 60_000): Promise<void> {
    const giveUpMs = Date.now() + withinMs;
    while (!(await this.page.evaluate<boolean>(expression))) {
      if (Date.now() > giveUpMs) throw new Error(`not within ${withinMs / 1000} s: ${expression}`);
      await this.page.waitForTimeout(100);
    }
  }
}
