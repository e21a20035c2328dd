/** One device of a swarm: a browser profile with the app in one page. It does one thing at a time. */
import type { Browser, BrowserContext, CDPSession, Page } from '@playwright/test';
import type { LinkConditions } from '../../src/app/runtime/network-levers.ts';
import type { DocumentId, ReplicaId } from '../../src/base/ids.ts';
import { isBugReport } from '../support/page-errors.ts';
import '../support/writer.ts';
import type { Operation } from './history.ts';
import { nameOf } from './schedule.ts';

/** A peer is stuck if its screen does not answer for this long. The longest fault is a quarter of it. */
export const stuckAfterMs = 60_000;

export interface PeerState {
  readonly replicaId: string;
  readonly clock: Readonly<Record<string, number>>;
  readonly fingerprint: string;
  readonly isSaved: boolean;
  readonly links: number;
  /** Undefined unless it leads. */
  readonly ledTerm: number | undefined;
  /** 0 while it knows no majority that answers. */
  readonly voters: number;
  readonly outcomes: Readonly<Record<string, string | undefined>>;
}

export class Peer {
  readonly index: number;
  readonly name: string;
  readonly errors: string[] = [];
  page!: Page;
  /** The latest that was read. */
  state: PeerState | undefined;
  /** Of this load of the page: done, and not known to be saved. */
  unsaved: Operation[] = [];
  loads = 0;
  readonly #context: BrowserContext;
  #queue: Promise<unknown> = Promise.resolve();
  /** Aborted while the page has crashed, is frozen or loads. */
  #stay = new AbortController();
  #debugger: CDPSession | undefined;
  #address = '';

  private constructor(context: BrowserContext, index: number) {
    this.#context = context;
    this.index = index;
    this.name = nameOf(index);
  }

  static async open(browser: Browser, index: number, url: string): Promise<Peer> {
    // Each offline copy would take the processor for seconds.
    const context = await browser.newContext({
      viewport: { width: 1000, height: 640 },
      serviceWorkers: 'block',
      reducedMotion: 'reduce',
    });
    context.setDefaultTimeout(stuckAfterMs);
    const peer = new Peer(context, index);
    await peer.#load(url);
    await peer.page.evaluate(name => {
      const session = globalThis.peerloom?.session;
      session?.setProfile({ ...session.profile(), name });
    }, peer.name);
    return peer;
  }
  async #load(url: string): Promise<void> {
    this.page = await this.#context.newPage();
    this.page.on('pageerror', error => this.errors.push(error.stack ?? error.message));
    this.page.on('console', message => isBugReport(message.text()) && this.errors.push(message.text()));
    // A reload asks first while something is unsaved.
    this.page.on('dialog', dialog => void dialog.accept());
    await this.page.goto(url);
    await this.#loaded();
  }
  async #loaded(): Promise<void> {
    await this.page.waitForFunction(() => globalThis.peerloom !== undefined, undefined, { polling: 100 });
    this.loads += 1;
    this.#stay = new AbortController();
  }

  get isAway(): boolean {
    return this.#stay.signal.aborted;
  }

  /** After everything that it was given before. */
  inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(work);
    this.#queue = Promise.allSettled([result]);
    return result;
  }

  /** For what does not wait for its turn. It is given up if the page leaves meanwhile. */
  async unlessAway<Result>(work: () => Promise<Result>): Promise<Result | undefined> {
    const { signal } = this.#stay;
    if (signal.aborted) return undefined;
    const stop = new AbortController();
    const left = new Promise<undefined>(resolve =>
      signal.addEventListener('abort', () => resolve(undefined), { signal: stop.signal }),
    );
    try {
      return await Promise.race([work(), left]);
    } finally {
      stop.abort();
    }
  }

  async reload(): Promise<void> {
    this.#leave();
    await this.page.reload();
    await this.#loaded();
  }
  async crash(): Promise<void> {
    this.#leave();
    this.#address = this.page.url();
    const crashed = this.page.waitForEvent('crash');
    // This navigation never ends well.
    this.page.goto('chrome://crash').catch(() => undefined);
    await crashed;
  }
  async restart(): Promise<void> {
    await this.page.close();
    await this.#load(this.#address);
  }
  #leave(): void {
    this.#stay.abort();
    this.unsaved = [];
  }
  /** Stops the page's own thread. A browser freezes only hidden pages, and Playwright has none. */
  async freeze(): Promise<void> {
    this.#stay.abort();
    this.#debugger = await this.#context.newCDPSession(this.page);
    await this.#debugger.send('Debugger.enable');
    await this.#debugger.send('Debugger.pause');
  }
  async thaw(): Promise<void> {
    await this.#debugger?.detach();
    this.#stay = new AbortController();
  }

  async setNetwork(isOn: boolean): Promise<void> {
    await this.page.locator('ws-pill').getByRole('button').click();
    await this.page.getByRole('switch', { name: 'Network', exact: true }).setChecked(isOn);
    await this.page.keyboard.press('Escape');
  }
  setConditions(links: readonly (readonly [peer: string, LinkConditions])[]): Promise<void> {
    return this.page.evaluate(all => {
      const network = globalThis.peerloom?.session.network as unknown as
        | { setConditions(peer: ReplicaId, link: LinkConditions): void }
        | undefined;
      for (const [peer, conditions] of all) network?.setConditions(peer as ReplicaId, conditions);
    }, links);
  }

  /** Of all sheets. */
  ownRequestIds(): Promise<string[]> {
    return this.page.evaluate(() => {
      const session = globalThis.peerloom?.session;
      if (session === undefined) return [];
      const ids = session.catalogue.document.map('documents').keys() as DocumentId[];
      return ids
        .flatMap(id => session.valuesOf(id).document.map('wishes').keys())
        .filter(id => id.startsWith(session.deviceId));
    });
  }

  /** Undefined while the app reloads itself. */
  read(requestIds: readonly string[]): Promise<PeerState | undefined> {
    return this.page.evaluate(ids => {
      const session = globalThis.peerloom?.session;
      if (session === undefined) return undefined;
      const { replica } = session.runtime;
      const status = session.status();
      const view = session.group.view();
      return {
        replicaId: replica.replicaId,
        clock: Object.fromEntries(replica.clock),
        fingerprint: replica.fingerprint().join(),
        isSaved: status.keeping.type === 'kept',
        links: status.peers.filter(({ state }) => state === 'connected').length,
        ledTerm: view?.role === 'leader' ? view.term : undefined,
        voters: view?.decides === true && !view.isChanging ? view.voters.length : 0,
        outcomes: Object.fromEntries(ids.map(id => [id, session.group.decisionOf(id)?.type])),
      };
    }, requestIds);
  }

  /** Bytes that survive a collection. */
  async heapBytes(): Promise<number> {
    const devtools = await this.#context.newCDPSession(this.page);
    await devtools.send('HeapProfiler.collectGarbage');
    const { usedSize } = await devtools.send('Runtime.getHeapUsage');
    await devtools.detach();
    return usedSize;
  }

  close(): Promise<void> {
    return this.#context.close();
  }
}
