/**
 * Replicas of our device that speak as the member that we are. A copied profile has our keys and
 * our rows: once its log has parted from ours it is a replica of its own, and still the same
 * member. Only our device key makes our number, so a peer that says it is such a copy, or a tab
 * whose seat we have taken and whose last words are still on their way: that one's link ends within
 * a moment.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { GroupHost } from './config.ts';
import { encodeStanding, type Standing } from './messages.ts';

/** How long after its end a tab may still be heard. */
const lastWordsMs = 1000;

export class Doubles {
  readonly #host: Pick<GroupHost, 'clock' | 'reached' | 'emit'>;
  /** Since when each has been heard. */
  readonly #heard = new Map<ReplicaId, number>();

  constructor(host: Pick<GroupHost, 'clock' | 'reached' | 'emit'>) {
    this.#host = host;
  }

  /** On its own link: what a neighbour passes on may be old. */
  heard(peer: ReplicaId): void {
    if (!this.#heard.has(peer)) this.#heard.set(peer, this.#host.clock.monotonicMs());
  }

  /** Whether one of them is there, and no tab that has ended. */
  get isThere(): boolean {
    if (this.#heard.size === 0) return false;
    const nowMs = this.#host.clock.monotonicMs();
    for (const { replicaId, isConnected, through } of this.#host.reached()) {
      const heardMs = this.#heard.get(replicaId);
      if (isConnected && through === undefined && heardMs !== undefined && nowMs - heardMs >= lastWordsMs)
        return true;
    }
    return false;
  }

  /** We give the number up. They have to as well, and may not have heard it from us yet. */
  tell(standing: Standing): void {
    const bytes = encodeStanding(standing);
    for (const { replicaId, linkId, through } of this.#host.reached())
      if (through === undefined && this.#heard.has(replicaId))
        this.#host.emit({ type: 'send', linkId, lane: 'data', bytes });
    this.#heard.clear();
  }
}
