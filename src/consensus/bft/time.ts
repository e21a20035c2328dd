/**
 * Limits the elapsed time that is reported to the state machine, whose leases and reservations expire by it.
 * The proposer reports ("tells") how much time has passed in a log entry, and might lie. So each member
 * measures as well, and refuses more than its own clock has seen.
 *
 * Each member measures from when it applied the last such entry. The next one is proposed after that, so no
 * moment is counted twice, no matter who proposes: the entries add up to no more than has passed on an honest
 * member's clock. The time in between is left out, which only makes leases last longer.
 */
import { advanceMsMax } from '../../base/limits.ts';
import { decodeEntry, encodeEntry } from '../machine/entries-codec.ts';

/**
 * Members read their clocks once a tick, and do not all apply an entry at once. The proposer leaves out this
 * many ticks, so that the others accept its entry.
 */
const slackTicks = 2;
/** Version, type, and a number below 2^14: a longer entry cannot be one of elapsed time. */
const advanceBytesMax = 4;

export class UntoldTime {
  readonly #slackMs: number;
  #nowMs = 0;
  /**
   * Undefined until the clock is next read: a member that slept may have applied an entry that is long past.
   */
  #fromMs: number | undefined = undefined;

  constructor(tickMs: number) {
    this.#slackMs = slackTicks * tickMs;
  }
  pass(nowMs: number): void {
    this.#nowMs = nowMs;
    this.#fromMs ??= nowMs;
  }
  /** Measures anew: an entry of elapsed time was applied, or a lease begins to depend on time. */
  restart(): void {
    this.#fromMs = undefined;
  }
  get #passedMs(): number {
    return this.#fromMs === undefined ? 0 : this.#nowMs - this.#fromMs;
  }

  /** An entry with as much elapsed time as the others will accept; undefined if that is none. */
  tell(): Uint8Array | undefined {
    const byMs = Math.min(Math.floor(this.#passedMs) - this.#slackMs, advanceMsMax);
    return byMs > 0 ? encodeEntry({ type: 'advance', byMs }) : undefined;
  }
  believes(toldMs: number): boolean {
    return toldMs <= this.#passedMs;
  }
}

/** The elapsed time that a log entry reports; 0 for any other entry. */
export function toldBy(data: Uint8Array): number {
  const entry = data.length > advanceBytesMax ? undefined : decodeEntry(data);
  return entry?.ok === true && entry.value.type === 'advance' ? entry.value.byMs : 0;
}
