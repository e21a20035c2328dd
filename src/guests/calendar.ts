/** One event as an iCalendar file (RFC 5545). The app's library for that would be a third of the guests' page. */
import { calendarSequence } from '../base/calendar-sequence.ts';
import type { TimeSpan } from '../base/time-span.ts';

const utc = (ms: number): string => new Date(ms).toISOString().replace(/[-:]|\.\d+/g, '');

function dayIn(timeZone: string, ms: number): string {
  const parts = new Intl.DateTimeFormat('en', {
    timeZone,
    year: 'numeric',
    month: '2-digit',
    day: '2-digit',
  }).formatToParts(ms);
  return ['year', 'month', 'day'].map(wanted => parts.find(({ type }) => type === wanted)?.value).join('');
}

/** A line has at most 75 bytes, and a character up to four. */
const folded = (line: string): string => (line.match(/[ -~]{19,74}|[^]{1,18}/gu) ?? []).join('\r\n ');

export function calendarOf(
  uid: string,
  summary: string,
  { startMs, endMs, zone, isAllDay }: TimeSpan,
  nowMs: number,
  description = '',
): string {
  const timeOf = (ms: number): string => (isAllDay ? `;VALUE=DATE:${dayIn(zone, ms)}` : `:${utc(ms)}`);
  const textOf = (text: string): string => text.replace(/[\\;,]/g, '\\$&').replace(/\p{Cc}+/gu, ' ');
  return [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//Peerloom//EN',
    'BEGIN:VEVENT',
    `UID:${textOf(uid)}@peerloom`,
    `DTSTAMP:${utc(nowMs)}`,
    `SEQUENCE:${String(calendarSequence(nowMs))}`,
    `DTSTART${timeOf(startMs)}`,
    `DTEND${timeOf(endMs)}`,
    `SUMMARY:${textOf(summary)}`,
    ...(description === '' ? [] : [`DESCRIPTION:${description.split('\n').map(textOf).join('\\n')}`]),
    'END:VEVENT',
    'END:VCALENDAR',
    '',
  ]
    .map(folded)
    .join('\r\n');
}
