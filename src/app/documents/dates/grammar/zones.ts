/** Time zones in typed text: as an offset, as an abbreviation, or by their city. */
import { cityOf } from '../../../../base/time-span.ts';
import type { Line, Match } from './line.ts';
import { viewerZone } from '../../../../ui/today.ts';

/** The shapes that `Intl` gives in our languages: CEST, MESZ, HAE. */
const abbreviation = /^(?:[A-Z]{1,3}T|[MOW]ES?Z|H[AN][A-Z]{1,2})$/;

/** `GMT+2` is `+02:00`. An abbreviation is returned as it is. */
export function zoneMarkAt(line: Line, from: number): Match<string> | undefined {
  const at = line.skipSign('(', from);
  const closed = (end: number): number => (at > from ? line.skipSign(')', end) : end);
  const written = line.slice(at, at + 1);
  if (!/^(?:gmt|utc)$/i.test(written))
    return abbreviation.test(written) ? { value: written, end: closed(at + 1) } : undefined;
  // The tokens of `+5:30`.
  const [signAt, hoursAt, colonAt, minutesAt] = [at + 1, at + 2, at + 3, at + 4];
  const hours = line.joined('+-', signAt) ? line.digits(hoursAt, 1, 2) : undefined;
  // People in Britain write GMT all year, so it is checked like any abbreviation. "(UTC)" is a city.
  if (hours === undefined || hours > 14)
    return written === 'UTC' && at > from ? undefined : { value: written.toUpperCase(), end: closed(at + 1) };
  const minutes = line.joined(':', colonAt) ? line.digits(minutesAt, 2) : undefined;
  const offset = [hours, (minutes ?? 0) % 60].map(number => String(number).padStart(2, '0')).join(':');
  return {
    value: (line.sign('+', signAt) ? '+' : '-') + offset,
    end: closed((minutes === undefined ? hoursAt : minutesAt) + 1),
  };
}

let cities: ReadonlyMap<string, string> | undefined;

/** The inverse of `cityOf`. */
export function zoneOfCity(city: string): string | undefined {
  cities ??= new Map(
    [...Intl.supportedValuesOf('timeZone'), 'UTC', viewerZone()].map(zone => [cityOf(zone), zone]),
  );
  return cities.get(city);
}
