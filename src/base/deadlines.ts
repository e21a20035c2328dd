/**
 * The one rule for network deadlines (NET170; docs/deadlines.md lists them). A fixed deadline either notices a dead
 * line late or never lets a slow one finish. So, as in RFC 6298, a deadline is a multiple of the measured round trip,
 * has a minimum, and doubles after each timeout, up to a cap.
 */
import { backoffMs } from './backoff.ts';

export interface Deadline {
  /** Applies on fast lines, where processors and lost packets take longer than round trips. */
  readonly minMs: number;
  /** About twice as many as the step needs. */
  readonly roundTrips: number;
  readonly maxMs: number;
}

/** `timeouts`: how many attempts in a row have missed this deadline. */
export const deadlineMs = ({ minMs, roundTrips, maxMs }: Deadline, roundTripMs = 0, timeouts = 0): number =>
  backoffMs({ firstMs: Math.max(minMs, Math.ceil(roundTrips * roundTripMs)), maxMs }, timeouts);

/** Samples are many seconds apart, too few for TCP's smoothing. So it rises at once, and falls by halves. */
export class RoundTripEstimate {
  /** 0 until the first sample. */
  ms = 0;

  sample(ms: number): void {
    this.ms = Math.max(ms, (this.ms + ms) / 2);
  }
}
