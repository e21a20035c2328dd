/**
 * The summary of its disk that a replica with a long log sends to peers (PACK8).
 *
 * Updating a Merkle root takes the full ids of a bucket, which lie in up to sixteen packs (compressed runs of
 * batches on the disk). But the disk holds a causally closed set, so a hash of its heads identifies it just
 * as well. The tree is built only to find where two sets differ, and for peers that know no other root.
 */
import { equalBytes } from '../../base/bytes.ts';
import { stateHash } from '../../clocks/state-hash.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import { hashInSteps } from '../../sync/merkle-nodes.ts';
import { MerkleTree } from '../../sync/merkle-tree.ts';
import { headsRootOf } from '../peers/past.ts';
import type { HistoryPort } from './history-port.ts';
import type { DiskSummary } from './history.ts';

/** A tree takes forty bytes a batch, so it is dropped once nobody has needed it for this long. */
const treeIdleMs = 600_000;

export interface SummaryContext {
  readonly port: HistoryPort;
  /** For each log with unverified batches, the first of them. */
  readonly unverifiedFrom: () => ReadonlyVectorClock | undefined;
  /** Packs are adding to the log, or its index is still loading. */
  readonly isReceiving: () => boolean;
  /** A linked peer compares Merkle roots only. */
  readonly needsMerkleRoot: () => boolean;
}

interface Digest {
  readonly root: Uint8Array;
  readonly hash: Uint8Array;
}

export class Summary implements DiskSummary {
  count = 0;
  /** The ids of the first `count` batches. Its owner fills it. */
  building: { readonly tree: MerkleTree; count: number } | undefined;
  readonly #context: SummaryContext;
  #treeUsedMs = 0;
  #cache:
    | { key: string; clock: ReadonlyVectorClock; heads: Digest; withheld?: Digest; merkle?: Digest }
    | undefined;

  constructor(context: SummaryContext) {
    this.#context = context;
  }

  get clock(): ReadonlyVectorClock {
    return this.#current.clock;
  }
  root(): Uint8Array {
    return this.#announced.root;
  }
  hash(): Uint8Array {
    return this.#announced.hash;
  }
  isRoot(root: Uint8Array): boolean {
    return this.#matches(digest => equalBytes(digest.root.subarray(0, root.length), root));
  }
  isHash(hash: Uint8Array): boolean {
    return this.#matches(digest => equalBytes(digest.hash, hash));
  }

  tree(): MerkleTree | undefined {
    const { config } = this.#context.port;
    // While history is arriving, batches wait and roots differ for that reason alone.
    if (!this.#context.isReceiving()) this.building ??= { tree: new MerkleTree(config.crypto), count: 0 };
    this.#treeUsedMs = config.clock.monotonicMs();
    return this.building?.count === this.count ? this.building.tree : undefined;
  }

  *hashTree(): Generator<void, void> {
    if (this.building) yield* hashInSteps(this.building.tree.root);
  }

  tick(nowMs: number): void {
    if (this.building?.count !== this.count || this.#context.needsMerkleRoot()) this.#treeUsedMs = nowMs;
    if (nowMs - this.#treeUsedMs > treeIdleMs) this.building = undefined;
  }

  #matches(test: (digest: Digest) => boolean): boolean {
    return test(this.#current.heads) || (this.#merkle !== undefined && test(this.#merkle));
  }

  get #announced(): Digest {
    const current = this.#current;
    // A root that no set has, so that nobody concludes that we hold what they do.
    if (current.clock !== this.#context.port.writeQueue.durable)
      return (current.withheld ??= this.#digest(new Uint8Array(32), current.clock));
    return (this.#context.needsMerkleRoot() ? this.#merkle : undefined) ?? current.heads;
  }

  get #merkle(): Digest | undefined {
    if (this.building?.count !== this.count) return undefined;
    return (this.#current.merkle ??= this.#digest(this.building.tree.root.hash()));
  }

  get #current() {
    const { port, unverifiedFrom } = this.#context;
    const key = [this.count, port.log.splits, unverifiedFrom()?.size].join();
    if (this.#cache?.key !== key) {
      const root = headsRootOf(port.config.crypto, port.writeQueue.heads);
      this.#cache = { key, clock: this.#verifiedClock(), heads: this.#digest(root) };
    }
    return this.#cache;
  }

  #digest(root: Uint8Array, clock: ReadonlyVectorClock = this.#context.port.writeQueue.durable): Digest {
    return { root, hash: stateHash(this.#context.port.config.crypto, clock, root) };
  }

  /** Each log up to its first unverified batch. */
  #verifiedClock(): ReadonlyVectorClock {
    const { port, unverifiedFrom } = this.#context;
    const { durable } = port.writeQueue;
    const ends = unverifiedFrom();
    if (ends === undefined) return durable;
    const clock = new Map(durable);
    for (const [name, count] of durable) {
      const end = Math.min(count, ends.get(port.log.authorOf(name)) ?? Infinity);
      if (end > (port.log.branchNamed(name)?.base ?? 0)) clock.set(name, end);
      else clock.delete(name);
    }
    return clock;
  }
}
