/** Reads all peers again and again: who leads, how far the copies are apart, and whether the machine keeps up. */
import { setTimeout as sleep } from 'node:timers/promises';
import { countLacked, unionOf, type Clock, type Copy } from '../convergence.ts';
import type { Peer } from '../peer.ts';
import type { PlannedFault } from './schedule.ts';
import type { Heal, Leadership, Span, Timeline } from './timeline.ts';

/** Called before a peer is read. What it returns gets the answer, unless the peer is away. */
export type Observer = (peer: Peer) => (copies: readonly Copy[]) => Promise<void>;

/** Reading costs time too, so more peers are read less often. */
const readEveryMsOf = (peers: number): number => Math.max(500, 60 * peers);
/** An idle page answers within a few milliseconds. */
const slowAnswerMs = 250;

export class Monitor {
  readonly leaders: Leadership[] = [];
  readonly distances: Timeline['distances'][number][] = [];
  readonly heals: Heal[] = [];
  readonly starved: Span[] = [];
  readonly #peers: readonly Peer[];
  readonly #nowMs: () => number;
  readonly #observe: Observer | undefined;
  readonly #copies = new Map<Peer, readonly Copy[]>();
  readonly #answerMs = new Map<Peer, number>();
  readonly #healing = new Map<Heal, Clock>();

  constructor(peers: readonly Peer[], nowMs: () => number, observe?: Observer) {
    this.#peers = peers;
    this.#nowMs = nowMs;
    this.#observe = observe;
  }

  /** As they were last read. */
  copiesOf(peer: Peer): readonly Copy[] {
    return this.#copies.get(peer) ?? [];
  }
  get starvedMs(): number {
    return this.starved.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);
  }
  get latestLeader(): Leadership | undefined {
    return this.leaders.toSorted((a, b) => b.term - a.term)[0];
  }

  /** Each peer at its own pace, so a slow one holds up nobody. */
  async watch(stop: AbortSignal): Promise<void> {
    const everyMs = readEveryMsOf(this.#peers.length);
    const repeat = async (work: () => Promise<void> | void, firstMs: number): Promise<void> => {
      await sleep(firstMs);
      while (!stop.aborted) await Promise.all([work(), sleep(everyMs)]);
    };
    // Asked all at once, they would keep each other from answering.
    const reading = this.#peers.map(peer =>
      repeat(() => this.read(peer), (everyMs * peer.index) / this.#peers.length),
    );
    // A page that hangs never answers.
    await Promise.race([Promise.all(reading), repeat(() => this.#noteProgress(), 0)]);
  }

  async read(peer: Peer): Promise<void> {
    const askedMs = this.#nowMs();
    const observed = this.#observe?.(peer);
    const copies = (await peer.read()).map(reading => ({ ...reading, peer: peer.index }));
    if (copies.length === 0) return;
    const atMs = this.#nowMs();
    this.#copies.set(peer, copies);
    this.#answerMs.set(peer, atMs - askedMs);
    this.#noteLeader(copies[0], atMs);
    for (const [heal, wanted] of this.#healing) {
      if (this.#peers.some(one => one.away === undefined && countLacked(this.#clockOf(one), wanted) > 0))
        continue;
      heal.tookMs = atMs - heal.atMs;
      this.#healing.delete(heal);
    }
    await observed?.(copies);
  }

  faultBegan(): void {
    for (const heal of this.#healing.keys()) heal.isOverlapped = true;
  }
  faultEnded(fault: PlannedFault, areOthersActive: boolean): void {
    const heal = { fault, atMs: this.#nowMs(), isOverlapped: areOthersActive };
    this.heals.push(heal);
    this.#healing.set(heal, this.#union(fault));
  }

  #clockOf(peer: Peer): Clock {
    return this.copiesOf(peer)[0]?.clock ?? {};
  }
  /** What a peer had when it was last read may have gone with its page. */
  #union(ended?: PlannedFault): Clock {
    const isStale = ({ away, index }: Peer): boolean =>
      away !== undefined || (ended?.kind === 'crash' && ended.peers.includes(index));
    return unionOf(this.#peers.filter(peer => !isStale(peer)).map(peer => this.#clockOf(peer)));
  }
  #noteProgress(): void {
    const [all, atMs] = [this.#union(), this.#nowMs()];
    const beforeMs = this.distances.at(-1)?.atMs ?? 0;
    const batches = Math.max(...this.#peers.map(peer => countLacked(this.#clockOf(peer), all)));
    this.distances.push({ atMs, batches });
    const slow = [...this.#answerMs.values()].filter(ms => ms > slowAnswerMs);
    if (2 * slow.length <= this.#peers.length) return;
    const last = this.starved.at(-1);
    if (last?.toMs === beforeMs) last.toMs = atMs;
    else this.starved.push({ fromMs: beforeMs, toMs: atMs });
  }
  #noteLeader(copy: Copy | undefined, atMs: number): void {
    const { epochId, ledTerm: term } = copy?.store ?? {};
    if (copy === undefined || term === undefined) return;
    const { peer } = copy;
    const known = this.leaders.find(one => one.peer === peer && one.term === term && one.epochId === epochId);
    if (known === undefined) this.leaders.push({ peer, epochId, term, fromMs: atMs, toMs: atMs });
    else known.toMs = atMs;
  }
}
