/**
 * Finds the links that did not survive sleep or a change of network. They look open at both ends,
 * and the usual timeout takes ten seconds, because silence may be the peer's fault. Here we have a
 * reason to suspect our own address, so one missed heartbeat is enough.
 *
 * It is pure: the caller passes the time in.
 */
import type { LinkId } from './transport.ts';

/** Ticks come several times a second, also in a hidden tab. */
const sleptAfterMs = 5000;
/** What arrives this soon after waking may have waited in the device since before. */
const staleMs = 100;
/** Peers send a heartbeat each second. */
export const linkAnswerMs = 1500;
/** A link that has missed one heartbeat, while a new socket has got through. */
const missedHeartbeatMs = 1200;
/** For a ping to a server. The new socket is then there about when the links are given up. */
export const socketAnswerMs = 1000;

export class LinkCheck {
  /** When each link that needs a network came up, or last delivered a frame. */
  readonly #receivedMs = new Map<LinkId, number>();
  #suspects = new Set<LinkId>();
  #beganMs = -Infinity;
  #hasRejoined = false;
  #lastTick: { readonly nowMs: number; readonly wallMs: number } | undefined;

  /** Call it on each tick. On most systems the monotonic clock stops during sleep, and only the wall clock shows it. */
  hasSlept(nowMs: number, wallMs: number): boolean {
    const last = this.#lastTick ?? { nowMs, wallMs };
    this.#lastTick = { nowMs, wallMs };
    return Math.max(nowMs - last.nowMs, wallMs - last.wallMs) >= sleptAfterMs;
  }

  /** No link has had its last heartbeat. The cause is then more likely our network than each peer's. */
  areAllSilent(nowMs: number): boolean {
    return this.#receivedMs.size > 0 && nowMs - Math.max(...this.#receivedMs.values()) >= linkAnswerMs;
  }

  /** The device may have another address now. */
  begin(nowMs: number): void {
    this.#suspects = new Set(this.#receivedMs.keys());
    this.#beganMs = nowMs;
    this.#hasRejoined = false;
  }
  /** A new socket has opened, so the network works. */
  rejoined(): void {
    this.#hasRejoined = true;
  }
  /** Also when the link comes up. */
  received(linkId: LinkId, nowMs: number): void {
    this.#receivedMs.set(linkId, nowMs);
    if (nowMs - this.#beganMs >= staleMs) this.#suspects.delete(linkId);
  }
  /** The link has ended. */
  forget(linkId: LinkId): void {
    this.#receivedMs.delete(linkId);
    this.#suspects.delete(linkId);
  }

  /** A link stays among these until something arrives on it, or it is forgotten. */
  failed(nowMs: number): LinkId[] {
    const isOverdue = nowMs - this.#beganMs >= linkAnswerMs;
    const hasMissed = (linkId: LinkId): boolean =>
      this.#hasRejoined && nowMs - (this.#receivedMs.get(linkId) ?? nowMs) >= missedHeartbeatMs;
    return [...this.#suspects].filter(linkId => isOverdue || hasMissed(linkId));
  }
}
