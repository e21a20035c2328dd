/**
 * The overlay network: who is linked with whom. Up to eight members, everyone is linked with everyone. Beyond
 * that, each member keeps a few links, its **active view**, and knows others to turn to, its **passive view**
 * (Leitão, Pereira, Rodrigues, *HyParView*, 2007). Views are symmetric, since links are. A newcomer, or a
 * member that lost its links, asks urgently. A member that can drop another neighbour never refuses it. So
 * the graph stays connected even if a third of it ends at once.
 *
 * Departures. HyParView's members know only some of the others, hence its random walks and shuffles. Ours
 * know all of them by gossip, so the passive view is drawn from the table. That is as even as a walk can be,
 * and costs no bytes. A member that must make room drops the neighbour that has the most others, not with a
 * random one.
 */
import { assertNever } from '../base/assert.ts';
import type { ReplicaId } from '../base/ids.ts';
import { fullMeshMax, knownPeersMax } from '../base/limits.ts';
import type { Random } from '../base/ports.ts';
import {
  activeMax,
  activeMin,
  activeTarget,
  dialFailuresMax,
  diallingMax,
  dialPatienceMs,
  passiveMax,
  strangerAfterMs,
  strangerTurnMs,
} from './config.ts';
import type { NeighbourRequest } from './messages.ts';
import type { Table } from './table.ts';

export interface OverlayContext {
  readonly self: ReplicaId;
  readonly random: Random;
  readonly table: Table;
  nowMs(): number;
  send(peer: ReplicaId, request: NeighbourRequest): void;
  dial(session: string): void;
  /** Whether a dial can reach this session at all. */
  reaches(session: string): boolean;
  drop(peer: ReplicaId, reason: string): void;
  /** A peer has joined the active view. `deactivated`: one has left it. */
  activated(peer: ReplicaId): void;
  deactivated(peer: ReplicaId): void;
}

export class Overlay {
  readonly #context: OverlayContext;
  readonly #active = new Set<ReplicaId>();
  readonly #passive = new Set<ReplicaId>();
  /** Links whose role in the view is not agreed on yet, and when they came up. */
  readonly #pending = new Map<ReplicaId, number>();
  readonly #dialling = new Map<ReplicaId, number>();
  /** How many dials of members have failed in a row, up to the limit that counts. */
  #failures = 0;
  /** Sessions that we dial without knowing whose they are. */
  readonly #strangers = new Map<string, number>();
  /** Members and sessions that we do not dial before this time. */
  readonly #avoided = new Map<string, number>();
  /**
   * Sessions that signaling has discovered, and from when we try each if it is no member's by then. A
   * newcomer begins with these.
   */
  readonly #discovered = new Map<string, number>();

  constructor(context: OverlayContext) {
    this.#context = context;
  }

  get active(): ReadonlySet<ReplicaId> {
    return this.#active;
  }
  get passive(): ReadonlySet<ReplicaId> {
    return this.#passive;
  }

  discovered(session: string): void {
    // If we were cut off, we no longer are: earlier failures mean nothing.
    this.#failures = 0;
    if (this.#discovered.size < knownPeersMax) this.#discovered.set(session, this.#turnMs());
  }
  /**
   * A newcomer dials for itself, and gossip soon makes it a member. If a whole crowd dialled it at
   * once, it would be too busy to finish any connection. So those who have enough neighbours wait,
   * and take turns.
   */
  #turnMs(): number {
    if (this.#discovered.size <= activeMax || this.#active.size < activeMin) return 0;
    const { random } = this.#context;
    return this.#context.nowMs() + strangerAfterMs + random.below(this.#discovered.size * strangerTurnMs);
  }
  unmet(session: string): void {
    this.#discovered.delete(session);
    this.#strangers.delete(session);
  }

  linkUp(peer: ReplicaId, session: string): void {
    if (this.#active.delete(peer)) this.#context.deactivated(peer);
    this.#avoided.delete(peer);
    this.#pending.set(peer, this.#context.nowMs());
    const dialled = [this.#dialling.delete(peer), this.#strangers.delete(session)].includes(true);
    if (dialled) this.#failures = 0;
    const isOurTurn = this.#context.self < peer && this.#active.size < activeMax;
    if (dialled || isOurTurn || this.#isLonely)
      this.#context.send(peer, this.#active.size < activeMin ? 'ask-urgently' : 'ask');
  }

  /**
   * In a crowd the other end may be full and ask for nothing. And the mesh dials the first few of a
   * room before it knows how many there are, so we may need a link that we have not dialled.
   */
  get #isLonely(): boolean {
    return this.#discovered.size >= fullMeshMax && this.#active.size < activeMin;
  }

  linkDown(peer: ReplicaId): void {
    this.#pending.delete(peer);
    if (this.#active.delete(peer)) this.#context.deactivated(peer);
  }

  /** The member left or died. If signaling still lists it, we try it from time to time. */
  gone(peer: ReplicaId): void {
    this.#passive.delete(peer);
    this.#dialling.delete(peer);
    if (this.#active.has(peer) || this.#pending.has(peer)) this.#dropNeighbour(peer, 'gone');
  }

  received(peer: ReplicaId, request: NeighbourRequest): void {
    switch (request) {
      case 'ask':
      case 'ask-urgently':
        if (this.#active.has(peer)) this.#context.send(peer, 'accept');
        else if (!this.#pending.has(peer)) return;
        else if (this.#active.size < activeMax || (request === 'ask-urgently' && this.#makeRoom())) {
          this.#activate(peer);
          this.#context.send(peer, 'accept');
        } else this.#context.send(peer, 'refuse');
        return;
      case 'accept':
        if (!this.#pending.has(peer)) return;
        if (this.#active.size < activeMax || this.#makeRoom()) this.#activate(peer);
        else this.#dropNeighbour(peer, 'full');
        return;
      case 'refuse':
        if (this.#pending.has(peer)) this.#dropNeighbour(peer, 'refused');
        return;
      case 'part':
        this.#avoid(peer);
        if (this.#active.has(peer) || this.#pending.has(peer)) {
          this.linkDown(peer);
          this.#context.drop(peer, 'parted');
        }
        return;
      default:
        assertNever(request);
    }
  }

  /** Dials the members that we need. Called a few times a second. */
  tick(): void {
    const nowMs = this.#context.nowMs();
    this.#giveUpDials(nowMs);
    for (const [peer, untilMs] of this.#avoided) if (nowMs >= untilMs) this.#avoided.delete(peer);
    for (const [peer, sinceMs] of this.#pending)
      if (nowMs - sinceMs >= dialPatienceMs) this.#dropNeighbour(peer, 'unanswered');
    let missing = this.#missing() - this.#dialling.size;
    for (; missing > 0 && this.#dialling.size < Math.max(1, diallingMax - this.#failures); missing--) {
      const peer = this.#candidate();
      if (peer === undefined) break;
      this.dial(peer);
    }
    this.#tryStrangers();
  }

  /**
   * A dial may fail because everyone dials at once: each connection takes processor time at both
   * ends. If everyone then dialled the next peer just as soon, that would never end. So we wait
   * twice as long after each failure, and dial fewer.
   */
  #giveUpDials(nowMs: number): void {
    const patienceMs = dialPatienceMs * 2 ** this.#failures;
    const overdue = [...this.#dialling].filter(([, sinceMs]) => nowMs - sinceMs >= patienceMs);
    for (const [peer] of overdue) {
      this.#dialling.delete(peer);
      this.#passive.delete(peer);
      this.#avoid(peer);
    }
    if (overdue.length > 0) this.#failures = Math.min(this.#failures + 1, dialFailuresMax);
    for (const [session, sinceMs] of this.#strangers) {
      if (nowMs - sinceMs < dialPatienceMs) continue;
      this.#strangers.delete(session);
      this.#avoid(session);
      this.#discovered.set(session, this.#turnMs());
    }
  }

  /**
   * Tries sessions that are named but belong to no member: a newcomer, or the other half of a space
   * that was cut in two. One at a time.
   */
  #tryStrangers(): void {
    if (this.#dialling.size + this.#strangers.size > 0 || this.#active.size >= activeMax) return;
    const { table, random } = this.#context;
    const dueMs = this.#active.size < activeMin ? Infinity : this.#context.nowMs();
    const strangers: string[] = [];
    for (const [session, turnMs] of this.#discovered)
      if (turnMs <= dueMs && !this.#avoided.has(session) && !table.hasSession(session))
        strangers.push(session);
    const drawn = strangers[strangers.length === 0 ? 0 : random.below(strangers.length)];
    if (drawn === undefined) return;
    this.#strangers.set(drawn, this.#context.nowMs());
    this.#context.dial(drawn);
  }

  /** Dials however many neighbours we have: somebody must reach this member. */
  dial(peer: ReplicaId): void {
    const session = this.#context.table.get(peer)?.record.session;
    if (session === undefined) return;
    if (this.#active.has(peer) || this.#pending.has(peer) || this.#dialling.has(peer)) return;
    this.#dialling.set(peer, this.#context.nowMs());
    this.#context.dial(session);
  }

  /** How many links to make. */
  #missing(): number {
    const { table } = this.#context;
    const others = table.presentCount - 1;
    if (others < fullMeshMax) return others - this.#active.size;
    return this.#active.size < activeMin ? activeTarget - this.#active.size : 0;
  }

  #isFree(peer: ReplicaId): boolean {
    if (peer === this.#context.self || this.#active.has(peer) || this.#pending.has(peer)) return false;
    if (this.#dialling.has(peer) || this.#avoided.has(peer)) return false;
    const session = this.#context.table.get(peer)?.record.session;
    return session !== undefined && this.#context.reaches(session);
  }

  /** Picks a member to dial from the passive view, which is topped up from the table. */
  #candidate(): ReplicaId | undefined {
    const { table, random } = this.#context;
    const present = table.present();
    for (const peer of this.#passive)
      if (!table.isPresent(peer) || !this.#isFree(peer)) this.#passive.delete(peer);
    if (present.length <= 2 * passiveMax) for (const peer of present) this.#hold(peer);
    else
      for (let tries = 2 * passiveMax; tries > 0 && this.#passive.size < passiveMax; tries--)
        this.#hold(present[random.below(present.length)] as ReplicaId);
    const known = [...this.#passive];
    const drawn = known[known.length === 0 ? 0 : random.below(known.length)];
    if (drawn !== undefined) this.#passive.delete(drawn);
    return drawn;
  }
  #hold(peer: ReplicaId): void {
    if (this.#passive.size < passiveMax && this.#isFree(peer)) this.#passive.add(peer);
  }

  #activate(peer: ReplicaId): void {
    this.#pending.delete(peer);
    this.#dialling.delete(peer);
    this.#passive.delete(peer);
    this.#active.add(peer);
    this.#context.activated(peer);
  }

  /** Drops the neighbour that can best do without us. False if none can. */
  #makeRoom(): boolean {
    let best: ReplicaId | undefined;
    let most = activeMin;
    for (const peer of this.#active) {
      const others = this.#context.table.get(peer)?.record.neighbours.length ?? 0;
      if (others > most) [best, most] = [peer, others];
    }
    if (best === undefined) return false;
    this.#dropNeighbour(best, 'room');
    return true;
  }

  #dropNeighbour(peer: ReplicaId, reason: string): void {
    this.#context.send(peer, 'part');
    this.linkDown(peer);
    this.#avoid(peer);
    this.#context.drop(peer, reason);
  }
  #avoid(peer: string): void {
    if (this.#avoided.size < knownPeersMax) this.#avoided.set(peer, this.#context.nowMs() + dialPatienceMs);
  }
}
