/** Times in Peerloom's JSON (docs/protocols/documents-as-json.md). */
import { decodeSpan, type Dated, type TimeSpan } from '../../../base/time-span.ts';

export function spanAsJson(span: TimeSpan | undefined): Readonly<Record<string, unknown>> {
  if (span === undefined) return {};
  const [start, end] = [span.startMs, span.endMs].map(atMs => new Date(atMs).toISOString());
  return { start, end, timeZone: span.zone, allDay: span.isAllDay };
}

/** Empty if the values name no valid time. */
export function spanInJson({ start, end, timeZone, allDay }: Readonly<Record<string, unknown>>): {
  when?: Dated;
} {
  if (typeof start !== 'string' || typeof end !== 'string' || typeof timeZone !== 'string') return {};
  const when = decodeSpan([Date.parse(start), Date.parse(end), timeZone, allDay === true], '');
  return when === undefined ? {} : { when };
}
