/** One run of the swarm: the chaos of `peerloom/playwright` with the app's own actions and checks. */
import type { Browser, Page } from '@playwright/test';
import type { DocumentId } from '../../src/base/ids.ts';
import { errorMessage } from '../../src/base/errors.ts';
import { ChaosRun, holdsWithin, stuckAfterMs } from '../../src/playwright/chaos/run.ts';
import type { Plan } from '../../src/playwright/chaos/schedule.ts';
import type { Check, Operation as Mark, Timeline } from '../../src/playwright/chaos/timeline.ts';
import type { Copy } from '../../src/playwright/convergence.ts';
import { nameOf, type Peer } from '../../src/playwright/peer.ts';
import type { Server } from '../../src/playwright/server.ts';
import { Testbed } from '../../src/playwright/testbed.ts';
import '../support/writer.ts';
import { checkedIn, checkHistory } from './checks.ts';
import type { Operation, Screens } from './history.ts';
import { describeAction, scheduleOf, type Action, type Schedule } from './schedule.ts';
import { createDocuments, perform, readScreens } from './screens.ts';

const progressEveryMs = 5000;
const linksMax = 8;
/** By then a page has loaded its code and filled its caches. Shorter runs cannot show a leak. */
const heapSettledMs = 120_000;
const heapNoiseBytes = 4_000_000;
/** The log is kept for good. */
const heapBytesPerBatch = 4000;

type Say = (line: string) => void;

/** Rejects if the run could not be made. What the app did wrong in it is in `violations`. */
export async function runSwarm(browser: Browser, server: Server, plan: Plan, say: Say): Promise<Timeline> {
  const schedule = scheduleOf(plan);
  const testbed = new Testbed(browser, server, 2 * stuckAfterMs);
  try {
    await openPeers(testbed, server.url, plan, schedule, say);
    return await new Swarm(testbed, plan, schedule, say).run();
  } finally {
    await testbed.close();
  }
}

async function openPeer(testbed: Testbed, url: string): Promise<Page> {
  const peer = await testbed.add({
    viewport: { width: 1000, height: 640 },
    // Each offline copy would take the processor for seconds.
    serviceWorkers: 'block',
    reducedMotion: 'reduce',
  });
  peer.page.context().setDefaultTimeout(5 * stuckAfterMs);
  await peer.load(url);
  await peer.page.waitForFunction(() => globalThis.peerloom !== undefined, undefined, { polling: 100 });
  await peer.page.evaluate(name => {
    const session = globalThis.peerloom?.session;
    session?.setProfile({ ...session.profile(), name });
  }, peer.name);
  return peer.page;
}

async function openPeers(
  testbed: Testbed,
  url: string,
  plan: Plan,
  { slots }: Schedule,
  say: Say,
): Promise<void> {
  const { peers } = testbed;
  const voters: 3 | 5 = plan.peers >= 5 ? 5 : 3;
  const founder = await openPeer(testbed, url);
  await createDocuments(founder, slots);
  await founder.waitForFunction(() => globalThis.peerloom?.session.group.confirmers !== undefined);
  const link = await founder.evaluate(count => {
    const session = globalThis.peerloom?.session;
    session?.group.confirmers?.choose('majority', count);
    return session?.shareLink() ?? '';
  }, voters);
  while (peers.length < plan.peers) {
    await openPeer(testbed, link);
    if (peers.length % 4 === 0) say(`${String(peers.length)} of ${String(plan.peers)} peers are open`);
  }
  await testbed.sync('Opening the peers', peers);
  const allVote = async () => (await testbed.copiesOf(peers)).every(({ store }) => store?.voters === voters);
  if (!(await holdsWithin(2 * stuckAfterMs, allVote)))
    throw new Error(`The peers did not agree on their voters.\n${await testbed.report()}`);
  say(`${String(plan.peers)} peers have one copy, and ${String(voters)} of them vote`);
}

/** Of all sheets. */
const ownRequestIds = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const session = globalThis.peerloom?.session;
    if (session === undefined) return [];
    const ids = session.catalogue.document.map('documents').keys() as DocumentId[];
    return ids
      .flatMap(id => session.valuesOf(id).document.map('wishes').keys())
      .filter(id => id.startsWith(session.deviceId));
  });

/** Bytes that survive a collection. */
async function heapBytesOf(page: Page): Promise<number> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('HeapProfiler.collectGarbage');
  const { usedSize } = await devtools.send('Runtime.getHeapUsage');
  await devtools.detach();
  return usedSize;
}

function markOf({ peer, action, invokedMs, state, outcome }: Operation): Mark {
  const end = outcome === undefined ? '' : `, ${outcome.type} at ${(outcome.atMs / 1000).toFixed(1)} s`;
  return {
    peer,
    invokedMs,
    text: `${describeAction(action)} (${state}${end})`,
    isLarge: action.type === 'book',
  };
}

class Swarm {
  readonly #peers: readonly Peer[];
  readonly #schedule: Schedule;
  readonly #run: ChaosRun;
  readonly #operations: Operation[] = [];
  readonly #heaps = new Map<Peer, { loads: number; bytes: number; batches: number }>();

  constructor(testbed: Testbed, plan: Plan, schedule: Schedule, say: Say) {
    this.#peers = testbed.peers;
    this.#schedule = schedule;
    this.#run = new ChaosRun(testbed, plan, {
      say,
      observe: peer => this.#observe(peer),
      obstacleOf: (peer, copies) => this.#obstacleOf(peer, copies),
    });
  }

  async run(): Promise<Timeline> {
    const progress = setInterval(() => this.#reportProgress(), progressEveryMs);
    const heaps = setTimeout(() => this.#noteHeaps(), heapSettledMs);
    const steps = this.#schedule.steps.map(({ atMs, peer, action }) => ({
      ...{ atMs, peer, text: describeAction(action) },
      run: (actor: Peer) => this.#act(actor, action),
    }));
    try {
      await this.#run.play(steps);
    } finally {
      clearInterval(progress);
      clearTimeout(heaps);
    }
    const timeline = await this.#run.finish([...(await this.#checkPages()), ...(await this.#checkScreens())]);
    return { ...timeline, operations: this.#operations.map(markOf) };
  }

  async #act({ index, page, loads }: Peer, action: Action): Promise<void> {
    const operation: Operation = { peer: index, action, invokedMs: this.#run.nowMs(), state: 'running' };
    this.#operations.push(operation);
    // After a load, the space is open before the screens are.
    if (action.type === 'book') await page.waitForFunction(() => globalThis.peerloom !== undefined);
    const known = action.type === 'book' ? await ownRequestIds(page) : undefined;
    const isDone = await perform(page, operation);
    if (isDone && known !== undefined)
      operation.requestId = (await ownRequestIds(page)).find(id => !known.includes(id));
    Object.assign(operation, { state: isDone ? 'done' : 'skipped', load: loads });
  }

  #unsavedOf({ index, loads }: Peer): Operation[] {
    return this.#operations.filter(
      ({ peer, state, load }) => peer === index && state === 'done' && load === loads,
    );
  }
  #observe(peer: Peer): (copies: readonly Copy[]) => Promise<void> {
    // Only what was done before the question is covered by its answer.
    const covered = this.#unsavedOf(peer);
    return async ([copy]) => {
      if (copy?.isStored === true) for (const operation of covered) operation.state = 'saved';
      const undecided = this.#operations.filter(
        one => one.peer === peer.index && one.requestId && !one.outcome,
      );
      if (undecided.length === 0) return;
      const types = await peer.unlessAway(() =>
        peer.page.evaluate(
          ids => ids.map(id => globalThis.peerloom?.session.group.decisionOf(id)?.type),
          undecided.map(({ requestId = '' }) => requestId),
        ),
      );
      for (const [at, operation] of undecided.entries()) {
        const type = types?.[at];
        if (type === 'confirmed' || type === 'taken') operation.outcome ??= { type, atMs: this.#run.nowMs() };
      }
    };
  }
  #obstacleOf(peer: Peer, [copy]: readonly Copy[]): string | undefined {
    if (this.#unsavedOf(peer).length > 0) return 'it has not saved its changes';
    if ((copy?.store?.voters ?? 0) === 0) return 'it knows no leader';
    const waits = ({ peer: index, state, action, outcome }: Operation): boolean =>
      index === peer.index && action.type === 'book' && state === 'saved' && outcome === undefined;
    return this.#operations.some(waits) ? 'a request of its own has no outcome' : undefined;
  }

  #batchesOf(peer: Peer): number {
    return Object.values(this.#run.monitor.copiesOf(peer)[0]?.clock ?? {}).reduce(
      (sum, count) => sum + count,
      0,
    );
  }
  #noteHeaps(): void {
    for (const peer of this.#peers)
      void this.#run.inTurn(peer, async () => {
        const bytes = await heapBytesOf(peer.page);
        this.#heaps.set(peer, { loads: peer.loads, bytes, batches: this.#batchesOf(peer) });
      });
  }

  async #checkPages(): Promise<Check[]> {
    const run = this.#run;
    const links = { name: 'one to eight links', count: 0, of: 'peers' };
    const heaps = { name: 'the heap grows only with the log', count: 0, of: 'heaps' };
    for (const peer of this.#peers.filter(one => !run.stuck.has(one))) {
      const linked = run.monitor.copiesOf(peer)[0]?.links ?? 0;
      links.count++;
      if (linked === 0 || linked > linksMax) run.violate(links.name, peer, `it has ${String(linked)}`);
      const before = this.#heaps.get(peer);
      if (before?.loads !== peer.loads) continue;
      const grownBytes = (await heapBytesOf(peer.page)) - before.bytes;
      heaps.count++;
      if (grownBytes > heapNoiseBytes + heapBytesPerBatch * (this.#batchesOf(peer) - before.batches))
        run.violate(heaps.name, peer, `it grew by ${(grownBytes / 1e6).toFixed(1)} MB`);
    }
    return [links, heaps];
  }

  async #checkScreens(): Promise<Check[]> {
    const screens = await this.#readScreens();
    for (const violation of checkHistory(this.#operations, screens))
      this.#run.violations.push({ ...violation, operations: violation.operations.map(markOf) });
    return checkedIn(this.#operations, screens);
  }
  /** None if a peer is stuck: the others may then still be waiting for it. */
  async #readScreens(): Promise<Screens[]> {
    if (this.#run.stuck.size > 0) return [];
    this.#run.say('reading every screen');
    const screens = [];
    for (const peer of this.#peers) {
      try {
        screens.push(await readScreens(peer.page, peer.name, this.#schedule.slots));
      } catch (error) {
        this.#run.noteStuck(peer, `its screens do not show: ${errorMessage(error)}`);
        return [];
      }
    }
    return screens;
  }

  #reportProgress(): void {
    const { latestLeader: leader, distances } = this.#run.monitor;
    const batches = distances.at(-1)?.batches ?? 0;
    const parts = [
      `${String(this.#operations.length)} of ${String(this.#schedule.steps.length)} operations`,
      `copies ${String(batches)} ${batches === 1 ? 'batch' : 'batches'} apart`,
      leader === undefined
        ? 'no leader yet'
        : `last leader ${nameOf(leader.peer)}, term ${String(leader.term)}`,
    ];
    this.#run.say(parts.join('; '));
  }
}
