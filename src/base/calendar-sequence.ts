/**
 * The SEQUENCE of an event in a calendar file (RFC 5545, 3.8.7.4). A calendar replaces an event only by one with a higher
 * number, so this counts the seconds since 2020, which fit its 31 bits until 2088.
 */
export const calendarSequence = (nowMs: number): number =>
  Math.max(0, Math.floor(nowMs / 1000) - 1_577_836_800);
