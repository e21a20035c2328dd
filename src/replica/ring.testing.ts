/**
 * Members of an overlay that spread batches and do nothing else. Tests run scenarios on them, and look for
 * planted bugs.
 */
import type { BatchId, ReplicaId } from '../base/ids.ts';
import { SeededRandom } from '../base/random.ts';
import { EventHeap } from '../base/event-heap.ts';
import type { Batch } from '../sync/batch.ts';
import type { SyncMessage } from '../sync/messages.ts';
import { graftAfterMs, nameAfterMs, Broadcast } from './peers/broadcast.ts';

export const idOf = (n: number) => n.toString(16).padStart(32, '0') as ReplicaId;
export const batchOf = (n: number, author = 0) =>
  ({
    replicaId: idOf(author),
    id: n.toString(16).padStart(8, '0').repeat(8) as BatchId,
    bytes: Uint8Array.of(n & 255, n >> 8, author),
  }) as Batch;

/** Members in a ring with some chords. */
export class Ring {
  nowMs = 0;
  pushes = 0;
  /** Every message of this kind is lost. */
  loses: SyncMessage['type'] | undefined;
  readonly nodes: readonly {
    readonly broadcast: Broadcast;
    readonly links: Set<number>;
    readonly has: Set<BatchId>;
  }[];
  readonly #heap = new EventHeap();

  constructor(count: number, seed: number) {
    const random = new SeededRandom(seed);
    this.nodes = Array.from({ length: count }, (_, self) => ({
      links: new Set<number>(),
      has: new Set<BatchId>(),
      broadcast: new Broadcast({
        nowMs: () => this.nowMs,
        isCrowd: () => true,
        neighbours: () => Array.from(this.nodes[self]?.links ?? [], idOf),
        roundTripMsTo: () => undefined,
        send: (peer, message) => {
          this.#send(self, Number.parseInt(peer, 16), message);
        },
      }),
    }));
    for (let n = 0; n < count; n++) {
      this.link(n, (n + 1) % count);
      this.link(n, (n + 2 + random.below(count - 4)) % count);
    }
  }

  link(a: number, b: number): void {
    this.nodes[a]?.links.add(b);
    this.nodes[b]?.links.add(a);
    this.nodes[a]?.broadcast.resetNeighbour(idOf(b));
    this.nodes[b]?.broadcast.resetNeighbour(idOf(a));
  }
  kill(a: number): void {
    for (const b of this.nodes[a]?.links ?? []) {
      this.nodes[b]?.links.delete(a);
      this.nodes[b]?.broadcast.resetNeighbour(idOf(a));
    }
    this.nodes[a]?.links.clear();
  }

  write(from: number, n: number): void {
    const node = this.nodes[from];
    const batch = batchOf(n, from);
    node?.has.add(batch.id);
    for (const peer of node?.broadcast.eager(idOf(from)) ?? [])
      this.#send(from, Number.parseInt(peer, 16), { type: 'push', batch: batch.bytes });
    node?.broadcast.pushedOwn(batch);
  }
  holders(n: number): number {
    return this.nodes.filter(({ links, has }) => links.size > 0 && has.has(batchOf(n).id)).length;
  }

  /** How many members anything from there can reach. */
  reachedFrom(self: number): number {
    const reached = new Set([self]);
    for (const member of reached) for (const peer of this.nodes[member]?.links ?? []) reached.add(peer);
    return reached.size;
  }

  run(forMs: number): void {
    const untilMs = this.nowMs + forMs;
    for (let tickMs = this.nowMs; tickMs <= untilMs; tickMs += 50)
      this.#heap.push(tickMs, () => {
        for (const { broadcast } of this.nodes) broadcast.tick(this.nowMs);
      });
    while (this.#heap.nextMs <= untilMs) {
      const event = this.#heap.pop();
      if (event === undefined) break;
      this.nowMs = event.atMs;
      event.run();
    }
    this.nowMs = untilMs;
  }

  #send(from: number, to: number, message: SyncMessage): void {
    if (message.type === 'push') this.pushes++;
    if (message.type === this.loses) return;
    this.#heap.push(this.nowMs + 10 + ((from * 7 + to) % 5), () => {
      if (this.nodes[to]?.links.has(from) === true) this.#take(to, idOf(from), message);
    });
  }
  #take(self: number, from: ReplicaId, message: SyncMessage): void {
    const node = this.nodes[self];
    if (node === undefined) return;
    const { broadcast, has } = node;
    if (message.type === 'push') {
      const batch = batchOf((message.batch[0] ?? 0) + 256 * (message.batch[1] ?? 0), message.batch[2]);
      const isNews = !has.has(batch.id);
      broadcast.came(from, batch, isNews);
      has.add(batch.id);
      if (isNews) broadcast.admitted(batch, from);
    } else if (message.type === 'have') broadcast.named(from, message.keys);
    else if (message.type === 'graft') broadcast.grafted(from, message.keys);
    else if (message.type === 'prune') broadcast.pruned(from, message.author);
  }
}

/** The first rule that is broken, and the seed that broke it; undefined if none is. */
export function hunt(seeds: number): string | undefined {
  for (let seed = 1; seed <= seeds; seed++) {
    const broken =
      breaks(new Ring(40, seed), new SeededRandom(`torn ${String(seed)}`)) ??
      breaksWithTypists(new Ring(20, seed));
    if (broken !== undefined) return `${broken}, seed ${String(seed)}`;
  }
  return undefined;
}

/** Six write at the same instant, again and again. Nobody may need a repair, nor get a batch twice. */
export function breaksWithTypists(ring: Ring): string | undefined {
  const authors = [0, 3, 6, 9, 12, 15];
  // The first batches cross every link, except back to where they came from.
  const floodPushes = ring.nodes.reduce((sum, { links }) => sum + links.size - 1, 1);
  ring.loses = 'graft';
  for (let round = 1; round <= 3; round++) {
    ring.pushes = 0;
    for (const author of authors) ring.write(author, 100 * round + author);
    ring.run(300);
    if (ring.pushes > authors.length * floodPushes) return 'SYNC70: it went back to its sender';
    if (authors.some(author => ring.holders(100 * round + author) < ring.nodes.length))
      return 'SYNC70: typists have cut a tree';
  }
  return ring.pushes === authors.length * (ring.nodes.length - 1)
    ? undefined
    : 'SYNC70: it came more than once';
}

function breaks(ring: Ring, random: SeededRandom): string | undefined {
  let n = 0;
  const spread = (forMs: number): number => {
    ring.pushes = 0;
    ring.write(0, ++n);
    ring.run(forMs);
    return ring.holders(n);
  };
  const healedMs = 30 * (nameAfterMs + graftAfterMs);
  // Some have the first batch by their clocks already. A member that pushes it to them does so in vain, and
  // is pruned.
  for (let known = 0; known < 8; known++) ring.nodes[1 + random.below(39)]?.has.add(batchOf(1).id);
  spread(healedMs);
  for (let k = 0; k < 2; k++) if (spread(healedMs) < 40) return 'SYNC70: some never heard of it';
  if (spread(2000) < 40 || ring.pushes > 39) return 'SYNC70: it came more than once';
  // Kills a fifth of them at once, never two neighbours on the ring.
  const first = 1 + random.below(4);
  for (let member = first; member < 40; member += 5) ring.kill(member);
  const left = ring.reachedFrom(0);
  for (let k = 0; k < 2; k++)
    if (spread(healedMs) < left) return 'SYNC71: a torn tree has not grown together';
  ring.loses = 'graft';
  if (spread(2000) < left) return 'SYNC71: what was asked for is no branch of the tree';
  return ring.pushes < left ? undefined : 'SYNC70: it came more than once after a tear';
}
