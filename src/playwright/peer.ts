/** One device of a test: a browser profile with one page. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { BrowserContext, Frame, Page } from '@playwright/test';
import { errorMessage } from '../base/errors.ts';
import type { Inspection } from '../space/inspection.ts';
import { testHookName } from '../space/tab/test-hook.ts';
import { install, type InPage, type PageFaults, type Reading, type Requests } from './in-page.ts';
import { crashPage, freezePage } from './page-faults.ts';

export const nameOf = (peer: number): string => `Peer ${String(peer + 1)}`;

const binding = '__peerloomPeers';

/** What Playwright says of a document that has gone meanwhile. */
const isGone = (error: unknown): boolean =>
  /context was destroyed|was detached|has been closed|crashed/i.test(errorMessage(error));

export interface PeerSetup {
  readonly timeoutMs: number;
  readonly onLoad: ((page: Page, index: number) => Promise<unknown>) | undefined;
  readonly requestsOf: (peer: Peer, frame: Frame) => Requests;
}

export class Peer {
  readonly index: number;
  readonly name: string;
  /** Playwright cannot revive a page that has crashed. This one stands for whichever page the peer has now. */
  readonly page: Page;
  readonly replicaIds = new Set<string>();
  /** Uncaught ones, and the bugs that the library has logged. */
  readonly errors: string[] = [];
  loads = 0;
  /** Why it does not answer. */
  away: 'loading' | 'crashed' | 'frozen' | undefined;
  readonly #context: BrowserContext;
  readonly #setup: PeerSetup;
  /** Those that have asked for the faults. */
  readonly #frames = new Set<Frame>();
  #current: Page;
  #stay = new AbortController();
  #thaw: (() => Promise<void>) | undefined;

  static async create(context: BrowserContext, index: number, setup: PeerSetup): Promise<Peer> {
    const peer = new Peer(context, await context.newPage(), index, setup);
    await context.exposeBinding(binding, ({ frame }, name: keyof Requests, request: unknown) => {
      peer.#frames.add(frame);
      return setup.requestsOf(peer, frame)[name](request as never);
    });
    await context.addInitScript(install, { hookName: testHookName, binding });
    return peer;
  }

  private constructor(context: BrowserContext, page: Page, index: number, setup: PeerSetup) {
    this.index = index;
    this.name = nameOf(index);
    this.#context = context;
    this.#setup = setup;
    this.#current = page;
    this.page = new Proxy(page, {
      get: (_, key) => {
        const value: unknown = Reflect.get(this.#current, key);
        return typeof value === 'function' && key !== 'constructor'
          ? (value.bind(this.#current) as unknown)
          : value;
      },
    });
    context.on('weberror', error => this.errors.push(error.error().stack ?? error.error().message));
    context.on('console', message => {
      if (message.text().includes('Peerloom met an unexpected error')) this.errors.push(message.text());
    });
  }

  // ── The page's process ────────────────────────────────────────────────────────────────────────────────────

  /** Resolves once the page has a space open. */
  load(url: string): Promise<void> {
    return this.#load(() => this.#current.goto(url));
  }
  /** Also ends a crash or a freeze. */
  async reload(): Promise<void> {
    await this.thaw();
    if (this.away !== 'crashed') return this.#load(() => this.#current.reload());
    const crashed = this.#current;
    this.#current = await this.#context.newPage();
    await crashed.close();
    return this.load(crashed.url());
  }
  async #load(navigate: () => Promise<unknown>): Promise<void> {
    const { onLoad, timeoutMs } = this.#setup;
    const errorsBefore = this.errors.length;
    this.#leave('loading');
    await navigate();
    await onLoad?.(this.page, this.index);
    const untilMs = performance.now() + timeoutMs;
    while ((await this.#ask(hook => hook.read())).length === 0) {
      if (performance.now() > untilMs) throw new Error(this.#describeNoSpace(errorsBefore));
      await sleep(100);
    }
    this.loads++;
    this.#return();
  }
  #describeNoSpace(errorsBefore: number): string {
    const errors = this.errors.slice(errorsBefore);
    return [
      `${this.name} has opened no space within ${String(this.#setup.timeoutMs)} ms, at ${this.#current.url()}.`,
      errors.length > 0
        ? `Its page threw:\n${errors.join('\n')}`
        : 'If the app calls openSpace() only after a click or a login, do that in the option onLoad of peers.open().',
    ].join('\n');
  }

  async crash(): Promise<void> {
    await this.thaw();
    if (this.away === 'crashed') return;
    this.#leave('crashed');
    await crashPage(this.#current).catch((error: unknown) => this.#returnAndThrow(error));
  }
  async freeze(): Promise<void> {
    if (this.away !== undefined) throw new Error(`${this.name} cannot be frozen, since it is ${this.away}.`);
    this.#leave('frozen');
    this.#thaw = await freezePage(this.#current).catch((error: unknown) => this.#returnAndThrow(error));
  }
  async thaw(): Promise<void> {
    const thaw = this.#thaw;
    this.#thaw = undefined;
    if (thaw === undefined) return;
    await thaw();
    this.#return();
  }

  #leave(why: NonNullable<Peer['away']>): void {
    this.away = why;
    this.#stay.abort();
  }
  #return(): void {
    this.away = undefined;
    this.#stay = new AbortController();
  }
  #returnAndThrow(error: unknown): never {
    this.#return();
    throw error;
  }

  close(): Promise<void> {
    this.#leave('crashed');
    return this.#context.close();
  }

  // ── Its spaces ────────────────────────────────────────────────────────────────────────────────────────────

  /** Gives `work` up if the page leaves meanwhile. */
  async unlessAway<Result>(work: () => Promise<Result>): Promise<Result | undefined> {
    const { signal } = this.#stay;
    if (signal.aborted) return undefined;
    const stop = new AbortController();
    const left = new Promise<undefined>(resolve =>
      signal.addEventListener('abort', () => resolve(undefined), { signal: stop.signal }),
    );
    return Promise.race([work(), left]).finally(() => stop.abort());
  }

  /** None while it is away. */
  async read(): Promise<Reading[]> {
    return (await this.unlessAway(() => this.#ask(hook => hook.read()))) ?? [];
  }
  async inspect(): Promise<{ readonly reading: Reading; readonly inspection: Inspection }[]> {
    const both = (hook: InPage) =>
      hook.read().map((reading, at) => ({ reading, inspection: hook.inspect()[at] as Inspection }));
    return (await this.unlessAway(() => this.#ask(both))) ?? [];
  }
  async flush(): Promise<void> {
    await this.unlessAway(() =>
      this.#ask(hook => {
        hook.flush();
        return [];
      }),
    );
  }
  /** A page that is loading may have asked already. One that is frozen is told when it goes on. */
  async setFaults(faults: PageFaults): Promise<void> {
    const tell = () =>
      this.#ask((hook, given) => {
        hook.setFaults(given);
        return [];
      }, faults);
    await (this.away === 'loading' ? tell() : this.unlessAway(tell));
  }

  /** Runs `call` in each frame and tab of this device. It is sent as text. */
  async #ask<Result, Argument = undefined>(
    call: (hook: InPage, argument: Argument) => Result[],
    argument?: Argument,
  ): Promise<Result[]> {
    const hook = `globalThis[Symbol.for('${testHookName}')]`;
    const code = `${hook} ? (${call.toString()})(${hook}, ${JSON.stringify(argument)}) : []`;
    const answers = [...this.#frames].map(async frame => {
      if (frame.isDetached() || frame.page().isClosed()) this.#frames.delete(frame);
      return frame.evaluate<Result[]>(code).catch((error: unknown) => {
        if (isGone(error)) return [];
        throw error;
      });
    });
    return (await Promise.all(answers)).flat();
  }
}
