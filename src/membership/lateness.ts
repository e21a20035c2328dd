/**
 * How slow a neighbour is, by how late its heartbeats come. Phi cannot tell that: to it, a lost heartbeat and a
 * late one are both a long interval. But a lossy line is no reason to wait longer for a leader, and a page that
 * keeps stalling is. The sequence numbers tell the two apart.
 */
import { heartbeatEveryMs, latenessWindow, punctualMs, slownessMax, slownessStepMs } from './config.ts';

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
    const [, usualMs = punctualMs] = this.#delaysMs.filter(ms => ms > punctualMs).sort((a, b) => b - a);
    this.slowness = Math.min(slownessMax, 1 + (usualMs - punctualMs) / slownessStepMs);
  }
}
