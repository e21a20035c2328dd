/**
 * Who dials whom, and when to try again. It is pure: the mesh adapter reports what happened and
 * does what `due` says.
 *
 * Of two peers, the one with the greater session id always dials, so two offers never cross
 * (glare). If the other one loses the link or needs it now, it asks to be dialled. Redials back off
 * with full jitter (exponential, Brooker 2015): after a server restart, a hundred peers must not
 * dial at the same instant.
 *
 * A few peers are all dialled. In a crowd, which is more than `fullMeshMax` including ourselves,
 * only those that `wanted` asks for are dialled, and only a few times: membership chooses.
 */
import { backoffMs, jitteredMs, type Backoff } from '../base/backoff.ts';
import { deadlineMs, type Deadline } from '../base/deadlines.ts';
import { fullMeshMax } from '../base/limits.ts';
import type { Random } from '../base/ports.ts';
import type { LinkId } from './transport.ts';

/** From the offer to a proven link. Signals, ICE, DTLS, SCTP and the handshake take about nine round trips. */
export const dialDeadline: Deadline = { minMs: 12_000, roundTrips: 16, maxMs: 90_000 };
export const redialBackoff: Backoff = { firstMs: 400, maxMs: 8_000 };
/**
 * If a wanted peer in a crowd does not connect after this many tries, we stop: another one will do.
 */
export const wantedTriesMax = 2;

/** The wait before attempt `failures + 1`, drawn evenly below a bound that doubles. */
export const redialMs = (random: Random, failures: number): number =>
  jitteredMs(random, backoffMs(redialBackoff, failures));

interface Contact {
  state: 'idle' | 'dialling' | 'open';
  failures: number;
  /**
   * If idle: when to act next, or infinite if nobody needs the link. If dialling: when to give up.
   */
  dueMs: number;
  /** When our offer left, while it has no answer. */
  offeredMs?: number | undefined;
  /** Attempts that have missed a deadline since the last link. */
  timeouts: number;
}

export type DialStep =
  | { readonly type: 'dial'; readonly peer: LinkId }
  /** The other side has to dial: ask it to. */
  | { readonly type: 'ask'; readonly peer: LinkId }
  | { readonly type: 'give-up'; readonly peer: LinkId };

export class Dialer {
  readonly #self: LinkId;
  readonly #random: Random;
  readonly #contacts = new Map<LinkId, Contact>();

  constructor(self: LinkId, random: Random) {
    this.#self = self;
    this.#random = random;
  }

  dials(peer: LinkId): boolean {
    return this.#self > peer;
  }

  /** The peers that we are trying to reach, whoever dials. */
  unreached(): LinkId[] {
    return [...this.#contacts].flatMap(([peer, { dueMs }]) => (dueMs < Infinity ? peer : []));
  }

  /** The server reports that this peer is in the room. It is not dialled before `fromMs`. */
  present(peer: LinkId, fromMs: number): void {
    const contact = this.#contacts.get(peer);
    if (contact === undefined)
      this.#contacts.set(peer, { state: 'idle', failures: 0, timeouts: 0, dueMs: Infinity });
    const idle = this.#contacts.get(peer);
    if (this.isCrowd || idle?.state !== 'idle') return;
    idle.dueMs = Math.min(idle.dueMs, this.#soon(peer, fromMs));
  }

  get isCrowd(): boolean {
    return this.#contacts.size >= fullMeshMax;
  }

  /** Somebody needs a link to this peer, however many links there are. */
  wanted(peer: LinkId, nowMs: number): void {
    const contact = this.#contacts.get(peer);
    if (contact?.state !== 'idle' || contact.dueMs !== Infinity) return;
    contact.failures = 0;
    contact.dueMs = nowMs;
  }

  /** The side that waits gives the other a moment before it asks. */
  #soon(peer: LinkId, nowMs: number): number {
    return this.dials(peer) ? nowMs : nowMs + 2_000;
  }

  /** The peer left the room. An open link stays. */
  absent(peer: LinkId): void {
    if (this.#contacts.get(peer)?.state !== 'open') this.#contacts.delete(peer);
  }

  /** An attempt began, ours or theirs. The side that answers can measure nothing and retries nothing, so it waits longest. */
  dialling(peer: LinkId, nowMs: number): void {
    const failures = this.#contacts.get(peer)?.failures ?? 0;
    const timeouts = this.timeoutsOf(peer);
    const offeredMs = this.dials(peer) ? nowMs : undefined;
    const waitMs = this.dials(peer) ? deadlineMs(dialDeadline, 0, timeouts) : dialDeadline.maxMs;
    this.#contacts.set(peer, { state: 'dialling', failures, timeouts, offeredMs, dueMs: nowMs + waitMs });
  }

  /** The answer to our offer has crossed both peers' lines, so it measures the round trip. */
  answered(peer: LinkId, nowMs: number): void {
    const contact = this.#contacts.get(peer);
    if (contact?.offeredMs === undefined) return;
    contact.dueMs = contact.offeredMs + deadlineMs(dialDeadline, nowMs - contact.offeredMs, contact.timeouts);
    contact.offeredMs = undefined;
  }

  /** More time might have let the attempt finish. Call it before `closed`. */
  timedOut(peer: LinkId): void {
    const contact = this.#contacts.get(peer);
    if (contact !== undefined) contact.timeouts++;
  }
  timeoutsOf(peer: LinkId): number {
    return this.#contacts.get(peer)?.timeouts ?? 0;
  }

  opened(peer: LinkId): void {
    this.#contacts.set(peer, { state: 'open', failures: 0, timeouts: 0, dueMs: Infinity });
  }

  /** A link or an attempt ended. `present`: the peer is still in the room. */
  closed(peer: LinkId, present: boolean, nowMs: number): void {
    const failures = this.#contacts.get(peer)?.failures ?? 0;
    if (!present) this.#contacts.delete(peer);
    else {
      const dueMs = this.isCrowd ? Infinity : nowMs + redialMs(this.#random, failures);
      this.#contacts.set(peer, {
        state: 'idle',
        failures: failures + 1,
        timeouts: this.timeoutsOf(peer),
        dueMs,
      });
    }
  }

  /** Forgets the waiting: the network or the link is switched on again. */
  hurry(nowMs: number, peer?: LinkId): void {
    for (const [id, contact] of this.#contacts) {
      if (contact.state !== 'idle' || (peer === undefined ? contact.dueMs === Infinity : id !== peer))
        continue;
      contact.failures = 0;
      contact.dueMs = nowMs;
    }
  }

  clear(): void {
    for (const [peer, contact] of this.#contacts) if (contact.state !== 'open') this.#contacts.delete(peer);
  }

  due(nowMs: number): DialStep[] {
    const steps: DialStep[] = [];
    for (const [peer, contact] of this.#contacts) {
      // It is no longer a crowd.
      if (!this.isCrowd && contact.state === 'idle' && contact.dueMs === Infinity)
        contact.dueMs = this.#soon(peer, nowMs);
      if (contact.dueMs > nowMs) continue;
      if (contact.state === 'dialling') steps.push({ type: 'give-up', peer });
      else if (contact.state === 'idle') {
        contact.failures++;
        const enough = this.isCrowd && contact.failures >= wantedTriesMax;
        contact.dueMs = enough ? Infinity : nowMs + redialMs(this.#random, contact.failures) + 2_000;
        steps.push({ type: this.dials(peer) ? 'dial' : 'ask', peer });
      }
    }
    return steps;
  }

  nextDueMs(): number | undefined {
    let due = Infinity;
    for (const contact of this.#contacts.values()) due = Math.min(due, contact.dueMs);
    return due === Infinity ? undefined : due;
  }
}
