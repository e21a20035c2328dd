/** Applies the zone that a line names (DATE7 of SPEC.md). */
import { wallTime, type TimeSpan } from '../../../base/time-span.ts';
import { lexicons } from './grammar/lexicon.ts';
import type { Parts } from './grammar/parts.ts';
import { zoneOfCity } from './grammar/zones.ts';
import { DateError } from './series.ts';
import { strings } from './strings.ts';

/** The line names a zone that is not the chosen one, and not clearly another. */
export class ZoneError extends DateError {
  readonly written: string;
  constructor(written: string) {
    super(strings.errors.otherZone(written));
    this.written = written;
  }
}

const namers = new Map<string, readonly Intl.DateTimeFormat[]>();

/** What `zone` is called at that time: its offset, and its abbreviation in each of our locales. */
function namesOf(timeZone: string, atMs: number): string[] {
  const formats = namers.get(timeZone) ?? [
    new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' }),
    ...lexicons()
      .flatMap(({ vocabulary }) => vocabulary.locales)
      .map(locale => new Intl.DateTimeFormat(locale, { timeZone, timeZoneName: 'short' })),
  ];
  namers.set(timeZone, formats);
  return formats.map(format => {
    const name = format.formatToParts(atMs).find(({ type }) => type === 'timeZoneName')?.value ?? '';
    return name.replace(/^GMT(?=[+-]\d\d:)/, '');
  });
}

/** `spansIn` makes the spans for a zone. `tail`: the words after the date and the times. */
export function inWrittenZone(
  { parts, tail = '' }: { readonly parts: Parts; readonly tail?: string },
  chosenZone: string,
  spansIn: (zone: string) => TimeSpan[],
): TimeSpan[] {
  const zone = parts.zone ?? chosenZone;
  const spans = spansIn(zone);
  const [first] = spans;
  if (first === undefined || parts.start === undefined) return spans;

  // "15:00 in Berlin" is how the app shows another zone's time, but it may as well name a venue.
  const [place = '', city = ''] = /^(?:in|à|en) (.+)$/.exec(tail) ?? [];
  const there = zoneOfCity(city) ?? zone;
  if (wallTime(first.startMs, there).time !== wallTime(first.startMs, zone).time) throw new ZoneError(place);

  const marks = [...new Set([parts.start.zone, parts.end?.zone])].filter(mark => mark !== undefined);
  if (marks.length === 0) return spans;
  const names = [first.startMs, first.endMs].flatMap(atMs => namesOf(zone, atMs));
  const [foreign] = marks.filter(mark => !names.includes(mark));
  if (foreign === undefined) return spans;
  // An abbreviation is not trusted: CST names three zones, and people write EST in summer.
  if (marks.length > 1 || !/^(?:[+-]|UTC$)/.test(foreign)) throw new ZoneError(foreign);
  return spansIn(foreign).map(span => ({ ...span, zone }));
}
