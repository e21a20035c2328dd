/**
 * How a batch crosses an overlay in which not everyone is linked with everyone. Plumtree (Leitão,
 * Pereira, Rodrigues, *Epidemic Broadcast Trees*, 2007), rules SYNC70–SYNC75 in src/sync/SPEC.md.
 *
 * If everyone passed everything on, each batch would cross every link twice. Passing it on by
 * clocks alone costs seconds per hop. So each neighbour is **eager** or **lazy**:
 *
 *     first time     pass it on to the eager, name it to the lazy; its sender is eager
 *     once more      its sender is lazy, and is asked to treat us as lazy
 *     named only     ask for it a while later, if it has not come; who named it is eager again
 *
 * The links on which nothing comes twice form a tree, and the others repair it. Clocks find what is
 * lost all the same.
 *
 * Departures. There is one tree for all authors, as in the paper, but without its optimization by
 * hops. And up to `fullMeshMax` members nothing is passed on: each author has a link with everyone.
 */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import { recentBatchesMax } from '../../base/limits.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Short } from '../../sync/merkle-messages.ts';
import { shortOf } from '../../sync/merkle-walk.ts';
import type { SyncMessage } from '../../sync/messages.ts';

/**
 * Names for one lazy neighbour gather for this long: the batches themselves are on their way along
 * the tree.
 */
export const nameAfterMs = 100;
/** If a named batch has not come by then, we ask for it: some hops take this long. */
export const graftAfterMs = 500;
/** We then ask the next peer that named it, a round trip later. */
export const graftAgainMs = 300;

export interface BroadcastContext {
  nowMs(): number;
  /** Whether there are more members than links. If not, nothing is passed on. */
  isCrowd(): boolean;
  /** The members of the active view that have a link. */
  neighbours(): Iterable<ReplicaId>;
  send(peer: ReplicaId, message: SyncMessage): void;
}

interface Missing {
  /** Peers that named it and that we have not asked. */
  readonly namedBy: ReplicaId[];
  dueMs: number;
}

export class Broadcast {
  readonly #context: BroadcastContext;
  readonly #lazy = new Set<ReplicaId>();
  /** Recent batches, oldest first; undefined while the signature is being checked. */
  readonly #recent = new Map<Short, Batch | undefined>();
  readonly #missing = new Map<Short, Missing>();
  /** By lazy neighbour: what we will name to it. */
  readonly #names = new Map<ReplicaId, Set<Short>>();
  #namesDueMs = Infinity;

  constructor(context: BroadcastContext) {
    this.#context = context;
  }

  nextDueMs(): number {
    let dueMs = this.#namesDueMs;
    for (const missing of this.#missing.values()) dueMs = Math.min(dueMs, missing.dueMs);
    return dueMs;
  }

  /** The peers that get a batch at once. */
  eager(): ReplicaId[] {
    return [...this.#context.neighbours()].filter(peer => !this.#lazy.has(peer));
  }

  /** A new link begins eager: it may be the one that holds two halves together. */
  neighbourUp(peer: ReplicaId): void {
    this.#lazy.delete(peer);
  }
  neighbourDown(peer: ReplicaId): void {
    this.#lazy.delete(peer);
    this.#names.delete(peer);
  }

  /** Our own batch has been pushed to the eager neighbours. */
  pushedOwn(batch: Batch): void {
    this.#remember(shortOf(batch.id), batch);
    if (this.#context.isCrowd()) this.#name(shortOf(batch.id), undefined);
  }

  /** `peer` pushed a batch. `isNews`: we did not have it. */
  came(peer: ReplicaId, id: BatchId, isNews: boolean): void {
    const key = shortOf(id);
    this.#missing.delete(key);
    if (isNews && !this.#recent.has(key)) {
      this.#remember(key, undefined);
      this.#lazy.delete(peer);
      return;
    }
    if (!this.#context.isCrowd() || this.#lazy.has(peer)) return;
    this.#lazy.add(peer);
    this.#context.send(peer, { type: 'prune' });
  }

  /** The signature of a pushed batch holds. */
  admitted(batch: Batch, from: ReplicaId): void {
    const key = shortOf(batch.id);
    // Clocks pass on what was asked for by clock: it may be a whole history.
    if (!this.#recent.has(key) || this.#recent.get(key) !== undefined) return;
    this.#recent.set(key, batch);
    if (!this.#context.isCrowd()) return;
    for (const peer of this.eager())
      if (peer !== from) this.#context.send(peer, { type: 'push', batch: batch.bytes });
    this.#name(key, from);
  }
  /** The signature does not hold: `from` is no parent to wait for. */
  forged(id: BatchId, from: ReplicaId): void {
    if (this.#recent.get(shortOf(id)) === undefined) this.#recent.delete(shortOf(id));
    this.#lazy.add(from);
  }

  /** `peer` has these batches. */
  named(peer: ReplicaId, keys: readonly Short[]): void {
    for (const key of keys) {
      if (this.#recent.has(key)) continue;
      const missing = this.#missing.get(key);
      if (missing !== undefined) {
        if (!missing.namedBy.includes(peer)) missing.namedBy.push(peer);
      } else if (this.#missing.size < recentBatchesMax)
        this.#missing.set(key, { namedBy: [peer], dueMs: this.#context.nowMs() + graftAfterMs });
    }
  }
  /** `peer` wants these, and all that comes. */
  grafted(peer: ReplicaId, keys: readonly Short[]): void {
    this.#lazy.delete(peer);
    for (const key of keys) {
      const batch = this.#recent.get(key);
      if (batch !== undefined) this.#context.send(peer, { type: 'push', batch: batch.bytes });
    }
  }
  pruned(peer: ReplicaId): void {
    this.#lazy.add(peer);
  }

  tick(nowMs: number): void {
    if (nowMs >= this.#namesDueMs) {
      this.#namesDueMs = Infinity;
      for (const [peer, keys] of this.#names)
        this.#context.send(peer, { type: 'have', keys: [...keys].sort() });
      this.#names.clear();
    }
    const wanted = new Map<ReplicaId, Short[]>();
    for (const [key, missing] of this.#missing) {
      if (nowMs < missing.dueMs) continue;
      missing.dueMs = nowMs + graftAgainMs;
      const peer = missing.namedBy.shift();
      if (peer === undefined) this.#missing.delete(key);
      else wanted.set(peer, [...(wanted.get(peer) ?? []), key]);
    }
    for (const [peer, keys] of wanted) {
      this.#lazy.delete(peer);
      this.#context.send(peer, { type: 'graft', keys: keys.sort() });
    }
  }

  #name(key: Short, except: ReplicaId | undefined): void {
    for (const peer of this.#context.neighbours()) {
      if (peer === except || !this.#lazy.has(peer)) continue;
      const keys = this.#names.get(peer) ?? new Set();
      this.#names.set(peer, keys.add(key));
      this.#namesDueMs = Math.min(this.#namesDueMs, this.#context.nowMs() + nameAfterMs);
    }
  }

  #remember(key: Short, batch: Batch | undefined): void {
    this.#recent.delete(key);
    this.#recent.set(key, batch);
    for (const [oldest] of this.#recent) {
      if (this.#recent.size <= recentBatchesMax) break;
      this.#recent.delete(oldest);
    }
  }
}
