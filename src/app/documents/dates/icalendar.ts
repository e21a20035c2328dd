/** Reads and writes iCalendar files (RFC 5545) with ical.js. */
import ICAL from 'ical.js';
import { Temporal } from 'temporal-polyfill';
import { wallTime, type Dated, type TimeSpan } from '../../../ui/time-span.ts';
import { cleanTitle } from '../../../ui/values.ts';
import { DateError, datesMax, spanOf } from './series.ts';
import { words } from './words.ts';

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
    event.addPropertyWithValue('dtstart', timeOf(startMs));
    event.addPropertyWithValue('dtend', timeOf(endMs));
    event.addPropertyWithValue('summary', summary);
    if (description) event.addPropertyWithValue('description', description);
    calendar.addSubcomponent(event);
  }
  return `${calendar.toString()}\r\n`;
}

/**
 * ical.js searches for ever if a rule has no next date, such as daily on 30 February. It calls this
 * method once for each candidate, so that is where the search is bounded.
 */
const candidatesMax = 50_000;
let candidates = 0;
const { prototype } = ICAL.RecurIterator;
// oxlint-disable-next-line typescript/unbound-method -- it is called with its `this` below
const check = prototype.check_contracting_rules;
prototype.check_contracting_rules = function (this: ICAL.RecurIterator) {
  if (++candidates > candidatesMax) throw new DateError(words.errors.endlessRule);
  return check.call(this);
};

/**
 * The events of a file. Repeating ones are expanded from `today`, and for a year if they have no
 * end. `zone`: for times that name none, or one that is not an IANA zone.
 */
export function readCalendar(text: string, zone: string, today: string): Dated[] {
  candidates = 0;
  try {
    const parsed = ICAL.parse(text.replace(/^\ufeff/, '')) as unknown[];
    const calendars = (typeof parsed[0] === 'string' ? [parsed] : parsed) as unknown[][];
    const dates: Dated[] = [];
    for (const calendar of calendars)
      for (const date of datesOf(new ICAL.Component(calendar), zone, today))
        if (dates.push(date) > datesMax) throw new DateError(words.errors.tooMany(datesMax));
    if (dates.length === 0) throw new DateError(words.errors.noEvents);
    return dates.sort((a, b) => a.startMs - b.startMs);
  } catch (cause) {
    throw cause instanceof DateError ? cause : new DateError(words.errors.notCalendar, { cause });
  }
}

function* datesOf(calendar: ICAL.Component, zone: string, today: string): Generator<Dated> {
  const components = calendar.getAllSubcomponents('vevent').filter(one => one.hasProperty('dtstart'));
  const [changed, uidOf] = [
    components.filter(one => one.hasProperty('recurrence-id')),
    (one: ICAL.Component) => one.getFirstPropertyValue('uid'),
  ];
  const series = new Set(components.filter(one => !changed.includes(one)).map(uidOf));
  const horizon = Temporal.PlainDate.from(today).add({ years: 1 }).toString();
  for (const component of components) {
    const isChange = changed.includes(component);
    if (isChange && series.has(uidOf(component))) continue;
    const exceptions = isChange ? [] : changed.filter(one => uidOf(one) === uidOf(component));
    const event = new ICAL.Event(component, { exceptions });
    if (!event.isRecurring()) {
      yield* datedOf(event, event.startDate, event.endDate, zone);
      continue;
    }
    const rules = component.getAllProperties('rrule').map(rule => rule.getFirstValue() as ICAL.Recur);
    const isEndless = rules.some(rule => !rule.isFinite());
    const iterator = event.iterator();
    for (let next; (next = iterator.next() as ICAL.Time | undefined);) {
      const day = next.toString().slice(0, 10);
      if (isEndless && day > horizon) break;
      if (day < today) continue;
      const { item, startDate, endDate } = event.getOccurrenceDetails(next);
      yield* datedOf(item, startDate, endDate, zone);
    }
  }
}

function datedOf(
  { component, summary }: ICAL.Event,
  start: ICAL.Time,
  end: ICAL.Time,
  zone: string,
): Dated[] {
  if (component.getFirstPropertyValue('status') === 'CANCELLED') return [];
  const tzidOf = (name: string) => component.getFirstProperty(name)?.getFirstParameter('tzid');
  const from = zonedOf(start, tzidOf('dtstart'), zone);
  const to = zonedOf(end, tzidOf('dtend') ?? tzidOf('dtstart'), zone);
  const last =
    Temporal.ZonedDateTime.compare(to, from) > 0 ? to : from.add(start.isDate ? { days: 1 } : { hours: 1 });
  return [{ ...spanOf(from, last, start.isDate), label: cleanTitle(summary) }];
}

/** The browser's rules for an IANA zone are newer than those in a file, and many files have none. */
function zonedOf(time: ICAL.Time, tzid: string | undefined, zone: string): Temporal.ZonedDateTime {
  const { year, month, day, hour, minute } = time;
  const wall = Temporal.PlainDateTime.from({ year, month, day, hour, minute });
  const isFloating = time.zone === ICAL.Timezone.localTimezone;
  if (time.isDate || (isFloating && tzid === undefined)) return wall.toZonedDateTime(zone);
  try {
    if (tzid !== undefined) return wall.toZonedDateTime(tzid);
  } catch (cause) {
    if (isFloating) throw new DateError(words.errors.unknownZone(tzid ?? ''), { cause });
  }
  return Temporal.Instant.fromEpochMilliseconds(time.toUnixTime() * 1000).toZonedDateTimeISO(zone);
}
