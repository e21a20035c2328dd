/** The fixture `peers`, as a test uses it. It checks arguments, and leaves the work to testbed.ts. */
import type { BrowserContextOptions, Page, TestInfo } from '@playwright/test';
import { checkKnown } from '../base/arguments.ts';
import { runChaos, type ChaosOptions } from './chaos/chaos.ts';
import type { NetworkFault } from './network-faults.ts';
import type { Peer } from './peer.ts';
import type { Testbed } from './testbed.ts';

/** The options of `peers.open`. */
export interface OpenPeersOptions {
  /** Runs after each load of a page, also after a crash. Use it if the app opens its space only after a login. */
  readonly onLoad?: ((page: Page, index: number) => Promise<unknown>) | undefined;
  /** For each peer's browser context, on top of the project's `use`. */
  readonly context?: BrowserContextOptions | undefined;
}

/** A fault that is in effect. */
export interface Fault {
  /** Ends this one alone. `peers.heal()` ends all. */
  end(): Promise<void>;
}

/** More at once would only starve each other. */
const loadingMax = 3;

/**
 * Pages in one space, each a device of its own, on a network that the test can break. A fault holds through
 * reloads, and on every route: direct links, the server's relay, and its mailbox.
 */
export class Peers {
  readonly #testbed: Testbed;
  readonly #info: TestInfo;

  /** @internal */
  constructor(testbed: Testbed, info: TestInfo) {
    this.#testbed = testbed;
    this.#info = info;
  }

  /**
   * Opens `count` more pages at `url`, each in a browser context of its own. Whatever `link` and `signaling` they give
   * to `openSpace`, they get the test's space and the test's server. Resolves once they have it open and, unless a
   * fault is in effect, are in sync. `index` counts all peers of the test, from 0.
   */
  async open<const Count extends number>(
    count: Count,
    url: string | ((index: number) => string),
    options: OpenPeersOptions = {},
  ): Promise<Pages<Count>> {
    if (!Number.isInteger(count) || count < 1)
      throw new RangeError(`peers.open() takes a number of pages from 1 on; got ${String(count)}`);
    if (!['string', 'function'].includes(typeof url))
      throw new TypeError("peers.open() needs an address, as in peers.open(2, '/')");
    checkKnown('peers.open()', options, ['onLoad', 'context']);
    const testbed = this.#testbed;
    const opened: Peer[] = [];
    const open = async (): Promise<void> => {
      // The app's policy names its real servers, and not the test's.
      const peer = await testbed.add({ bypassCSP: true, ...options.context }, options.onLoad);
      opened.push(peer);
      await peer.load(typeof url === 'string' ? url : url(peer.index));
    };
    // The first page makes the space, and so it decides for the store.
    await open();
    while (opened.length < count)
      await Promise.all(Array.from({ length: Math.min(loadingMax, count - opened.length) }, open));
    if (testbed.isHealthy) await testbed.sync('peers.open()', testbed.peers);
    return opened.map(({ page }) => page) as Pages<Count>;
  }

  /**
   * From now on, pages reach only those of their group. All that are in no group form one more, which also has the
   * mailbox. A page in two groups is a bridge. It replaces an earlier partition.
   */
  async partition(...groups: readonly (readonly Page[])[]): Promise<Fault> {
    if (groups.length === 0 || groups.some(group => !Array.isArray(group)))
      throw new TypeError('peers.partition() takes arrays of pages, such as partition([a], [b, c])');
    const earlier = this.#testbed.faults.filter(({ kind }) => kind === 'partition');
    const indexes = groups.map(group => group.map(page => this.#peerOf('partition', page).index));
    return this.#begin({ kind: 'partition', groups: indexes }, earlier);
  }
  /** These pages reach nobody, and `navigator.onLine` is false in them. They can still be reloaded. */
  async offline(...pages: readonly Page[]): Promise<Fault> {
    return this.#begin({ kind: 'offline', peers: this.#indexesOf('offline', pages) });
  }
  /** These pages hear the others, and nobody hears them. */
  async oneWay(...pages: readonly Page[]): Promise<Fault> {
    return this.#begin({ kind: 'one-way', peers: this.#indexesOf('oneWay', pages) });
  }
  /** All that this page sends and receives takes `delayMs` longer, by default 800. */
  async slow(page: Page, options: { readonly delayMs?: number } = {}): Promise<Fault> {
    const peers = this.#indexesOf('slow', [page]);
    checkKnown('peers.slow()', options, ['delayMs']);
    const { delayMs = 800 } = options;
    if (!Number.isFinite(delayMs) || delayMs < 0)
      throw new RangeError(`delayMs must be a number, 0 or more; got ${String(delayMs)}`);
    return this.#begin({ kind: 'slow', peers, delayMs });
  }
  async #begin(fault: NetworkFault, ended?: readonly NetworkFault[]): Promise<Fault> {
    await this.#testbed.changeFaults([fault], ended);
    return { end: () => this.#testbed.changeFaults([], [fault]) };
  }

  /** Resolves once the page has its space open again. An edit that was not stored yet may be lost. */
  async reload(page: Page): Promise<void> {
    await this.#peerOf('reload', page).reload();
  }
  /**
   * Kills the page's process. When the fault ends, the same address is opened in a new tab, for which `page` then
   * stands. Locators and listeners have to be made again. Chromium only.
   */
  async crash(page: Page): Promise<Fault> {
    const peer = this.#peerOf('crash', page);
    await peer.crash();
    return { end: () => this.#testbed.revive(peer) };
  }
  /** Stops the page's thread, while its connections stay open. Chromium only. */
  async freeze(page: Page): Promise<Fault> {
    const peer = this.#peerOf('freeze', page);
    await peer.freeze();
    return { end: () => this.#testbed.revive(peer) };
  }
  /** Kills the server. Direct links go on. Its mailbox is still there when the fault ends. */
  async killServer(): Promise<Fault> {
    await this.#testbed.setServerDead(true);
    return { end: () => this.#testbed.setServerDead(false) };
  }

  /** Ends all faults. */
  heal(): Promise<void> {
    return this.#testbed.heal();
  }

  /**
   * Resolves once each of `pages`, by default all, has everything that any of them had when this was called: in
   * documents, in a Yjs provider, and in the store if they reach its decider. If that stalls for `peersTimeout`, it
   * rejects with an error that says who lacks what.
   */
  async sync(...pages: readonly Page[]): Promise<void> {
    const peers = pages.length === 0 ? this.#testbed.peers : pages.map(page => this.#peerOf('sync', page));
    if (new Set(peers).size < 2) throw new TypeError('peers.sync() needs two or more pages');
    await this.#testbed.sync('peers.sync()', peers);
  }

  /**
   * Runs a seeded schedule of all faults while every page does `act` again and again. Then it heals, and rejects unless
   * all copies become equal and no page had an error. It extends the test's timeout, and attaches a timeline to the report.
   */
  chaos(options: ChaosOptions): Promise<void> {
    return runChaos(this.#testbed, options, this.#info);
  }

  #indexesOf(call: string, pages: readonly Page[]): number[] {
    if (pages.length === 0) throw new TypeError(`peers.${call}() needs a page`);
    return pages.map(page => this.#peerOf(call, page).index);
  }
  #peerOf(call: string, page: Page): Peer {
    const context = (page as Partial<Page> | undefined)?.context?.();
    const peer = this.#testbed.peers.find(one => one.page.context() === context);
    if (peer === undefined)
      throw new TypeError(
        `peers.${call}() takes pages that peers.open() has returned${Array.isArray(page) ? ', and no array of them' : ''}`,
      );
    return peer;
  }
}

/** As many pages as were asked for, so that each name in `const [a, b] = …` has one. */
export type Pages<Count extends number, Known extends Page[] = []> = number extends Count
  ? Page[]
  : Known['length'] extends Count
    ? Known
    : Known['length'] extends 64
      ? Page[]
      : Pages<Count, [...Known, Page]>;
