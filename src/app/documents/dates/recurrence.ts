/**
 * The recurrence set of one event (RFC 5545, 3.8.5): DTSTART, RRULE and RDATE, less EXDATE, with
 * RECURRENCE-ID overrides. ical.js only steps through a rule's wall-clock times. Its own expansion
 * compares times without their zones, and loses track after an EXDATE that matches nothing.
 */
import ICAL from 'ical.js';
import { Temporal } from 'temporal-polyfill';
import type { Dated } from '../../../base/time-span.ts';
import { cleanTitle } from '../../../base/values.ts';
import { timeOf, type CalendarTime, type CalendarZones } from './calendar-zones.ts';
import { DateError, datesMax, spanOf } from './series.ts';
import { strings } from './strings.ts';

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
  if (++candidates > candidatesMax) throw new DateError(strings.errors.endlessRule);
  return check.call(this);
};

/** A series that goes on for longer is cut after a year, unless the period has an end. */
const wholeSeriesYears = 4;

export interface Period {
  readonly from: Temporal.ZonedDateTime;
  /** Exclusive. */
  readonly to: Temporal.ZonedDateTime | undefined;
}

/** `end`: of a PERIOD, a time or a duration. */
type Start = CalendarTime & { readonly end?: string | undefined };

function timesOf(event: ICAL.Component, name: string, zone?: string): Start[] {
  return event.getAllProperties(name).flatMap(property => {
    const [, { tzid = zone }, , ...values] = property.toJSON() as [
      string,
      { tzid?: string },
      string,
      ...(string | string[])[],
    ];
    return values.flatMap(value => {
      const [start = '', end] = [value].flat();
      return /\d/.test(start) ? [{ ...timeOf(start, tzid), end }] : [];
    });
  });
}
function startOf(event: ICAL.Component): Start {
  const [start] = [...timesOf(event, 'dtstart'), ...timesOf(event, 'recurrence-id')];
  if (start === undefined) throw new DateError(strings.errors.noStart);
  return start;
}
const textOf = (event: ICAL.Component, name: string): string =>
  String(event.getFirstPropertyValue(name) ?? '');
/** The venue is part of the name, where guests and printouts show it. */
function labelOf(event: ICAL.Component, master = event): string {
  const [name = '', venue = ''] = ['summary', 'location'].map(key =>
    (textOf(event, key) || textOf(master, key)).trim(),
  );
  const place = venue.split('\n').filter(Boolean).join(', ');
  return cleanTitle(name !== '' && place !== '' ? `${name} (${place})` : name + place);
}
const isCancelled = (event: ICAL.Component): boolean => /cancelled/i.test(textOf(event, 'status'));
const byRevision = (a: ICAL.Component, b: ICAL.Component): number =>
  Number(textOf(a, 'sequence')) - Number(textOf(b, 'sequence'));

function endOf(event: ICAL.Component, start: Start, zones: CalendarZones): Temporal.ZonedDateTime {
  const [from, first] = [zones.zoned(start), startOf(event)];
  if (start.end !== undefined)
    return start.end.includes('P') ? from.add(start.end) : zones.zoned(timeOf(start.end, start.tzid));
  const [end] = timesOf(event, 'dtend', first.tzid);
  if (end === undefined) return from.add(textOf(event, 'duration') || 'PT0S');
  return from.add(start.isDate ? first.wall.until(end.wall) : zones.zoned(first).until(zones.zoned(end)));
}

type Rule = Record<string, unknown> & { readonly until?: string; readonly count?: number };

/** A rule's wall-clock times after DTSTART, which itself counts as the first. UNTIL is left to the caller. */
function* stepsOf({ until: _until, count, ...parts }: Rule, { wall }: Start): Generator<string> {
  let last = wall.toString();
  const iterator = ICAL.Recur.fromData(parts).iterator(ICAL.Time.fromDateTimeString(last));
  const keepsDay =
    /MONTHLY|YEARLY/.test(String(parts.freq)) && !Object.keys(parts).some(part => /day|week/.test(part));
  const months = [parts.bymonth ?? []].flat();
  for (let left = (count ?? Infinity) - 1; left > 0;) {
    const next = iterator.next() as ICAL.Time | null;
    if (next === null) return;
    if (++candidates > candidatesMax) throw new DateError(strings.errors.endlessRule);
    // ical.js turns 29 February into 1 March, where the RFC skips the year.
    if (
      next.toString() <= last ||
      (keepsDay && next.day !== wall.day) ||
      (months.length > 0 && !months.includes(next.month))
    )
      continue;
    left--;
    yield (last = next.toString());
  }
}

/** `since`: a day; repeats before it are not returned. */
function startsOf(event: ICAL.Component, zones: CalendarZones, since: string, { from, to }: Period) {
  const first = startOf(event);
  const starts = [
    first,
    ...timesOf(event, 'rdate', first.tzid).map(one =>
      one.isDate ? { ...first, wall: one.wall.withPlainTime(first.wall) } : one,
    ),
  ];
  const base = first.wall.toString() > from.toString() ? first.wall : from.toPlainDateTime();
  let isCut = false;
  for (const property of event.getAllProperties('rrule')) {
    const rule = (property.toJSON() as unknown[])[3] as Rule;
    const until = rule.until === undefined ? undefined : timeOf(rule.until, first.tzid);
    if (until && until.wall.toString() < since) continue;
    const isOver = (start: Start): boolean =>
      until !== undefined &&
      (first.isDate || until.isDate
        ? start.wall.toPlainDate().toString() > zones.dayOf(until)
        : zones.zoned(start).epochMilliseconds > zones.zoned(until).epochMilliseconds);
    const isShort = until
      ? until.wall.year <= base.year + wholeSeriesYears
      : (rule.count ?? Infinity) <= datesMax;
    const horizon = (to?.add({ days: 2 }) ?? base.add({ years: isShort ? 100 : 1, days: 1 }))
      .toPlainDate()
      .toString();
    for (const step of stepsOf(rule, first)) {
      if (step < since) continue;
      const start = { ...first, wall: Temporal.PlainDateTime.from(step) };
      if (isOver(start)) break;
      isCut ||= step > horizon && to === undefined;
      if (step > horizon) break;
      if (starts.push(start) > datesMax) throw new DateError(strings.errors.tooMany(datesMax));
    }
  }
  return { starts, isCut };
}

/** `events`: all with one UID. `isCut`: the series goes on after the dates that are returned. */
export function occurrencesOf(
  events: readonly ICAL.Component[],
  zones: CalendarZones,
  period: Period,
): { dates: Dated[]; isCut: boolean } {
  candidates = 0;
  const revisions = events.toSorted(byRevision);
  const master = revisions.findLast(one => !one.hasProperty('recurrence-id'));
  if (master && isCancelled(master)) return { dates: [], isCut: false };
  const first = master && startOf(master);
  const idOf = (time: CalendarTime): string =>
    time.isDate || first?.isDate ? zones.dayOf(time) : zones.zoned(time).toInstant().toString();
  const overrides = new Map(
    revisions.flatMap(event =>
      timesOf(event, 'recurrence-id', first?.tzid).map(time => [idOf(time), { event, time }] as const),
    ),
  );
  const onwards = [...overrides]
    .filter(
      ([, { event }]) =>
        event.getFirstProperty('recurrence-id')?.getFirstParameter('range') === 'THISANDFUTURE',
    )
    .sort(([a], [b]) => (a < b ? -1 : 1));
  const excluded = new Set(master && timesOf(master, 'exdate', first?.tzid).map(idOf));
  const dates: Dated[] = [];
  const add = (event: ICAL.Component, start: Start): void => {
    if (isCancelled(event)) return;
    const from = zones.zoned(start);
    const hasLength = event.hasProperty('dtend') || event.hasProperty('duration');
    const end = endOf(hasLength ? event : (master ?? event), start, zones);
    const to =
      end.epochMilliseconds > from.epochMilliseconds
        ? end
        : from.add(start.isDate ? { days: 1 } : { hours: 1 });
    if (
      to.epochMilliseconds <= period.from.epochMilliseconds ||
      from.epochMilliseconds >= (period.to?.epochMilliseconds ?? Infinity)
    )
      return;
    dates.push({
      ...spanOf(from, to, start.isDate),
      label: labelOf(event, master),
    });
  };
  for (const [id, { event }] of overrides) if (!excluded.has(id)) add(event, startOf(event));
  if (master === undefined) return { dates, isCut: false };
  // An earlier repeat may last into the period, or be moved there.
  const { starts, isCut } = startsOf(
    master,
    zones,
    period.from.toPlainDate().subtract({ days: 31 }).toString(),
    period,
  );
  for (const [id, start] of new Map(starts.map(one => [idOf(one), one]))) {
    if ([id, start.wall.toPlainDate().toString()].some(key => excluded.has(key) || overrides.has(key)))
      continue;
    const change = onwards.findLast(([since]) => since < id)?.[1];
    const shift = change ? zones.zoned(change.time).until(zones.zoned(startOf(change.event))) : 'PT0S';
    add(change?.event ?? master, { ...start, wall: start.wall.add(shift) });
  }
  return { dates, isCut };
}
