/**
 * How many slices a receiver may have asked for on one link. Slices share the data lane with edits, so
 * whatever is asked for beyond what the connection holds is a queue in front of the next keystroke.
 *
 *     window = highest recent delivery rate × (least delay + targetMs)
 *
 * Those are the two filters of BBR (Cardwell et al. 2016). Steering by the delay itself fails here: a page
 * that is busy drawing delays every slice, and the window would collapse on an idle connection.
 */
import { slicesMax } from './messages.ts';

/** How long a queue may form on the connection. */
const targetMs = 30;
/** One slice is sent while the request for the next is on its way. */
const slicesMin = 2;
/** The highest rate is remembered for one or two such spans. A longer pause resets both filters. */
const spanMs = 3000;
/** A slice that is later than this shows that the connection has become slower. */
const overdueMs = 1000;

export class AskWindow {
  /** When the latest slices arrived. */
  readonly #arrivalsMs: number[] = [];
  /** In slices per millisecond. */
  #rates = { sinceMs: -Infinity, current: 0, previous: 0 };
  #baseDelayMs = Infinity;

  slices(nowMs: number): number {
    if (this.#isRested(nowMs)) return slicesMin;
    const rate = Math.max(this.#rates.current, this.#rates.previous);
    return Math.min(slicesMax, Math.max(slicesMin, Math.ceil(rate * (this.#baseDelayMs + targetMs))));
  }
  #isRested(nowMs: number): boolean {
    return nowMs - (this.#arrivalsMs.at(-1) ?? -Infinity) > 2 * spanMs;
  }

  /** A slice of full length has arrived. */
  arrived(askedMs: number, nowMs: number): void {
    const delayMs = Math.max(1, nowMs - askedMs);
    const isRested = this.#isRested(nowMs);
    this.#baseDelayMs = isRested ? delayMs : Math.min(this.#baseDelayMs, delayMs);
    const isStale = isRested || delayMs > this.#baseDelayMs + overdueMs;
    if (isStale || nowMs - this.#rates.sinceMs >= spanMs)
      this.#rates = { sinceMs: nowMs, current: 0, previous: isStale ? 0 : this.#rates.current };
    if (this.#arrivalsMs.push(nowMs) > slicesMax) this.#arrivalsMs.shift();
    const delivered = this.#arrivalsMs.length - 1 - this.#arrivalsMs.findLastIndex(atMs => atMs <= askedMs);
    this.#rates.current = Math.max(this.#rates.current, delivered / delayMs);
  }
}
