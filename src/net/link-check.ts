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
const linkAnswerMs = 1500;
/** For a ping to a server. The new socket is then there about when the links are given up. */
export const socketAnswerMs = 1000;

export class LinkCheck {
  #silent = new Set<LinkId>();
  #beganMs = -Infinity;
  #lastTick: { readonly nowMs: number; readonly wallMs: number } | undefined;

  /** Call it on each tick. On most systems the monotonic clock stops during sleep, and only the wall clock shows it. */
  hasSlept(nowMs: number, wallMs: number): boolean {
    const last = this.#lastTick ?? { nowMs, wallMs };
    this.#lastTick = { nowMs, wallMs };
    return Math.max(nowMs - last.nowMs, wallMs - last.wallMs) >= sleptAfterMs;
  }

  begin(linkIds: readonly LinkId[], nowMs: number): void {
    this.#silent = new Set(linkIds);
    this.#beganMs = nowMs;
  }
  received(linkId: LinkId, nowMs: number): void {
    if (nowMs - this.#beganMs >= staleMs) this.#silent.delete(linkId);
  }
  /** The link has ended. */
  forget(linkId: LinkId): void {
    this.#silent.delete(linkId);
  }

  /** A link stays among these until something arrives on it, or it is forgotten. */
  failed(nowMs: number): LinkId[] {
    return nowMs - this.#beganMs >= linkAnswerMs ? [...this.#silent] : [];
  }
}
