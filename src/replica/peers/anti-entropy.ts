/**
 * Anti-entropy with Merkle trees (Demers et al. 1987; as in Dynamo): finds the differences that version
 * vectors cannot show. After a fork, or after a store has lost batches, two replicas may have equal clocks
 * and hold different batches. Then their Merkle roots differ, a walk down both trees (`sync/merkle-walk.ts`)
 * finds what is missing, and we request that by id. SPEC.md in src/sync: SYNC50–SYNC52.
 *
 * A walk is needed only if the clocks show nothing missing. So it begins in three cases: clocks are equal and
 * roots are not; a batch has arrived whose predecessor differs from ours; or a batch waits for something that
 * nobody's clock shows. Nothing is trusted: what arrives is decoded, hashed and verified like any other
 * batch.
 */
import { backoffMs } from '../../base/backoff.ts';
import { toHex } from '../../base/bytes.ts';
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import { merkleKeysMax } from '../../base/limits.ts';
import { covers, type ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import { type MerkleItem, type Short } from '../../sync/merkle-messages.ts';
import type { MerkleTree } from '../../sync/merkle-tree.ts';
import { answerWalk, beginDifferent, keysOf, shortOf } from '../../sync/merkle-walk.ts';
import { rootBytes, type SyncMessage } from '../../sync/messages.ts';
import { requestTimeoutMs } from './requests.ts';
import { headsRootOf, type Past } from './past.ts';
import type { Crypto } from '../../base/ports.ts';
import type { Link } from './peers.ts';
import type { History } from '../history/history.ts';

/**
 * While walks on a link find something, they begin at most this often. While they find nothing,
 * they become rarer, down to the second value.
 */
const walkBackoff = { firstMs: 2000, maxMs: 60_000 };
/**
 * We ask for the missing parts of a waiting batch by clocks first. After this time they have not
 * helped.
 */
const stuckAfterMs = 1000;
/** Ids in one request. The next ones are asked for when these have come. */
const wantKeysMax = 256;
/** Bytes in one answer. What does not fit is asked for again. */
const wantedBytesMax = 1024 * 1024;

export interface AntiEntropyContext {
  readonly replicaId: ReplicaId;
  readonly log: BatchLog;
  readonly past: Past;
  readonly heads: ReadonlySet<BatchId>;
  readonly crypto: Crypto;
  readonly durable: ReadonlyVectorClock;
  /** The ids of what `durable` covers. */
  readonly merkleTree: MerkleTree;
  readonly history?: () => History | undefined;
  readonly isUnpacking?: (peer: ReplicaId | undefined) => boolean;
  readonly upByPeer: ReadonlyMap<ReplicaId, Link>;
  readonly nowMs: () => number;
  readonly sendData: (link: Link, message: SyncMessage) => void;
  /** As `History.give`. */
  readonly give: (link: Link, logIndexes: readonly number[]) => void;
}

/** What a link is fetching after a walk. */
interface Fetching {
  /** Not asked for yet. */
  readonly left: Set<Short>;
  /** Asked for, and not here yet. */
  readonly asked: Set<Short>;
  touchedMs: number;
}

/** When walks on one link may begin. */
interface Walks {
  nextMs: number;
  count: number;
}

export class AntiEntropy {
  readonly #context: AntiEntropyContext;
  readonly #walks = new WeakMap<Link, Walks>();
  readonly #fetching = new Map<Link, Fetching>();

  #waiting: { readonly id: BatchId; readonly sinceMs: number } | undefined;

  constructor(context: AntiEntropyContext) {
    this.#context = context;
  }

  /** The first bytes of our root, which we send with a whole clock. */
  root(): Uint8Array {
    const { history, log, merkleTree, crypto, heads } = this.#context;
    const root =
      history?.()?.summary.root() ?? (log.floor ? headsRootOf(crypto, heads) : merkleTree.root.hash());
    return root.subarray(0, rootBytes);
  }
  isRoot(root: Uint8Array): boolean {
    return this.#context.history?.()?.summary.isRoot(root) ?? toHex(this.root()) === toHex(root);
  }
  /**
   * Undefined while the tree of a long log is being built. A later walk finds it ready. Readers take no part:
   * their logs have no forks, and a tree would show them the ids from below the floor.
   */
  #tree(link: Link): MerkleTree | undefined {
    if (!this.#context.past.isSharedWith(link)) return undefined;
    const history = this.#context.history?.();
    return history === undefined ? this.#context.merkleTree : history.summary.tree();
  }

  tick(nowMs: number): void {
    for (const [link, { touchedMs }] of this.#fetching) {
      const isUp = link.peer !== undefined && this.#context.upByPeer.get(link.peer) === link;
      // The next walk finds again what is given up, here or elsewhere.
      const isSilent = nowMs - touchedMs > requestTimeoutMs && nowMs >= link.busyUntilMs;
      if (!isUp || isSilent) this.#fetching.delete(link);
    }
  }

  /**
   * A whole clock has arrived, with the root over what it covers. If the clocks are equal and the roots
   * differ, both sides notice it, and the one with the lower replica id begins.
   */
  onClock(link: Link, peer: ReplicaId, clock: ReadonlyVectorClock, root: Uint8Array): void {
    const { durable, replicaId } = this.#context;
    if (this.#isStuck()) this.#begin(link);
    if (replicaId > peer || !covers(clock, durable) || !covers(durable, clock)) return;
    if (!this.isRoot(root)) this.#begin(link);
  }

  /**
   * A batch has waited for a while. Clocks do not show what it waits for, or that would have come.
   */
  #isStuck(): boolean {
    const id = this.#context.log.longestWaiting;
    const nowMs = this.#context.nowMs();
    if (id !== this.#waiting?.id) this.#waiting = id && { id, sinceMs: nowMs };
    return this.#waiting !== undefined && nowMs - this.#waiting.sinceMs >= stuckAfterMs;
  }

  /** This peer sent a batch whose predecessor is unknown, in a log that we know: that log has forked. */
  forked(peer: ReplicaId): void {
    const link = this.#context.upByPeer.get(peer);
    if (link !== undefined) this.#begin(link);
  }

  /** Starts a walk, because the exchange of heads and changed entries has not shown what differs. */
  walk(link: Link): void {
    this.#begin(link);
  }

  #begin(link: Link): void {
    const nowMs = this.#context.nowMs();
    // What we lack has come, and waits for the code that reads packs.
    if (this.#context.isUnpacking?.(link.peer) === true && !this.#context.history?.()) return;
    const walks = this.#walks.get(link) ?? { nextMs: -Infinity, count: 0 };
    const held = this.#tree(link);
    if (held === undefined || nowMs < walks.nextMs || this.#fetching.has(link)) return;
    this.#walks.set(link, { nextMs: nowMs + backoffMs(walkBackoff, walks.count), count: walks.count + 1 });
    this.#context.sendData(link, { type: 'merkle', items: beginDifferent(held) });
  }

  /** One step of a walk, ours or theirs. */
  step(link: Link, items: readonly MerkleItem[]): void {
    if (items.length === 0) return;
    const [{ sendData }, held] = [this.#context, this.#tree(link)];
    if (held === undefined) return;
    const answer = answerWalk(held, items);
    sendData(link, { type: 'merkle', items: answer.items });
    this.#fetch(link, answer.lacks);
  }

  #fetch(link: Link, lacks: readonly Short[]): void {
    if (lacks.length === 0) return;
    const fetching: Fetching = this.#fetching.get(link) ?? {
      left: new Set(),
      asked: new Set(),
      touchedMs: this.#context.nowMs(),
    };
    this.#fetching.set(link, fetching);
    for (const key of lacks)
      if (fetching.left.size < merkleKeysMax && !fetching.asked.has(key)) fetching.left.add(key);
    if (fetching.asked.size === 0) this.#want(link, fetching);
  }

  #want(link: Link, fetching: Fetching): void {
    for (const key of fetching.left) {
      if (fetching.asked.size >= wantKeysMax) break;
      fetching.left.delete(key);
      fetching.asked.add(key);
    }
    if (fetching.asked.size === 0) this.#fetching.delete(link);
    else this.#context.sendData(link, { type: 'want', keys: [...fetching.asked].sort() });
  }

  /** A batch has come on this link. */
  came(link: Link, id: BatchId): void {
    const fetching = this.#fetching.get(link);
    if (fetching?.asked.delete(shortOf(id)) !== true) return;
    fetching.touchedMs = this.#context.nowMs();
    // The walk found something, so the backoff starts over.
    this.#walks.set(link, { nextMs: -Infinity, count: 0 });
    if (fetching.asked.size === 0) this.#want(link, fetching);
  }

  /**
   * The peer lacks these batches. We send them in our order of delivery, so that what they build on
   * comes first.
   */
  give(link: Link, keys: readonly Short[]): void {
    const [{ log }, held] = [this.#context, this.#tree(link)];
    if (held === undefined) return;
    const wanted = keysOf(held, keys)
      .flatMap(key => log.logIndexOf(key as BatchId) ?? [])
      .sort((a, b) => a - b);
    let total = 0;
    const tooMany = wanted.findIndex(logIndex => (total += log.at(logIndex).length) > wantedBytesMax);
    this.#context.give(link, tooMany === -1 ? wanted : wanted.slice(0, tooMany));
  }
}
