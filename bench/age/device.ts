/** A browser profile on disk, and the figures that are read from its page. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContext, Page } from 'playwright';
import { editorFinder, launchProfile } from '../browser.ts';

const patienceMs = 600_000;

const recorder = `
  globalThis.connections = [];
  globalThis.longestTask = 0;
  new PerformanceObserver(list => {
    for (const { duration } of list.getEntries()) longestTask = Math.max(longestTask, duration);
  }).observe({ type: 'longtask' });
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

  /** `original`: a device whose profile it copies, with no page of the app open. */
  static async launch(original?: Device): Promise<Device> {
    const folder = mkdtempSync(join(tmpdir(), 'peerloom-age-'));
    if (original)
      cpSync(original.#folder, folder, { recursive: true, filter: path => !path.includes('Singleton') });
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

  /** What the page's thread spends on `action`, and in the two seconds after it. Tasks below 50 ms count as 50. */
  async costOf(
    action: () => Promise<unknown>,
  ): Promise<{ cpuMs: number; taskMs: number; heapBytes: number }> {
    const session = await this.#context.newCDPSession(this.page);
    await session.send('Performance.enable', { timeDomain: 'threadTicks' });
    await session.send('HeapProfiler.collectGarbage');
    await this.page.evaluate('longestTask = 0');
    const cost = { cpuMs: 0, heapBytes: 0 };
    let lastMs: number | undefined;
    const sample = async (): Promise<void> => {
      const { metrics } = await session.send('Performance.getMetrics');
      const valueOf = (name: string) => metrics.find(metric => metric.name === name)?.value;
      const seconds = valueOf('ThreadTime');
      if (seconds === undefined) return;
      // A navigation may bring another process.
      cost.cpuMs += 1000 * seconds >= (lastMs ??= 1000 * seconds) ? 1000 * seconds - lastMs : 1000 * seconds;
      cost.heapBytes = Math.max(cost.heapBytes, valueOf('JSHeapUsedSize') ?? 0);
      lastMs = 1000 * seconds;
    };
    await sample();
    const timer = setInterval(() => void sample().catch(() => undefined), 120);
    await action()
      .then(() => this.page.waitForTimeout(2000))
      .finally(() => clearInterval(timer));
    await sample();
    return { ...cost, taskMs: Math.max(50, await this.page.evaluate<number>('longestTask')) };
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

export async function withDevice<Result>(
  use: (device: Device) => Promise<Result>,
  original?: Device,
): Promise<Result> {
  const device = await Device.launch(original);
  return use(device).finally(() => device.close());
}
