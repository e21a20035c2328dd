/** What sheets and polls use of this folder. Temporal and ical.js are loaded with their first use. */
import { saveFile } from '../../../ui/save-file.ts';
import { tell } from '../../../ui/tell.ts';
import type {} from '../../status/remark-controller.ts';
import type { CalendarEvent } from './icalendar.ts';
import type { DatesAnswer, DatesRequest } from './ws-dates.ts';

/** A cheap test for text that may name dates, so that other text loads nothing and waits for nothing. */
export const mayBeDates = (lines: readonly string[]): boolean =>
  lines.length === 1
    ? /\bevery \w/i.test(lines[0] ?? '')
    : lines.every(line => /\d[-/.]\d|jan|feb|mar|apr|may|ju[nl]|aug|sep|oct|nov|dec/i.test(line));

export function reportUnloaded(host: HTMLElement, error: unknown): void {
  console.error(error);
  tell(host, 'remark-made', 'That part of Peerloom didn’t load. Check your connection and try again.');
}

/** If the dialog cannot be loaded, typed text stays text. */
export async function chooseDates(host: HTMLElement, request: DatesRequest): Promise<DatesAnswer> {
  try {
    return await (await import('./ws-dates.ts')).askDates(request);
  } catch (error) {
    reportUnloaded(host, error);
    return request.lines && 'text';
  }
}

export function downloadCalendar(host: HTMLElement, name: string, events: readonly CalendarEvent[]): void {
  import('./icalendar.ts').then(
    ({ writeCalendar }) =>
      saveFile(`${name}.ics`, new Blob([writeCalendar(events, Date.now())], { type: 'text/calendar' })),
    (error: unknown) => reportUnloaded(host, error),
  );
}
