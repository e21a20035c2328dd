/**
 * How slow a neighbour is, by how late its heartbeats come. Phi cannot tell that: to it, a lost heartbeat and a
 * late one are both a long interval. But a lossy line is no reason to wait longer for a leader, and a page that
 * keeps stalling is. The sequence numbers tell the two apart.
 */
import { heartbeatEveryMs, latenessWindow, punctualMs, slownessMax } from './config.ts';

export class Lateness {
  /** The factor for timeouts, from 1 to `slownessMax`. */
  slowness = 1;
  readonly #delaysMs: number[] = [];
  #last: { readonly sequence: number; readonly atMs: number } | undefined;

  /** `sequence` is higher than any before. */
  heartbeat(sequence: number, nowMs: number): void {
    const last = this.#last;
    this.#last = { sequence, atMs: nowMs };
    if (last === undefined) return;
    const delayMs = nowMs - last.atMs - (sequence - last.sequence) * heartbeatEveryMs;
    if (this.#delaysMs.push(delayMs) > latenessWindow) this.#delaysMs.shift();
    // One long delay is a stall, such as a page's loading. The second longest says what keeps happening.
    const [, usualMs = 0] = this.#delaysMs.filter(ms => ms > punctualMs).sort((a, b) => b - a);
    // It allows for stalls that are several times as long as those seen so far.
    this.slowness = Math.min(slownessMax, Math.max(1, (2 * usualMs) / punctualMs));
  }
}
