/** A browser profile on disk, and the figures that are read from its page. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContext, Page } from 'playwright';
import { editorFinder, launchProfile } from '../browser.ts';

const patienceMs = 600_000;

const recorder = `
  globalThis.__name = named => named;
  globalThis.connections = [];
  globalThis.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(...all) { super(...all); connections.push(this); }
  };
  globalThis.editorState = () => findEditor()?.cmTile?.root?.view.state;`;

export class Device {
  page: Page;
  readonly #context: BrowserContext;
  readonly #folder: string;

  private constructor(page: Page, folder: string) {
    [this.page, this.#context, this.#folder] = [page, page.context(), folder];
  }

  static async launch(): Promise<Device> {
    const folder = mkdtempSync(join(tmpdir(), 'peerloom-age-'));
    const context = await launchProfile(folder);
    context.setDefaultTimeout(patienceMs);
    await context.addInitScript({ path: editorFinder });
    await context.addInitScript(recorder);
    return new Device(await context.newPage(), folder);
  }

  /** In a new tab, after the last one was left in order. */
  async open(url: string): Promise<void> {
    await this.page.goto('about:blank');
    await this.page.close();
    this.page = await this.#context.newPage();
    await this.page.waitForTimeout(1000);
    await this.page.goto(url, { waitUntil: 'commit' });
  }

  /** Milliseconds from the navigation until an expression is true. */
  when(expression: string): Promise<number> {
    return this.page.evaluate(`new Promise((resolve, reject) => {
      const timer = setInterval(() => (${expression}) && resolve((clearInterval(timer), performance.now())), 20);
      setTimeout(() => reject(new Error('a wait has timed out')), ${patienceMs});
    })`);
  }

  /** On data channels, and from the mailbox. */
  receivedBytes(): Promise<number> {
    return this.page.evaluate(`(async () => {
      let bytes = 0;
      for (const { initiatorType, name, encodedBodySize } of performance.getEntriesByType('resource'))
        if (initiatorType === 'fetch' && name.includes('mailbox')) bytes += encodedBodySize;
      for (const connection of connections)
        for (const row of (await connection.getStats()).values()) if (row.type === 'data-channel') bytes += row.bytesReceived;
      return bytes;
    })()`);
  }

  diskBytes(): Promise<number> {
    return this.page.evaluate(
      'navigator.storage.estimate().then(({ usageDetails }) => usageDetails.indexedDB)',
    );
  }

  /** Objects and array buffers, after a collection. */
  async heapBytes(): Promise<number> {
    const session = await this.#context.newCDPSession(this.page);
    await session.send('HeapProfiler.collectGarbage');
    const { usedSize, backingStorageSize } = await session.send('Runtime.getHeapUsage');
    return usedSize + backingStorageSize;
  }

  async close(): Promise<void> {
    await this.#context.close();
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

export async function withDevice<Result>(use: (device: Device) => Promise<Result>): Promise<Result> {
  const device = await Device.launch();
  return use(device).finally(() => device.close());
}
