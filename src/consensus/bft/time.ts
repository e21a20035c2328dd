/**
 * How much time may be told to the state machine, whose leases and reservations end by it. The
 * member that proposes says how much has passed, and might lie; so each member measures as well,
 * and refuses what its own clock has not seen.
 *
 * Each measures from when it applied what was told last. What is told next is proposed after that,
 * so no moment is counted twice, no matter who tells: what is told adds up to no more than has
 * passed on the clock of somebody honest. What passed in between is left out: leases last longer
 * then, which harms nobody.
 */
import { advanceMsMax } from '../../base/limits.ts';
import { decodeEntry, encodeEntry } from '../machine/entries-codec.ts';

/**
 * Members look at their clocks once a tick, and do not all apply at once: the member that tells
 * leaves so many ticks out, and is believed.
 */
const slackTicks = 2;
/** Version, type, and a number below 2^14: longer entries tell no time. */
const advanceBytesMax = 4;

export class UntoldTime {
  readonly #slackMs: number;
  #nowMs = 0;
  /**
   * Undefined until it next looks at the clock: a member that slept may have applied what is long
   * past.
   */
  #fromMs: number | undefined = undefined;

  constructor(tickMs: number) {
    this.#slackMs = slackTicks * tickMs;
  }
  pass(nowMs: number): void {
    this.#nowMs = nowMs;
    this.#fromMs ??= nowMs;
  }
  /** Time was told, or something begins to count on it. */
  restart(): void {
    this.#fromMs = undefined;
  }
  get #passedMs(): number {
    return this.#fromMs === undefined ? 0 : this.#nowMs - this.#fromMs;
  }

  /** The entry that tells it, where others will believe it. */
  tell(): Uint8Array | undefined {
    const byMs = Math.min(Math.floor(this.#passedMs) - this.#slackMs, advanceMsMax);
    return byMs > 0 ? encodeEntry({ type: 'advance', byMs }) : undefined;
  }
  believes(toldMs: number): boolean {
    return toldMs <= this.#passedMs;
  }
}

/** How much time an entry of the log tells. */
export function toldBy(data: Uint8Array): number {
  const entry = data.length > advanceBytesMax ? undefined : decodeEntry(data);
  return entry?.ok === true && entry.value.type === 'advance' ? entry.value.byMs : 0;
}
