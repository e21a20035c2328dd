/**
 * Recovers the end of our own log after an unclean stop. The disk may have lost it: a cache lied, or a
 * profile was restored from a copy. If we then went on writing, we would use sequence numbers twice, which is
 * a fork.
 *
 * So a replica **asks first** if it was not closed in order and others know its log. None of its edits
 * becomes a batch until every linked peer has sent a whole clock. If a peer has more of the log, we fetch
 * those batches. They are ours, but this disk did not write them, so the head stays where it was. The tab
 * continues in a new log, its next incarnation (`openReplica`), since an absent peer may have still more. A
 * replica that is alone waits a moment and then writes. What turns up later is a fork, and both branches are
 * kept.
 *
 * The app lets nobody write while `isRecovering`. Anything written all the same waits.
 */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Link } from '../peers/peers.ts';

/**
 * Counted from opening. Links take about a second; a person who is offline should not wait long.
 */
export const askWithinMs = 2000;
/** Counted from opening, if somebody is in the room. A link through the server takes over three seconds. */
const linkWithinMs = 6000;
/** Counted from opening, if a peer was found to know more. */
export const recoverWithinMs = 10_000;

export interface RecoveryContext {
  readonly ownId: ReplicaId;
  readonly clock: () => ReadonlyVectorClock;
  readonly links: () => Iterable<Link>;
  readonly nowMs: () => number;
  readonly expectsLink?: (() => boolean) | undefined;
}

export class Recovery {
  readonly #context: RecoveryContext;
  #openedMs = 0;
  readonly #recovered = new Set<BatchId>();
  #asks = false;

  constructor(context: RecoveryContext) {
    this.#context = context;
  }

  /** The stop was unclean, and others know our log. */
  ask(): void {
    this.#asks = true;
    this.#openedMs = this.#context.nowMs();
  }

  get isRecovering(): boolean {
    this.#asks &&= this.#isUnanswered();
    return this.#asks;
  }

  /** There is nobody to ask. */
  nobodyThere(): void {
    this.#asks = false;
  }

  /** A peer has sent a batch of our own log. */
  noteRecovered(id: BatchId): void {
    this.#recovered.add(id);
  }
  isRecovered(id: BatchId): boolean {
    return this.#recovered.has(id);
  }
  get takenBack(): ReadonlySet<BatchId> {
    return this.#recovered;
  }

  #isUnanswered(): boolean {
    const { ownId, clock, nowMs } = this.#context;
    const sinceMs = nowMs() - this.#openedMs;
    const links = [...this.#context.links()].filter(({ peer }) => peer !== undefined);
    const heard = links.filter(({ resyncing }) => !resyncing);
    const own = clock().get(ownId) ?? 0;
    if (heard.some(link => (link.clock.get(ownId) ?? 0) > own)) return sinceMs < recoverWithinMs;
    if (heard.length === 0 && this.#context.expectsLink?.() === true) return sinceMs < linkWithinMs;
    return (heard.length === 0 || heard.length < links.length) && sinceMs < askWithinMs;
  }
}
