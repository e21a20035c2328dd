/**
 * How long a device has been online lately, by its own count. The voter policy (policy.ts) gives the Raft
 * group's vote to the device that is online most.
 */
export interface Attendance {
  readonly minutes: number;
  /** The day of the count, in days since 1970 by the wall clock. */
  readonly day: number;
}
export const noAttendance: Attendance = { minutes: 0, day: 0 };

/** Attendance counts in steps of this many minutes. */
export const attendanceStepMinutes = 5;

const dayMs = 24 * 60 * 60 * 1000;
/**
 * Each day this share of the past is dropped, so a new laptop need not be there for as long as the
 * old one ever was.
 */
const forgottenADay = 1 / 14;
/** After this many days next to nothing is left. */
const daysMax = 100;

/** Since 1970. */
export const dayOf = (wallMs: number): number => Math.max(0, Math.floor(wallMs / dayMs));

/** Adds one step. If a clock was set back, nothing is dropped. */
export function attendedOnceMore(before: Attendance, wallMs: number): Attendance {
  const day = dayOf(wallMs);
  let { minutes } = before;
  for (let days = Math.min(day - before.day, daysMax); days > 0; days--) minutes -= minutes * forgottenADay;
  return { minutes: Math.round(minutes) + attendanceStepMinutes, day };
}
