/** Reads and writes iCalendar files (RFC 5545) with ical.js. */
import ICAL from 'ical.js';
import { Temporal } from 'temporal-polyfill';
import { calendarSequence } from '../../../base/calendar-sequence.ts';
import { wallTime, type Dated, type TimeSpan, groupDuplicates } from '../../../base/time-span.ts';
import { cleanTitle } from '../../../base/values.ts';
import { DateError, datesMax } from './series.ts';
import { strings } from './strings.ts';
import { CalendarZones } from './calendar-zones.ts';
import { occurrencesOf } from './recurrence.ts';
import type { Reading } from './parse.ts';
import { nameStrings } from '../../../ui/name-strings.ts';
import { quoted } from '../../../ui/quote-strings.ts';

export interface CalendarEvent extends TimeSpan {
  /** The same in every file, so that a calendar updates the event instead of adding it again. */
  readonly uid: string;
  readonly summary: string;
  readonly description?: string;
}

const utc = (atMs: number): ICAL.Time => ICAL.Time.fromJSDate(new Date(atMs), true);

/** Times are in UTC, which every reader understands without a zone definition. */
export function writeCalendar(events: readonly CalendarEvent[], nowMs: number): string {
  const calendar = new ICAL.Component('vcalendar');
  calendar.addPropertyWithValue('version', '2.0');
  calendar.addPropertyWithValue('prodid', '-//Peerloom//EN');
  for (const { uid, summary, description, startMs, endMs, zone, isAllDay } of events) {
    const timeOf = (atMs: number) =>
      isAllDay ? ICAL.Time.fromDateString(wallTime(atMs, zone).date) : utc(atMs);
    const event = new ICAL.Component('vevent');
    event.addPropertyWithValue('uid', `${uid}@peerloom`);
    event.addPropertyWithValue('dtstamp', utc(nowMs));
    event.addPropertyWithValue('sequence', calendarSequence(nowMs));
    event.addPropertyWithValue('dtstart', timeOf(startMs));
    event.addPropertyWithValue('dtend', timeOf(endMs));
    event.addPropertyWithValue('summary', summary);
    if (description) event.addPropertyWithValue('description', description);
    calendar.addSubcomponent(event);
  }
  return `${calendar.toString()}\r\n`;
}

/** Lines that are not used are dropped, so that a fault in one of them costs nothing. */
const eventLine =
  /^(?:UID|SUMMARY|LOCATION|STATUS|SEQUENCE|DTSTART|DTEND|DURATION|RRULE|RDATE|EXDATE|RECURRENCE-ID)[;:].*[^:;\s]/gim;

const blocksOf = (text: string, name: string): string[] =>
  text.split(new RegExp(`^BEGIN:${name}`, 'im')).slice(1);

/** Each component is parsed alone, so that a damaged one does not take the others with it. */
function eventOf(block: string): ICAL.Component {
  const end = block.search(/^END:VEVENT/im);
  if (end < 0) throw new DateError(strings.errors.damagedEvent);
  const lines =
    block
      .slice(0, end)
      .replace(/^BEGIN:VALARM[^]*?^END:VALARM/gim, '')
      .replace(/^LOCATION;(?:"[^"\n]*"|[^":\n])*:?/gim, 'LOCATION:')
      .match(eventLine) ?? [];
  return ICAL.Component.fromString(['BEGIN:VEVENT', ...lines, 'END:VEVENT'].join('\n'));
}
function zoneOf(block: string): ICAL.Component[] {
  try {
    return [
      ICAL.Component.fromString(
        `BEGIN:VTIMEZONE${block.slice(0, block.search(/^END:VTIMEZONE/im))}END:VTIMEZONE`,
      ),
    ];
  } catch {
    // The events that need it are named.
    return [];
  }
}

/**
 * The events of a file from `firstDay` to `lastDay`, which may be empty. An event that cannot be read
 * is skipped and named. `zone`: for times that name none.
 */
export function readCalendar(source: string, zone: string, firstDay: string, lastDay = ''): Reading {
  const text = source.replace(/\r+\n?/g, '\n').replace(/\n[ \t]/g, '');
  if (text.trim() !== '' && !/BEGIN:V(?:CALENDAR|EVENT)/i.test(text))
    throw new DateError(strings.errors.notCalendar);
  if (firstDay.length !== 10 || lastDay.length > 10) throw new DateError(strings.errors.noDay);
  const midnight = (day: string) => Temporal.PlainDate.from(day).toZonedDateTime(zone);
  const period = {
    from: midnight(firstDay),
    to: lastDay === '' ? undefined : midnight(lastDay).add({ days: 1 }),
  };
  const zones = new CalendarZones(blocksOf(text, 'VTIMEZONE').flatMap(zoneOf), zone);
  const [remarks, cut, all]: [string[], string[], Dated[]] = [[], [], []];
  const attempt = (name: string, read: () => void): void => {
    try {
      read();
    } catch (error) {
      remarks.push(
        strings.leftOut(
          `${quoted(name)}. ${error instanceof DateError ? error.message : strings.errors.damagedEvent}`,
        ),
      );
    }
  };
  const series = new Map<unknown, { name: string; events: ICAL.Component[] }>();
  for (const block of blocksOf(text, 'VEVENT')) {
    const name =
      cleanTitle(/^SUMMARY[^:\n]*:(.*)/im.exec(block)?.[1]?.replaceAll('\\', '')) || nameStrings.untitled;
    attempt(name, () => {
      const event = eventOf(block);
      const uid = event.getFirstPropertyValue('uid') ?? event;
      if (series.get(uid)?.events.push(event) === undefined) series.set(uid, { name, events: [event] });
    });
  }
  for (const { name, events } of series.values())
    for (const related of withoutReusedUid(events))
      attempt(name, () => {
        const { dates, isCut } = occurrencesOf(related, zones, period);
        all.push(...dates);
        if (isCut) cut.push(name);
      });
  if (all.length === 0 && remarks.length === 0) remarks.push(strings.errors.noEvents);
  const dates = groupDuplicates(all.map(when => ({ when })))
    .map(([{ when }]) => when)
    .sort((a, b) => a.startMs - b.startMs);
  if (cut.length > 0) remarks.unshift(strings.cut(cut));
  if (dates.length > datesMax) remarks.unshift(strings.firstOnly(datesMax));
  return { dates: dates.slice(0, datesMax), remarks };
}

/** Some programs give all events one UID. Without a differing SEQUENCE they are not revisions. */
function withoutReusedUid(events: ICAL.Component[]): ICAL.Component[][] {
  const sequences = new Set(events.map(one => one.getFirstPropertyValue('sequence') ?? 0));
  return sequences.size > 1 || events.some(one => one.hasProperty('recurrence-id'))
    ? [events]
    : events.map(one => [one]);
}
