/** The peers of one test with their server and their network: what the fixture and the swarm work on. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, BrowserContextOptions, Frame } from '@playwright/test';
import type { ReplicaId } from '../base/ids.ts';
import { describeCopies } from '../space/copies-report.ts';
import { labelOf } from '../space/inspection-text.ts';
import type { InspectedPeer } from '../space/inspection.ts';
import { lackOf, type Copy } from './convergence.ts';
import type { PageFaults, Requests } from './in-page.ts';
import { conditionsOf, type NetworkFault } from './network-faults.ts';
import { nameOf, Peer, type PeerSetup } from './peer.ts';
import type { Server } from './server.ts';
import { SharedSpaces } from './shared-spaces.ts';

/** A report does not wait longer for a page that hangs. */
const answerWithinMs = 3000;

export class Testbed {
  readonly peers: Peer[] = [];
  readonly timeoutMs: number;
  readonly #browser: Browser;
  readonly #server: Server;
  readonly #spaces = new SharedSpaces();
  readonly #faults = new Set<NetworkFault>();
  #isServerDead = false;
  #version = 0;
  #adding: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  constructor(browser: Browser, server: Server, timeoutMs: number) {
    this.#browser = browser;
    this.#server = server;
    this.timeoutMs = timeoutMs;
  }

  get isChromium(): boolean {
    return this.#browser.browserType().name() === 'chromium';
  }

  /** Its page is still blank. */
  add(options: BrowserContextOptions, onLoad?: PeerSetup['onLoad']): Promise<Peer> {
    const requestsOf = this.#requestsOf.bind(this);
    const add = async (): Promise<Peer> => {
      const context = await this.#browser.newContext(options);
      const peer = await Peer.create(context, this.peers.length, {
        timeoutMs: this.timeoutMs,
        onLoad,
        requestsOf,
      });
      this.peers.push(peer);
      return peer;
    };
    return (this.#adding = this.#adding.then(add, add));
  }

  #requestsOf(peer: Peer, frame: Frame): Requests {
    return {
      faults: () => this.#faultsOf(peer),
      space: async request => {
        await this.#server.admit?.(await frame.evaluate(() => origin));
        const signaling = `${this.#server.url.replace(/^http/, 'ws')}/signal`;
        return { link: await this.#spaces.linkFor(peer.index, request), signaling };
      },
      founded: request => this.#spaces.founded(peer.index, request),
      replica: id => {
        if (peer.replicaIds.has(id)) return;
        peer.replicaIds.add(id);
        this.#version++;
        if (this.#faults.size > 0) void this.#tellFaults();
      },
    };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.peers.map(peer => peer.close()));
  }

  // ── Faults ────────────────────────────────────────────────────────────────────────────────────────────────

  get faults(): readonly NetworkFault[] {
    return [...this.#faults];
  }
  get isHealthy(): boolean {
    return (
      this.#faults.size === 0 && !this.#isServerDead && this.peers.every(({ away }) => away === undefined)
    );
  }

  /** In one step, so that nothing passes in between. */
  changeFaults(begun: readonly NetworkFault[], ended: readonly NetworkFault[] = []): Promise<void> {
    for (const fault of ended) this.#faults.delete(fault);
    for (const fault of begun) this.#faults.add(fault);
    this.#version++;
    return this.#tellFaults();
  }
  async #tellFaults(): Promise<void> {
    await Promise.all(this.peers.map(peer => peer.setFaults(this.#faultsOf(peer))));
  }
  #faultsOf({ index }: Peer): PageFaults {
    const { faults } = this;
    const links = this.peers.flatMap(other =>
      Array.from(other.replicaIds, id => [id, conditionsOf(faults, index, other.index)] as const),
    );
    return {
      version: this.#version,
      isOffline: faults.some(fault => fault.kind === 'offline' && fault.peers.includes(index)),
      byReplica: faults.length === 0 ? {} : Object.fromEntries(links),
      outside: conditionsOf(faults, index, undefined),
    };
  }

  /** Ends a crash or a freeze. */
  async revive(peer: Peer): Promise<void> {
    if (peer.away === 'crashed') await peer.reload();
    await peer.thaw();
    await peer.setFaults(this.#faultsOf(peer));
  }

  async setServerDead(isDead: boolean): Promise<void> {
    if (isDead === this.#isServerDead) return;
    this.#isServerDead = isDead;
    await (isDead ? this.#server.stop() : this.#server.start());
  }

  async heal(): Promise<void> {
    await this.setServerDead(false);
    await this.changeFaults([], this.faults);
    await Promise.all(this.peers.map(peer => this.revive(peer)));
  }

  // ── Waiting ───────────────────────────────────────────────────────────────────────────────────────────────

  async copiesOf(peers: readonly Peer[]): Promise<Copy[]> {
    const readings = await Promise.all(peers.map(peer => peer.read()));
    return peers.flatMap(
      ({ index }, at) => readings[at]?.map(reading => ({ ...reading, peer: index })) ?? [],
    );
  }

  /** Until each of `peers` has everything that any of them has now. */
  async sync(call: string, peers: readonly Peer[]): Promise<void> {
    await Promise.all(peers.map(peer => peer.flush()));
    const then = await this.#until(call, peers, copy =>
      copy.isStored ? undefined : 'has not stored its edits',
    );
    await this.#until(call, peers, (copy, now) => {
      const lack = lackOf(copy, now, then);
      return lack && `lacks ${lack}`;
    });
  }

  /** Rejects once the obstacles have stayed the same for `timeoutMs`. */
  async #until(
    call: string,
    peers: readonly Peer[],
    obstacleOf: (copy: Copy, all: readonly Copy[]) => string | undefined,
  ): Promise<Copy[]> {
    let [last, sinceMs] = ['', performance.now()];
    for (let pauseMs = 0; ; pauseMs = Math.max(50, 10 * peers.length)) {
      await sleep(pauseMs);
      const copies = await this.copiesOf(peers);
      if (this.#isClosed) throw new Error(`${call} was still waiting when the test ended: ${last}`);
      const obstacles = [
        ...peers.flatMap(({ index, name, away }) =>
          copies.some(({ peer }) => peer === index)
            ? []
            : `${name} ${away ? `is ${away}` : 'has no space open'}`,
        ),
        ...copies.flatMap(copy => {
          const obstacle = obstacleOf(copy, copies);
          return obstacle === undefined ? [] : `${nameOf(copy.peer)} ${obstacle}`;
        }),
      ].join('; ');
      if (obstacles === '') return copies;
      if (obstacles !== last) [last, sinceMs] = [obstacles, performance.now()];
      if (performance.now() - sinceMs < this.timeoutMs) continue;
      const title = `${call} has come no further for ${String(this.timeoutMs)} ms: ${obstacles}.`;
      throw new Error(`${title}\n\n${await this.report(peers)}`);
    }
  }

  /** The faults in effect, who lacks what from whom, and each page's `space.inspect()`. */
  async report(peers: readonly Peer[] = this.peers): Promise<string> {
    const answers = await Promise.all(
      peers.map(peer => Promise.race([peer.inspect(), sleep(answerWithinMs, undefined, { ref: false })])),
    );
    const label = (one: InspectedPeer): string =>
      this.peers.find(({ replicaIds }) => replicaIds.has(one.id))?.name ?? labelOf(one);
    const bySpace = Map.groupBy(
      answers.flatMap(answer => answer ?? []),
      ({ reading }) => reading.spaceId,
    );
    return [
      ...this.faults.map(fault => `Fault: ${describe(fault)}`),
      ...(this.#isServerDead ? ['Fault: the server is dead'] : []),
      ...this.peers.flatMap(({ name, away }) => (away === undefined ? [] : `Fault: ${name} is ${away}`)),
      ...peers.flatMap(({ name }, at) => (answers[at] === undefined ? `${name} does not answer` : [])),
      ...[...bySpace.values()].flatMap(copies =>
        describeCopies(
          copies.map(({ inspection, reading }) => ({
            inspection,
            clock: new Map(Object.entries(reading.clock) as [ReplicaId, number][]),
          })),
          label,
        ),
      ),
    ].join('\n');
  }
}

function describe(fault: NetworkFault): string {
  const names = (peers: readonly number[]): string => peers.map(nameOf).join(', ');
  return fault.kind === 'partition'
    ? `partition (${fault.groups.map(names).join(' | ')})`
    : `${fault.kind} (${names(fault.peers)})`;
}
