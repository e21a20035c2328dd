/** The times of a calendar file, and the zones that they name. */
import ICAL from 'ical.js';
import { Temporal } from 'temporal-polyfill';
import { WINDOWS_TO_IANA_MAP } from 'windows-iana';
import { DateError } from './series.ts';
import { strings } from './strings.ts';

/** A DATE or DATE-TIME value (RFC 5545, 3.3.4 and 3.3.5). */
export interface CalendarTime {
  readonly wall: Temporal.PlainDateTime;
  readonly isDate: boolean;
  /** Undefined: floating. */
  readonly tzid: string | undefined;
}

/** Goes by the value's form, since many files omit `VALUE=DATE`. */
export function timeOf(value: string, tzid: string | undefined): CalendarTime {
  const basic = value.replace(/[-:\sZ]/g, '').replace(/T$/, '');
  return {
    wall: Temporal.PlainDateTime.from(basic),
    isDate: !basic.includes('T'),
    tzid: value.endsWith('Z') ? 'UTC' : tzid,
  };
}

function isKnown(timeZone: string): boolean {
  try {
    Temporal.Now.plainDateISO(timeZone);
    return true;
  } catch {
    return false;
  }
}

export class CalendarZones {
  readonly #viewer: string;
  readonly #defined: readonly ICAL.Timezone[];
  readonly #resolved = new Map<string, string | ICAL.Timezone | undefined>();

  constructor(definitions: readonly ICAL.Component[], viewer: string) {
    this.#defined = definitions.map(one => new ICAL.Timezone(one));
    this.#viewer = viewer;
  }

  /** The browser's rules for a zone are newer than those in a file, and many files have none. */
  #resolve(tzid: string): string | ICAL.Timezone | undefined {
    if (!this.#resolved.has(tzid)) {
      const windows = WINDOWS_TO_IANA_MAP.find(
        ({ windowsName, territory }) =>
          territory === '001' && windowsName.toLowerCase() === tzid.toLowerCase(),
      );
      // As in "/mozilla.org/20050126_1/Europe/Berlin" and "(UTC+01:00) Amsterdam, Berlin".
      const path = tzid.split('/').slice(-2).join('/');
      const cities = tzid.split(/[),] /).map(city => `/${city.replaceAll(' ', '_')}`);
      this.#resolved.set(
        tzid,
        [windows?.iana[0] ?? tzid, path].find(isKnown) ??
          this.#defined.find(one => one.tzid === tzid) ??
          Intl.supportedValuesOf('timeZone').find(name => cities.some(city => name.endsWith(city))),
      );
    }
    return this.#resolved.get(tzid);
  }

  /** In its own zone if that has an IANA name, otherwise in the viewer's. */
  zoned({ wall, isDate, tzid }: CalendarTime): Temporal.ZonedDateTime {
    if (isDate || tzid === undefined) return wall.toZonedDateTime(this.#viewer);
    const zone = this.#resolve(tzid);
    if (zone === undefined) throw new DateError(strings.errors.unknownZone(tzid));
    if (typeof zone === 'string' && !zone.endsWith('UTC')) return wall.toZonedDateTime(zone);
    const seconds =
      typeof zone === 'string' ? 0 : zone.utcOffset(ICAL.Time.fromDateTimeString(wall.toString()));
    return wall.toZonedDateTime('UTC').subtract({ seconds }).withTimeZone(this.#viewer);
  }

  /** The day of an all-day series that a time names. Outlook writes local midnight, often in UTC. */
  dayOf({ wall, isDate, tzid }: CalendarTime): string {
    if (isDate || tzid !== 'UTC') return wall.toPlainDate().toString();
    // 23:59:59 ends the day before the midnight that it is nearest to.
    const isEnd = wall.minute % 15 === 14;
    const midnight = isEnd ? wall.add({ minutes: 1 }).with({ second: 0 }) : wall;
    const next = midnight.round({ smallestUnit: 'day', roundingMode: 'ceil' });
    const isNext = [...this.#defined.map(one => one.tzid), undefined].some(name =>
      this.zoned({ wall: next, isDate: false, tzid: name })
        .withTimeZone('UTC')
        .toPlainDateTime()
        .equals(midnight),
    );
    return (isNext || midnight.hour > 12 ? next : midnight)
      .toPlainDate()
      .subtract({ days: Number(isEnd) })
      .toString();
  }
}
