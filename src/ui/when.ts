/**
 * When something was, in words. Every time of writing on the screen comes from here.
 *
 * Such a time was read from someone's clock, and that clock may be in another year. "Today 04:12"
 * is said only if it can have been today. A time ahead of our own clock is shown with its whole
 * date, so that people see what its author's clock showed. Times are milliseconds since 1970.
 */
import { clockDriftMaxMs } from '../base/limits.ts';

const dayMs = 24 * 60 * 60 * 1000;

/** The browser's language. Every English is written as the app's own: the day before the month. */
export function dateLanguage(): string {
  const { language = 'en' } = (globalThis as { navigator?: { language?: string } }).navigator ?? {};
  return /^(?!en)[a-z]{2,3}(?:-\w+)*$/.test(language) ? language : 'en-GB';
}

/** `18:40`, if the day is known. */
export const clockOf = (at: Date): string =>
  at.toLocaleTimeString('en-GB', { hour: '2-digit', minute: '2-digit' });
const dateOf = (at: Date): string =>
  at.toLocaleDateString(dateLanguage(), { day: 'numeric', month: 'long', year: 'numeric' });

/** How many midnights lie between the two times; negative if `atMs` is ahead of now. */
function daysBetween(atMs: number, nowMs: number): number {
  const at = atMs > nowMs && atMs - nowMs <= clockDriftMaxMs ? nowMs : atMs;
  if (at > nowMs) return -1;
  // Twice a year a day has 23 or 25 hours.
  return Math.round((new Date(nowMs).setHours(0, 0, 0, 0) - new Date(at).setHours(0, 0, 0, 0)) / dayMs);
}

/** `today`, `yesterday`, `Tuesday`; undefined if only the date is clear, as in another year. */
function dayName(atMs: number, nowMs: number): string | undefined {
  const days = daysBetween(atMs, nowMs);
  const [at, now] = [new Date(atMs), new Date(nowMs)];
  if (days === 0) return 'today';
  if (days < 0 || days > 6 || at.getFullYear() !== now.getFullYear()) return undefined;
  return days === 1 ? 'yesterday' : at.toLocaleDateString(dateLanguage(), { weekday: 'long' });
}

/** `today`, `Tuesday`, `3 November 2026`. */
export function dayOf(atMs: number, nowMs = Date.now()): string {
  return dayName(atMs, nowMs) ?? dateOf(new Date(atMs));
}

/**
 * `today 18:40`, `Tuesday 18:40`, `3 November 2026`; `14 March 2051, 18:40` for a time that
 * someone's clock put ahead of ours.
 */
export function whenOf(atMs: number, nowMs: number): string {
  const at = new Date(atMs);
  const name = dayName(atMs, nowMs);
  if (name !== undefined) return `${name} ${clockOf(at)}`;
  return daysBetween(atMs, nowMs) > 6 ? dateOf(at) : `${dateOf(at)}, ${clockOf(at)}`;
}

/** `18:40`, if it is read on the same day; otherwise with its date. The time may lie ahead. */
export function timeOf(atMs: number, nowMs: number): string {
  const at = new Date(atMs);
  return at.toDateString() === new Date(nowMs).toDateString() ? clockOf(at) : `${dateOf(at)}, ${clockOf(at)}`;
}
