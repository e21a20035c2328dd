/**
 * After this long a joiner is told that nobody who has the space is online: anybody who has it open answers
 * sooner.
 */
export const nobodyAfterMs = 10_000;
