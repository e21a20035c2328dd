/** One run: plays actions and faults, lets everything heal, and checks what holds for every app. */
import { setTimeout as sleep } from 'node:timers/promises';
import { errorMessage } from '../../base/errors.ts';
import { lackOf, type Copy } from '../convergence.ts';
import { nameOf, type Peer } from '../peer.ts';
import type { Testbed } from '../testbed.ts';
import { Monitor, type Observer } from './monitor.ts';
import { inflict } from './nemesis.ts';
import { aimed, describeFault, faultsOf, processKinds, type Plan, type PlannedFault } from './schedule.ts';
import type { Check, Operation, Timeline, Violation } from './timeline.ts';

/** A peer is stuck if it does not get on for this long. The longest fault is a quarter of it. */
export const stuckAfterMs = 60_000;
const screenshotsMax = 4;

export interface Step {
  readonly atMs: number;
  readonly peer: number;
  /** As in `Operation`. */
  readonly text: string;
  readonly run: (peer: Peer) => Promise<unknown>;
}

export interface RunOptions {
  readonly say?: (line: string) => void;
  readonly observe?: Observer;
  /** Why a peer whose copy is complete has not come to rest yet. */
  readonly obstacleOf?: (peer: Peer, copies: readonly Copy[]) => string | undefined;
}

export async function holdsWithin(ms: number, holds: () => Promise<boolean> | boolean): Promise<boolean> {
  const untilMs = performance.now() + ms;
  while (!(await holds())) {
    if (performance.now() > untilMs) return false;
    await sleep(250);
  }
  return true;
}

export class ChaosRun {
  readonly testbed: Testbed;
  readonly monitor: Monitor;
  readonly operations: Operation[] = [];
  readonly violations: Violation[] = [];
  readonly stuck = new Set<Peer>();
  readonly #plan: Plan;
  readonly #options: RunOptions;
  readonly #startMs = performance.now();
  readonly #faults: PlannedFault[] = [];
  readonly #queues = new Map<Peer, Promise<unknown>>();
  readonly #errorsBefore: readonly number[];
  #activeFaults = 0;
  #playedMs = 0;

  constructor(testbed: Testbed, plan: Plan, options: RunOptions = {}) {
    this.testbed = testbed;
    this.#plan = plan;
    this.#options = options;
    this.#errorsBefore = testbed.peers.map(({ errors }) => errors.length);
    this.monitor = new Monitor(testbed.peers, () => this.nowMs(), options.observe);
  }

  nowMs(): number {
    return Math.round(performance.now() - this.#startMs);
  }
  say(line: string): void {
    this.#options.say?.(`${(this.nowMs() / 1000).toFixed(0).padStart(4)} s  ${line}`);
  }
  inTurn(peer: Peer, work: () => Promise<void>): Promise<void> {
    const result = (this.#queues.get(peer) ?? Promise.resolve()).then(work);
    this.#queues.set(peer, Promise.allSettled([result]));
    return result;
  }

  /** Resolves when all copies are equal, or a peer is stuck. */
  async play(steps: readonly Step[]): Promise<void> {
    const stop = new AbortController();
    await Promise.all([this.monitor.watch(stop.signal), this.#play(steps).finally(() => stop.abort())]);
  }
  async #play(steps: readonly Step[]): Promise<void> {
    const faults = faultsOf(this.#plan);
    const isOfProcess = ({ kind }: PlannedFault): boolean => processKinds.some(one => one === kind);
    await Promise.all([
      ...steps.map(step => sleep(step.atMs).then(() => this.#act(step))),
      this.#inflict(faults.filter(isOfProcess)),
      this.#inflict(faults.filter(fault => !isOfProcess(fault))),
      sleep(this.#plan.seconds * 1000),
    ]);
    this.#playedMs = this.nowMs();
    await this.#settle();
  }

  /** Whether `holds` becomes true within `stuckAfterMs`. Time in which the machine is starved counts a fifth. */
  async #holdsInTime(holds: () => boolean): Promise<boolean> {
    const countedMs = (): number => this.nowMs() - 0.8 * this.monitor.starvedMs;
    const untilMs = countedMs() + stuckAfterMs;
    while (!holds() && countedMs() < untilMs) await sleep(100);
    return holds();
  }
  /** By default, Playwright's actions wait for as long as the test may take. */
  async #inTime(work: Promise<unknown>): Promise<void> {
    let hasEnded = false;
    const ending = work.finally(() => (hasEnded = true));
    const isInTime = await Promise.race([ending.then(() => true), this.#holdsInTime(() => hasEnded)]);
    if (!isInTime) throw new Error(`it has not ended within ${String(stuckAfterMs / 1000)} s`);
  }

  #act({ peer: index, text, run }: Step): Promise<void> | undefined {
    const peer = this.testbed.peers[index];
    return (
      peer &&
      this.inTurn(peer, async () => {
        if (this.stuck.has(peer)) return;
        const operation = { peer: index, invokedMs: this.nowMs(), text };
        this.operations.push(operation);
        await this.#inTime(run(peer)).catch((error: unknown) => {
          this.noteStuck(peer, `${text}: ${errorMessage(error)}`, 'every action succeeds');
        });
      })
    );
  }

  /** One after another, however late the one before has ended. */
  async #inflict(faults: readonly PlannedFault[]): Promise<void> {
    for (const planned of faults) {
      await sleep(Math.max(0, planned.fromMs - this.nowMs()));
      const fault = aimed(planned, this.monitor.latestLeader?.peer);
      if (this.stuck.size > 0) return;
      let fromMs = this.nowMs();
      this.#activeFaults++;
      try {
        await inflict(this, fault, () => {
          fromMs = this.nowMs();
          this.monitor.faultBegan();
          this.say(describeFault(fault));
        });
      } catch (error) {
        const peer = this.testbed.peers[fault.peers[0] ?? -1];
        if (peer === undefined) throw error;
        this.noteStuck(peer, `${describeFault(fault)}: ${errorMessage(error)}`);
      }
      this.#faults.push({ ...fault, fromMs, toMs: this.nowMs() });
      this.monitor.faultEnded(fault, --this.#activeFaults > 0);
    }
  }

  async #settle(): Promise<void> {
    if (this.stuck.size > 0) return;
    const { peers } = this.testbed;
    this.say('all faults have ended: waiting for one copy');
    // A reading from before the last action would show copies that are equal without it.
    const readAll = () => Promise.all(peers.map(peer => peer.flush().then(() => this.monitor.read(peer))));
    await this.#inTime(readAll());
    if (await this.#holdsInTime(() => peers.every(peer => this.#obstacleOf(peer) === undefined))) return;
    const obstacles = peers.map(peer => [peer, this.#obstacleOf(peer)] as const);
    for (const [peer, text] of obstacles) if (text !== undefined) this.noteStuck(peer, text, 'equal copies');
    this.violations.push({
      check: 'equal copies',
      text: await this.testbed.report(),
      peers: [],
      operations: [],
    });
  }
  #obstacleOf(peer: Peer): string | undefined {
    const all = this.testbed.peers.flatMap(one => this.monitor.copiesOf(one));
    const own = this.monitor.copiesOf(peer);
    if (own.length === 0) return 'it has no space open';
    for (const copy of own) {
      const lack = lackOf(copy, all, all);
      const other = all.find(
        ({ spaceId, fingerprint }) => spaceId === copy.spaceId && fingerprint !== undefined,
      );
      if (!copy.isStored) return 'it has not stored its edits';
      if (lack !== undefined) return `it lacks ${lack}`;
      if ((copy.fingerprint ?? other?.fingerprint) !== other?.fingerprint)
        return `its changes differ from those of ${nameOf(other?.peer ?? 0)}`;
    }
    return this.#options.obstacleOf?.(peer, own);
  }

  noteStuck(peer: Peer, text: string, check = 'no peer is stuck'): void {
    this.stuck.add(peer);
    this.say(`${peer.name} is stuck: ${text}`);
    this.violate(check, peer, text);
  }
  violate(check: string, { index, name }: Peer, text: string): void {
    this.violations.push({ check, text: `${name}: ${text}`, peers: [index], operations: [] });
  }

  /** Call it last. `checks`: what the caller has checked itself. */
  async finish(checks: readonly Check[]): Promise<Timeline> {
    const { peers } = this.testbed;
    const { leaders, distances, heals, starved } = this.monitor;
    for (const [at, { peer, term, epochId }] of leaders.entries()) {
      const rival = leaders.slice(0, at).find(one => one.term === term && one.epochId === epochId);
      if (rival === undefined) continue;
      const text = `${nameOf(rival.peer)} and ${nameOf(peer)} both led term ${String(term)}`;
      this.violations.push({
        check: 'one leader in a term',
        text,
        peers: [rival.peer, peer],
        operations: [],
      });
    }
    for (const peer of peers)
      for (const error of new Set(peer.errors.slice(this.#errorsBefore[peer.index])))
        this.violate('no page has an error', peer, error);
    const changes = Object.values(peers.flatMap(peer => this.monitor.copiesOf(peer))[0]?.clock ?? {});
    return {
      ...{ leaders, distances, heals, starved },
      plan: this.#plan,
      playedMs: this.#playedMs,
      faults: this.#faults,
      operations: this.operations,
      violations: this.violations,
      checks: [
        { name: 'every action succeeds', count: this.operations.length, of: 'actions' },
        { name: 'equal copies', count: changes.reduce((sum, count) => sum + count, 0), of: 'changes' },
        { name: 'one leader in a term', count: leaders.length, of: 'terms' },
        {
          name: 'no page has an error',
          count: peers.reduce((sum, { loads }) => sum + loads, 0),
          of: 'loads',
        },
        ...checks,
      ],
      screenshots: await this.#photograph(),
    };
  }
  async #photograph(): Promise<Map<number, Buffer>> {
    const screenshots = new Map<number, Buffer>();
    for (const index of [...new Set(this.violations.flatMap(({ peers }) => peers))].slice(
      0,
      screenshotsMax,
    )) {
      // A page that hangs gives none.
      const [picture] = await Promise.allSettled([
        this.testbed.peers[index]?.page.screenshot({ timeout: 10_000 }),
      ]);
      if (picture.status === 'fulfilled' && picture.value !== undefined)
        screenshots.set(index, picture.value);
    }
    return screenshots;
  }
}
