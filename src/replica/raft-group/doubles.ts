/**
 * Detects other replicas of our device that use our member id. A copied profile has our keys and our stored
 * Raft state: once its log has forked from ours it is a replica of its own, but still the same Raft member.
 * Only our device key yields our member id. So a peer that claims it is either such a copy, or a tab whose
 * tab index we have taken over and whose last messages are still in flight. That tab's link ends within a
 * moment.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { RaftGroupHost } from './config.ts';
import { encodeMemberStatus, type MemberStatus } from './messages.ts';
import type { LinkId } from '../../net/transport.ts';

/** How long after its end a tab's messages may still arrive. */
const lastMessagesMs = 1000;

export class Doubles {
  readonly #host: Pick<RaftGroupHost, 'clock' | 'reached' | 'emit'>;
  /** When each one's first message arrived. */
  readonly #firstSeenMs = new Map<ReplicaId, number>();
  /**
   * The links that were up when we took the tab index over. A tab that thaws may still deliver old messages
   * on one (AGREE38).
   */
  readonly #earlierLinks = new Set<LinkId>();
  /** If this tab has just thawed, it learns of such links only after it has taken over, from its queued events. */
  readonly #earlierUntilMs: number;

  constructor(host: Pick<RaftGroupHost, 'clock' | 'reached' | 'emit'>, isTakenOver: boolean) {
    this.#host = host;
    this.#earlierUntilMs = isTakenOver ? host.clock.monotonicMs() + lastMessagesMs : -Infinity;
    if (isTakenOver) for (const { linkId } of host.reached()) this.#earlierLinks.add(linkId);
  }

  /** On its own link: what a neighbour passes on may be old. */
  received(peer: ReplicaId): void {
    const nowMs = this.#host.clock.monotonicMs();
    const link = [...this.#host.reached()].find(({ replicaId }) => replicaId === peer);
    if (link !== undefined && nowMs < this.#earlierUntilMs) this.#earlierLinks.add(link.linkId);
    if (link !== undefined && this.#earlierLinks.has(link.linkId)) return;
    if (!this.#firstSeenMs.has(peer)) this.#firstSeenMs.set(peer, nowMs);
  }

  /** Whether one of them is there, and no tab that has ended. */
  get isThere(): boolean {
    if (this.#firstSeenMs.size === 0) return false;
    const nowMs = this.#host.clock.monotonicMs();
    for (const { replicaId, linkId, isConnected, through } of this.#host.reached()) {
      if (this.#earlierLinks.has(linkId)) continue;
      const heardMs = this.#firstSeenMs.get(replicaId);
      if (isConnected && through === undefined && heardMs !== undefined && nowMs - heardMs >= lastMessagesMs)
        return true;
    }
    return false;
  }

  /** We give the member id up. They have to as well, and may not have received our status yet. */
  notify(status: MemberStatus): void {
    const bytes = encodeMemberStatus(status);
    for (const { replicaId, linkId, through } of this.#host.reached())
      if (through === undefined && this.#firstSeenMs.has(replicaId))
        this.#host.emit({ type: 'send', linkId, lane: 'data', bytes });
    this.#firstSeenMs.clear();
  }
}
