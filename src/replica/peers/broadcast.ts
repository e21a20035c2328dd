/**
 * How a batch crosses an overlay in which not everyone is linked with everyone. Plumtree (Leitão,
 * Pereira, Rodrigues, *Epidemic Broadcast Trees*, 2007), rules SYNC70–SYNC75 in src/sync/SPEC.md.
 *
 * If everyone passed everything on, each batch would cross every link twice. Passing it on by
 * clocks alone costs seconds per hop. So each neighbour is **eager** or **lazy**:
 *
 *     first time     pass it on to the eager, name it to the lazy; its sender is our parent
 *     once more      its sender is asked to treat us as lazy, unless it is our parent
 *     named only     ask for it a while later, if it has not come; who named it pushes again
 *
 * The links on which nothing comes twice form a tree, and the others repair it. Clocks find what is
 * lost all the same.
 *
 * Departures. The paper has one tree for all authors. But concurrent batches cross on different
 * links and prune those, so a few typists cut a shared tree into pieces. Here each author has a tree,
 * which also follows the fastest paths from that author.
 *
 * Up to `fullMeshMax` members nothing is passed on: each author has a link with everyone.
 */
import type { ReplicaId } from '../../base/ids.ts';
import { knownPeersMax, recentBatchesMax } from '../../base/limits.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Short } from '../../sync/merkle-messages.ts';
import { shortOf } from '../../sync/merkle-walk.ts';
import type { SyncMessage } from '../../sync/messages.ts';

/**
 * Names for one lazy neighbour gather for this long: the batches themselves are on their way along
 * the tree.
 */
export const nameAfterMs = 100;
/**
 * We ask for a named batch that has not come within two round trips, and within these bounds. Every
 * later key builds on a missing one, so the whole page waits meanwhile.
 */
const graftAfterMsMin = 150;
export const graftAfterMs = 500;
/** We then ask the next peer that named it, a round trip later. */
export const graftAgainMs = 300;

export interface BroadcastContext {
  nowMs(): number;
  /** Whether there are more members than links. If not, nothing is passed on. */
  isCrowd(): boolean;
  /** The members of the active view that have a link. */
  neighbours(): Iterable<ReplicaId>;
  roundTripMsTo(peer: ReplicaId): number | undefined;
  send(peer: ReplicaId, message: SyncMessage): void;
}

interface Missing {
  /** Peers that named it and that we have not asked. */
  readonly namedBy: ReplicaId[];
  dueMs: number;
}

/** Our node in one author's tree. */
interface Tree {
  /** The neighbour that was first with the author's last batch. It is never pruned. */
  parent: ReplicaId | undefined;
  /** Neighbours that get this author's batches from somebody else. */
  readonly lazy: Set<ReplicaId>;
}

export class Broadcast {
  readonly #context: BroadcastContext;
  /** By author, the least recently used first. Without one, every neighbour is eager. */
  readonly #trees = new Map<ReplicaId, Tree>();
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

  /** The peers that get a batch of this author at once. */
  eager(author: ReplicaId): ReplicaId[] {
    return [...this.#context.neighbours()].filter(peer => peer !== author && !this.#isLazy(peer, author));
  }

  /** A link has joined or left the overlay. A new one begins eager: it may hold two halves together. */
  resetNeighbour(peer: ReplicaId): void {
    this.#names.delete(peer);
    for (const tree of this.#trees.values()) {
      tree.lazy.delete(peer);
      if (tree.parent === peer) tree.parent = undefined;
    }
  }

  /** Our own batch has been pushed to the eager neighbours. */
  pushedOwn(batch: Batch): void {
    this.#remember(shortOf(batch.id), batch);
    if (this.#context.isCrowd()) this.#name(batch, undefined);
  }

  /** `peer` pushed a batch. `isNews`: we did not have it. */
  came(peer: ReplicaId, { id, replicaId: author }: Batch, isNews: boolean): void {
    const key = shortOf(id);
    this.#missing.delete(key);
    const isFirst = isNews && !this.#recent.has(key);
    if (isFirst) this.#remember(key, undefined);
    if (!this.#context.isCrowd()) return;
    const tree = this.#treeOf(author);
    if (isFirst) tree.parent = peer;
    const isRedundant = tree.parent !== undefined && tree.parent !== peer;
    if (isRedundant) this.#context.send(peer, { type: 'prune', author });
  }

  /** The signature of a pushed batch holds. */
  admitted(batch: Batch, from: ReplicaId): void {
    const key = shortOf(batch.id);
    // Clocks pass on what was asked for by clock: it may be a whole history.
    if (!this.#recent.has(key) || this.#recent.get(key) !== undefined) return;
    this.#recent.set(key, batch);
    if (!this.#context.isCrowd()) return;
    for (const peer of this.eager(batch.replicaId))
      if (peer !== from) this.#context.send(peer, { type: 'push', batch: batch.bytes });
    this.#name(batch, from);
  }
  /** The signature does not hold: `from` is no parent to wait for. */
  forged({ id, replicaId: author }: Batch, from: ReplicaId): void {
    if (this.#recent.get(shortOf(id)) === undefined) this.#recent.delete(shortOf(id));
    const tree = this.#treeOf(author);
    tree.lazy.add(from);
    if (tree.parent === from) tree.parent = undefined;
  }

  /** `peer` has these batches. */
  named(peer: ReplicaId, keys: readonly Short[]): void {
    const roundTripMs = this.#context.roundTripMsTo(peer) ?? Infinity;
    const waitMs = Math.min(graftAfterMs, Math.max(graftAfterMsMin, 2 * roundTripMs));
    for (const key of keys) {
      if (this.#recent.has(key)) continue;
      const missing = this.#missing.get(key);
      if (missing !== undefined) {
        if (!missing.namedBy.includes(peer)) missing.namedBy.push(peer);
      } else if (this.#missing.size < recentBatchesMax)
        this.#missing.set(key, { namedBy: [peer], dueMs: this.#context.nowMs() + waitMs });
    }
  }
  /** `peer` wants these, and all that comes from their authors. */
  grafted(peer: ReplicaId, keys: readonly Short[]): void {
    for (const key of keys) {
      const batch = this.#recent.get(key);
      if (batch === undefined) continue;
      this.#trees.get(batch.replicaId)?.lazy.delete(peer);
      this.#context.send(peer, { type: 'push', batch: batch.bytes });
    }
  }
  pruned(peer: ReplicaId, author: ReplicaId): void {
    this.#treeOf(author).lazy.add(peer);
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
      this.#context.send(peer, { type: 'graft', keys: keys.sort() });
    }
  }

  #isLazy(peer: ReplicaId, author: ReplicaId): boolean {
    return this.#trees.get(author)?.lazy.has(peer) === true;
  }

  #treeOf(author: ReplicaId): Tree {
    const tree = this.#trees.get(author) ?? { parent: undefined, lazy: new Set() };
    setNewest(this.#trees, author, tree, knownPeersMax);
    return tree;
  }

  #name({ id, replicaId: author }: Batch, except: ReplicaId | undefined): void {
    for (const peer of this.#context.neighbours()) {
      if (peer === except || !this.#isLazy(peer, author)) continue;
      const keys = this.#names.get(peer) ?? new Set();
      this.#names.set(peer, keys.add(shortOf(id)));
      this.#namesDueMs = Math.min(this.#namesDueMs, this.#context.nowMs() + nameAfterMs);
    }
  }

  #remember(key: Short, batch: Batch | undefined): void {
    setNewest(this.#recent, key, batch, recentBatchesMax);
  }
}

/** Makes `key` the newest entry, and evicts the oldest beyond `sizeMax`. */
function setNewest<Key, Value>(map: Map<Key, Value>, key: Key, value: Value, sizeMax: number): void {
  map.delete(key);
  map.set(key, value);
  if (map.size <= sizeMax) return;
  const [oldest = key] = map.keys();
  map.delete(oldest);
}
