/**
 * Sends and receives presence: directly on links, and as signed notices to members that we have no
 * link with. Presence on a link also carries the sender's wall clock.
 */
import type { ReplicaId } from '../../base/ids.ts';
import { fullMeshMax } from '../../base/limits.ts';
import type { Lane } from '../../net/transport.ts';
import { HeldClock } from '../../sync/held-clock.ts';
import { PresenceDue } from './presence-due.ts';
import { Notices } from './notices.ts';
import type { Link } from './peers.ts';
import type { ExchangeContext, Send } from './exchange-context.ts';

/** Gossip names a newcomer before its link is up. That is no reason for notices. */
const linkedWithinMs = 3000;

export class PresenceExchange {
  readonly notices: Notices;
  readonly #context: ExchangeContext;
  /** The links that are up, by peer. */
  readonly #links: ReadonlyMap<ReplicaId, Link>;
  readonly #send: Send;
  readonly #due = new PresenceDue();
  /** Our presence, with the time of day, goes with the next heartbeat. */
  #isClockDue = false;
  /** Since when some present member has had no link with us. Infinite while all have one. */
  #unlinkedSinceMs = Infinity;

  constructor(
    context: ExchangeContext,
    links: ReadonlyMap<ReplicaId, Link>,
    send: Send,
    stateHash: () => Uint8Array,
  ) {
    this.#context = context;
    this.#links = links;
    this.#send = send;
    this.notices = new Notices({
      ...context,
      hasDistantMembers: () =>
        context.members.presentCount > fullMeshMax ||
        context.nowMs() - this.#unlinkedSinceMs >= linkedWithinMs,
      nowMs: () => context.nowMs(),
      neighbours: () => [...context.members.active].filter(peer => links.has(peer)),
      memberOf: peer => context.members.memberOf(peer),
      presentCount: () => context.members.presentCount,
      send: (peer, notices) => {
        const link = this.#links.get(peer);
        if (link !== undefined) send(link, 'data', { type: 'notices', notices });
      },
      stateHash,
      presence: () => context.presence.update(),
      presenceCame: (peer, update, isNewSession) => {
        // Presence from a direct link is newer than a notice.
        if (isNewSession && !this.#links.has(peer)) context.presence.forget(peer);
        this.receive(peer, update);
      },
      agrees: peer => {
        const all = new HeldClock(context.log);
        all.mergeFirst(context.history?.()?.summary.count ?? context.merkleTree.size);
        context.acknowledged(peer, all);
      },
    });
  }

  nextDueMs(): number {
    return Math.min(this.#due.nextDueMs(), this.notices.nextDueMs());
  }
  tick(nowMs: number): void {
    const isSomeoneUnlinked = this.#context.members.presentCount > this.#links.size + 1;
    this.#unlinkedSinceMs = isSomeoneUnlinked ? Math.min(this.#unlinkedSinceMs, nowMs) : Infinity;
    this.notices.tick(nowMs);
    if (this.#due.drain(nowMs)) for (const link of this.#links.values()) this.sendTo(link, 'control');
  }

  /** Only in a crowd does every change go into a notice. Elsewhere the last one may be older than what the link brought. */
  linkDown(peer: ReplicaId): void {
    if (this.#context.members.presentCount > fullMeshMax) this.notices.linkDown(peer);
  }

  /** Called in the step that sends heartbeats. */
  beat(): void {
    if (this.#isClockDue) for (const link of this.#links.values()) this.sendTo(link, 'control');
    this.#isClockDue = false;
  }

  /** Schedules an update for the sake of its wall clock. A routine one may wait for a heartbeat. */
  scheduleClock(isRoutine: boolean): void {
    if (isRoutine) this.#isClockDue = true;
    else this.#due.changed('moved', this.#context.nowMs());
  }

  /** `typed`: our caret is where our edit has left it. */
  changed(how: 'moved' | 'typed'): void {
    this.#due.changed(how, this.#context.nowMs());
    if (how === 'moved') this.notices.presenceChanged();
  }

  /** Sends our presence to everyone at once, on the reliable lane. */
  sendNow(): void {
    for (const link of this.#links.values()) this.sendTo(link);
    this.notices.presenceChanged();
  }

  /** Returns the sender's wall clock, if the update has it. */
  receive(peer: ReplicaId, update: Uint8Array): number | undefined {
    const taken = this.#context.presence.receive(peer, update);
    if (taken.ok) this.#context.emit({ type: 'presence-changed' });
    else this.#context.refuse(taken.reason, peer);
    return taken.ok ? taken.wallMs : undefined;
  }

  /**
   * Goes on the data lane when a link begins: the control lane may open a moment later and lose
   * what comes before.
   */
  sendTo(link: Link, lane: Lane = 'data'): void {
    const update = this.#context.presence.update(this.#context.wallMs());
    this.#send(link, lane, { type: 'presence', update });
  }
}
