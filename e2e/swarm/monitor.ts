/** Reads all peers twice a second: what is saved, what is decided, who leads, and how far the copies are apart. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Heal, Leadership, Operation, Run } from './history.ts';
import type { Peer, PeerState } from './peer.ts';
import type { Fault } from './schedule.ts';

const readEveryMs = 500;

type Clock = PeerState['clock'];

const lacked = (clock: Clock, all: Clock): number =>
  Object.entries(all).reduce((sum, [log, count]) => sum + Math.max(0, count - (clock[log] ?? 0)), 0);

export class Monitor {
  readonly leaders: Leadership[] = [];
  readonly distances: Run['distances'][number][] = [];
  readonly heals: Heal[] = [];
  readonly #peers: readonly Peer[];
  readonly #operations: readonly Operation[];
  readonly #nowMs: () => number;
  readonly #healing = new Map<Heal, Clock>();

  constructor(peers: readonly Peer[], operations: readonly Operation[], nowMs: () => number) {
    this.#peers = peers;
    this.#operations = operations;
    this.#nowMs = nowMs;
  }

  /** Each peer at its own pace, so a slow one holds up nobody. */
  async watch(stop: AbortSignal): Promise<void> {
    const repeat = async (work: () => Promise<void> | void): Promise<void> => {
      while (!stop.aborted) await Promise.all([work(), sleep(readEveryMs)]);
    };
    await Promise.all([
      ...this.#peers.map(peer => repeat(() => this.read(peer))),
      repeat(() => this.#noteDistance()),
    ]);
  }

  async read(peer: Peer): Promise<void> {
    const { unsaved } = peer;
    // Only what was done before the question is covered by its answer.
    const covered = [...unsaved];
    const undecided = this.#operations.filter(one => one.peer === peer.index && one.outcome === undefined);
    const state = await peer.unlessAway(() =>
      peer.read(undecided.flatMap(({ requestId }) => requestId ?? [])),
    );
    if (state === undefined) return;
    const atMs = this.#nowMs();
    peer.state = state;
    if (state.isSaved) for (const operation of covered) operation.state = 'saved';
    peer.unsaved = peer.unsaved.filter(operation => operation.state !== 'saved');
    for (const operation of undecided) {
      const type = state.outcomes[operation.requestId ?? ''];
      if (type === 'confirmed' || type === 'taken') operation.outcome = { type, atMs };
    }
    this.#noteLeader(peer.index, state.ledTerm, atMs);
    for (const [heal, wanted] of this.#healing) {
      if (this.#peers.some(one => !one.isAway && lacked(one.state?.clock ?? {}, wanted) > 0)) continue;
      heal.tookMs = atMs - heal.atMs;
      this.#healing.delete(heal);
    }
  }

  get latestLeader(): Leadership | undefined {
    return this.leaders.toSorted((a, b) => b.term - a.term)[0];
  }

  faultBegan(): void {
    for (const heal of this.#healing.keys()) heal.isOverlapped = true;
  }
  faultEnded(fault: Fault, areOthersActive: boolean): void {
    const heal = { fault, atMs: this.#nowMs(), isOverlapped: areOthersActive };
    this.heals.push(heal);
    this.#healing.set(heal, this.#union(fault));
  }

  /** What a peer had when it was last read may have gone with its page. */
  #union(ended?: Fault): Clock {
    const all: Record<string, number> = {};
    const isStale = (peer: Peer): boolean =>
      peer.isAway || (ended?.kind === 'crash' && ended.peers.includes(peer.index));
    for (const peer of this.#peers.filter(one => !isStale(one)))
      for (const [log, count] of Object.entries(peer.state?.clock ?? {}))
        all[log] = Math.max(all[log] ?? 0, count);
    return all;
  }
  #noteDistance(): void {
    const all = this.#union();
    const batches = Math.max(...this.#peers.map(({ state }) => lacked(state?.clock ?? {}, all)));
    this.distances.push({ atMs: this.#nowMs(), batches });
  }
  #noteLeader(peer: number, term: number | undefined, atMs: number): void {
    if (term === undefined) return;
    const known = this.leaders.find(one => one.peer === peer && one.term === term);
    if (known === undefined) this.leaders.push({ peer, term, fromMs: atMs, toMs: atMs });
    else known.toMs = atMs;
  }
}
