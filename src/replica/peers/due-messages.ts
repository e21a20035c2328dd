/**
 * Some messages may wait a little, so that many of them become one: acknowledgements of what our disk has,
 * and our caret's position. This file decides when each is due, and for whom; the exchange sends them.
 */
import type { ReplicaId } from '../../base/ids.ts';

/**
 * Acknowledgements follow a transaction of the write queue, which has already gathered a burst. The author is
 * acknowledged this soon.
 */
export const acknowledgeEveryMs = 20;
/**
 * Everyone else is notified this often. While eight people write together, notifying all of them at once
 * would be most of the traffic.
 */
const gossipEveryMs = 1000;
/** In a burst of caret moves, presence is sent this often. */
const presenceEveryMs = 80;
/**
 * Others know from the text where typing has left a caret, so we send it only once the typing pauses for this
 * long.
 */
const typedPresenceMs = 400;
/** If the typing goes on, we send it after this time, for peers that did not know where it began. */
const typedPresenceMsMax = 2000;

/** Logs whose durable end has moved. */
export class AcknowledgementsDue {
  readonly #forAuthors = new Set<ReplicaId>();
  readonly #forAll = new Set<ReplicaId>();
  #authorsAtMs = Infinity;
  #allAtMs = Infinity;

  nextDueMs(): number {
    return Math.min(this.#authorsAtMs, this.#allAtMs);
  }

  add(replicaIds: Iterable<ReplicaId>, nowMs: number): void {
    for (const replicaId of replicaIds) {
      this.#forAuthors.add(replicaId);
      this.#forAll.add(replicaId);
    }
    this.#authorsAtMs = Math.min(this.#authorsAtMs, nowMs + acknowledgeEveryMs);
    this.#allAtMs = Math.min(this.#allAtMs, nowMs + gossipEveryMs);
  }

  /** The logs whose authors should be acknowledged now, each for its own. */
  drainForAuthors(nowMs: number): readonly ReplicaId[] {
    if (nowMs < this.#authorsAtMs) return [];
    this.#authorsAtMs = Infinity;
    return taken(this.#forAuthors);
  }

  /** The logs that should be acknowledged to everyone now. */
  drainForAll(nowMs: number): readonly ReplicaId[] {
    if (nowMs < this.#allAtMs) return [];
    this.#allAtMs = Infinity;
    return taken(this.#forAll);
  }
}

function taken(set: Set<ReplicaId>): readonly ReplicaId[] {
  const all = [...set];
  set.clear();
  return all;
}

/** When our own presence goes out. */
export class PresenceDue {
  #atMs = Infinity;
  #sentMs = -Infinity;
  /** Somebody moved a caret, and that waits to be sent: typing does not put it off. */
  #moved = false;

  nextDueMs(): number {
    return this.#atMs;
  }

  /**
   * Our name or caret changed. We gather changes, so that typing sends its text first and its caret
   * after.
   */
  changed(how: 'moved' | 'typed', nowMs: number): void {
    const soonest = Math.max(nowMs + presenceEveryMs / 2, this.#sentMs + presenceEveryMs);
    if (how === 'moved') {
      this.#atMs = Math.min(this.#atMs, soonest);
      this.#moved = true;
    } else if (!this.#moved) {
      this.#atMs = Math.max(soonest, Math.min(nowMs + typedPresenceMs, this.#sentMs + typedPresenceMsMax));
    }
  }

  /** Whether it goes out now. */
  drain(nowMs: number): boolean {
    if (nowMs < this.#atMs) return false;
    this.#atMs = Infinity;
    this.#moved = false;
    this.#sentMs = nowMs;
    return true;
  }
}
