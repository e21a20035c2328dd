/** One run: opens the peers, plays the schedule, lets everything heal, and checks the screens. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from '@playwright/test';
import { errorMessage } from '../../src/base/errors.ts';
import { checkHistory, checkLeaders } from './checks.ts';
import type { Operation, Run, Screens, Violation } from './history.ts';
import { Monitor } from './monitor.ts';
import { Nemesis, type Server } from './nemesis.ts';
import { Peer, stuckAfterMs } from './peer.ts';
import {
  aimed,
  describeAction,
  describeFault,
  nameOf,
  processKinds,
  scheduleOf,
  type Fault,
  type Plan,
  type Schedule,
  type Step,
} from './schedule.ts';
import { createDocuments, perform, readScreens } from './screens.ts';

const progressEveryMs = 5000;
const linksMax = 8;
/** By then a page has loaded its code and filled its caches. Shorter runs cannot show a leak. */
const heapSettledMs = 120_000;
const heapNoiseBytes = 4_000_000;
/** The log is kept for good. */
const heapBytesPerBatch = 4000;
const screenshotsMax = 4;

type Say = (line: string) => void;

const firstLine = (error: unknown): string => errorMessage(error).split('\n')[0] ?? '';
const batchesOf = ({ state }: Peer): number =>
  Object.values(state?.clock ?? {}).reduce((sum, count) => sum + count, 0);

async function holdsWithin(ms: number, holds: () => Promise<boolean> | boolean): Promise<boolean> {
  const untilMs = performance.now() + ms;
  while (!(await holds())) {
    if (performance.now() > untilMs) return false;
    await sleep(250);
  }
  return true;
}

/** Rejects if the run could not be made. What the app did wrong in it is in `violations`. */
export async function runSwarm(browser: Browser, server: Server, plan: Plan, say: Say): Promise<Run> {
  const schedule = scheduleOf(plan);
  const peers: Peer[] = [];
  try {
    await openPeers(peers, { browser, server, plan, schedule, say });
    return await new Swarm(peers, server, plan, schedule, say).run();
  } finally {
    await Promise.all(peers.map(peer => peer.close()));
  }
}

interface Setting {
  readonly browser: Browser;
  readonly server: Server;
  readonly plan: Plan;
  readonly schedule: Schedule;
  readonly say: Say;
}

async function openPeers(peers: Peer[], { browser, server, plan, schedule, say }: Setting): Promise<void> {
  const voters: 3 | 5 = plan.peers >= 5 ? 5 : 3;
  const founder = await Peer.open(browser, 0, server.url);
  peers.push(founder);
  await createDocuments(founder.page, schedule.slots);
  await founder.page.waitForFunction(() => globalThis.peerloom?.session.group.confirmers !== undefined);
  const link = await founder.page.evaluate(count => {
    const session = globalThis.peerloom?.session;
    session?.group.confirmers?.choose('majority', count);
    return session?.shareLink() ?? '';
  }, voters);
  while (peers.length < plan.peers) {
    peers.push(await Peer.open(browser, peers.length, link));
    if (peers.length % 4 === 0) say(`${String(peers.length)} of ${String(plan.peers)} peers are open`);
  }
  const isReady = await holdsWithin(2 * stuckAfterMs, async () => {
    for (const peer of peers) peer.state = await peer.read([]);
    return peers.every(
      ({ state }) => state?.voters === voters && state.fingerprint === founder.state?.fingerprint,
    );
  });
  if (!isReady) throw new Error('The peers did not all meet. The machine may be too small for so many.');
  say(`${String(plan.peers)} peers have one copy, and ${String(voters)} of them vote`);
}

class Swarm {
  readonly #peers: readonly Peer[];
  readonly #plan: Plan;
  readonly #schedule: Schedule;
  readonly #say: Say;
  readonly #nemesis: Nemesis;
  readonly #monitor: Monitor;
  readonly #startMs = performance.now();
  readonly #operations: Operation[] = [];
  readonly #faults: Fault[] = [];
  readonly #violations: Violation[] = [];
  readonly #stuck = new Set<Peer>();
  readonly #screenshots = new Map<number, Buffer>();
  readonly #heaps = new Map<
    Peer,
    { readonly loads: number; readonly bytes: number; readonly batches: number }
  >();

  constructor(peers: readonly Peer[], server: Server, plan: Plan, schedule: Schedule, say: Say) {
    this.#peers = peers;
    this.#plan = plan;
    this.#schedule = schedule;
    this.#say = line => say(`${(this.#nowMs() / 1000).toFixed(0).padStart(4)} s  ${line}`);
    this.#nemesis = new Nemesis(peers, server);
    this.#monitor = new Monitor(peers, this.#operations, this.#nowMs);
  }
  readonly #nowMs = (): number => performance.now() - this.#startMs;

  async run(): Promise<Run> {
    const stop = new AbortController();
    const progress = setInterval(() => this.#reportProgress(), progressEveryMs);
    try {
      await Promise.race([this.#monitor.watch(stop.signal), this.#playAndHeal()]);
    } finally {
      clearInterval(progress);
      stop.abort();
    }
    await this.#check();
    const { leaders, distances, heals } = this.#monitor;
    const [plan, faults, operations] = [this.#plan, this.#faults, this.#operations];
    return {
      plan,
      faults,
      operations,
      leaders,
      distances,
      heals,
      violations: this.#violations,
      screenshots: this.#screenshots,
    };
  }

  async #playAndHeal(): Promise<void> {
    const { steps, faults } = this.#schedule;
    const isOfProcess = ({ kind }: Fault): boolean => processKinds.some(one => one === kind);
    await Promise.all([
      ...steps.map(step => sleep(step.atMs).then(() => this.#act(step))),
      this.#inflict(faults.filter(isOfProcess)),
      this.#inflict(faults.filter(fault => !isOfProcess(fault))),
      sleep(this.#plan.seconds * 1000),
      this.#plan.seconds * 1000 > heapSettledMs && sleep(heapSettledMs).then(() => this.#noteHeaps()),
    ]);
    this.#say('all faults have ended: waiting for one copy');
    // A reading from before the last action would show copies that are equal without it.
    await Promise.all(this.#peers.map(peer => this.#monitor.read(peer)));
    if (await holdsWithin(stuckAfterMs, () => this.#unsettled().length === 0)) return;
    for (const [peer, text] of this.#unsettled()) await this.#noteStuck(peer, text);
  }

  #act({ peer: index, action }: Step): Promise<void> | undefined {
    const peer = this.#peers[index];
    return peer?.inTurn(async () => {
      if (this.#stuck.has(peer)) return;
      const operation: Operation = { peer: index, action, invokedMs: this.#nowMs(), state: 'running' };
      this.#operations.push(operation);
      try {
        const known = action.type === 'book' ? await peer.ownRequestIds() : undefined;
        operation.state = (await perform(peer.page, operation)) ? 'done' : 'skipped';
        if (operation.state === 'skipped') return;
        if (known !== undefined)
          operation.requestId = (await peer.ownRequestIds()).find(id => !known.includes(id));
        peer.unsaved.push(operation);
      } catch (error) {
        operation.state = 'failed';
        await this.#noteStuck(peer, `${describeAction(action)}: ${firstLine(error)}`, [operation]);
      }
    });
  }

  /** One after another, however late the one before has ended. */
  async #inflict(faults: readonly Fault[]): Promise<void> {
    for (const planned of faults) {
      await sleep(Math.max(0, planned.fromMs - this.#nowMs()));
      const fault = aimed(planned, this.#monitor.latestLeader?.peer);
      if (this.#stuck.size > 0) return;
      let fromMs = this.#nowMs();
      try {
        await this.#nemesis.inflict(fault, () => {
          fromMs = this.#nowMs();
          this.#monitor.faultBegan();
          this.#say(describeFault(fault));
        });
      } catch (error) {
        const peer = this.#peers[fault.peers[0] ?? -1];
        if (peer === undefined) throw error;
        await this.#noteStuck(peer, `${describeFault(fault)}: ${firstLine(error)}`);
      }
      this.#faults.push({ ...fault, fromMs, toMs: this.#nowMs() });
      this.#monitor.faultEnded(fault, this.#nemesis.active.size > 0);
    }
  }

  #unsettled(): (readonly [Peer, string])[] {
    const [most] = this.#peers.toSorted((a, b) => batchesOf(b) - batchesOf(a));
    const reasonOf = ({ index, state, unsaved }: Peer): string | undefined => {
      if (unsaved.length > 0) return 'it has not saved its changes';
      if (state?.fingerprint !== most?.state?.fingerprint)
        return `it lacks changes of ${most?.name ?? ''}, or has others`;
      if (state?.voters === 0) return 'it knows no leader';
      const waits = ({ peer, state: done, action, outcome }: Operation): boolean =>
        peer === index && action.type === 'book' && done === 'saved' && outcome === undefined;
      return this.#operations.some(waits) ? 'a request of its own has no outcome' : undefined;
    };
    return this.#peers.flatMap(peer => {
      const reason = this.#stuck.has(peer) ? undefined : reasonOf(peer);
      return reason === undefined ? [] : [[peer, reason] as const];
    });
  }

  async #noteStuck(peer: Peer, text: string, operations: readonly Operation[] = []): Promise<void> {
    this.#stuck.add(peer);
    this.#say(`${peer.name} is stuck: ${text}`);
    this.#violations.push({
      check: 'no peer is stuck',
      text: `${peer.name}: ${text}`,
      peers: [peer.index],
      operations,
    });
    await this.#photograph(peer);
  }
  async #photograph(peer: Peer | undefined): Promise<void> {
    if (peer === undefined || this.#screenshots.has(peer.index) || this.#screenshots.size >= screenshotsMax)
      return;
    // A page that hangs gives none.
    const [picture] = await Promise.allSettled([peer.page.screenshot({ timeout: 10_000 })]);
    if (picture.status === 'fulfilled') this.#screenshots.set(peer.index, picture.value);
  }

  async #noteHeaps(): Promise<void> {
    await Promise.all(
      this.#peers.map(peer =>
        peer.inTurn(async () =>
          this.#heaps.set(peer, {
            loads: peer.loads,
            bytes: await peer.heapBytes(),
            batches: batchesOf(peer),
          }),
        ),
      ),
    );
  }

  async #check(): Promise<void> {
    const violations = this.#violations;
    const report = (check: string, { index, name }: Peer, text: string): void =>
      void violations.push({ check, text: `${name}: ${text}`, peers: [index], operations: [] });
    violations.push(...checkLeaders(this.#monitor.leaders));
    for (const peer of this.#peers.filter(one => !this.#stuck.has(one))) {
      const links = peer.state?.links ?? 0;
      if (links === 0 || links > linksMax) report('one to eight links', peer, `it has ${String(links)}`);
      const before = this.#heaps.get(peer);
      if (before?.loads !== peer.loads) continue;
      const grownBytes = (await peer.heapBytes()) - before.bytes;
      if (grownBytes > heapNoiseBytes + heapBytesPerBatch * (batchesOf(peer) - before.batches))
        report('the heap grows only with the log', peer, `it grew by ${(grownBytes / 1e6).toFixed(1)} MB`);
    }
    const screens = await this.#readScreens();
    violations.push(...checkHistory(this.#operations, screens));
    for (const peer of this.#peers)
      for (const error of new Set(peer.errors)) report('no page has an error', peer, error);
    for (const index of violations.flatMap(({ peers }) => peers)) await this.#photograph(this.#peers[index]);
  }
  /** None if a peer is stuck: the others may then still be waiting for it. */
  async #readScreens(): Promise<Screens[]> {
    if (this.#stuck.size > 0) return [];
    this.#say('reading every screen');
    const screens = [];
    for (const peer of this.#peers) {
      try {
        screens.push(await readScreens(peer.page, peer.name, this.#schedule.slots));
      } catch (error) {
        await this.#noteStuck(peer, `its screens do not show: ${firstLine(error)}`);
        return [];
      }
    }
    return screens;
  }

  #reportProgress(): void {
    const leader = this.#monitor.latestLeader;
    const batches = this.#monitor.distances.at(-1)?.batches ?? 0;
    const parts = [
      `${String(this.#operations.length)} of ${String(this.#schedule.steps.length)} operations`,
      `copies ${String(batches)} ${batches === 1 ? 'batch' : 'batches'} apart`,
      leader === undefined
        ? 'no leader yet'
        : `last leader ${nameOf(leader.peer)}, term ${String(leader.term)}`,
    ];
    this.#say(parts.join('; '));
  }
}
