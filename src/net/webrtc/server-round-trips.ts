/** The round trip to each signaling server. All sockets of a thread share the line, so a new one need not measure it again. */
import { deadlineMs, RoundTripEstimate, type Deadline } from '../../base/deadlines.ts';

const estimates = new Map<string, RoundTripEstimate>();

/** `url`: of the server's socket. */
export function roundTripTo(url: string): RoundTripEstimate {
  const estimate = estimates.get(url) ?? new RoundTripEstimate();
  estimates.set(url, estimate);
  return estimate;
}

export const longestRoundTripMs = (urls: readonly string[]): number =>
  Math.max(0, ...urls.map(url => roundTripTo(url).ms));

const questionDeadline: Deadline = { minMs: 5000, roundTrips: 10, maxMs: 60_000 };

/** For a single question to these servers, on a new connection. */
export const questionDeadlineMs = (urls: readonly string[]): number =>
  deadlineMs(questionDeadline, longestRoundTripMs(urls));
