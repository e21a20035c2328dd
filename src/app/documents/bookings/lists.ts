/** A sheet's lists: a printed page for each name or day, and a spreadsheet with a row for each booking. */
import { confirmedOf, type BookingSheet, type Decisions } from '../../../services/bookings/booking-sheet.ts';
import type { Document } from '../../../crdt/document/document.ts';
import { replyReader } from '../../../guests/members/guest-requests.ts';
import { plainName } from '../../../services/guest-links/records.ts';
import { startDownload } from '../../../ui/download.ts';
import { tell } from '../../../ui/tell.ts';
import { wallTime, type TimeSpan } from '../../../base/time-span.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import type { Table } from '../../../workspace/export/tables.ts';
import { reportUnloaded } from '../dates/dates.ts';
import type { Editing } from '../editing.ts';
import type {} from '../print-request.ts';
import { shownReply } from './shown-replies.ts';
import { strings } from './strings.ts';

/** Date, start and end, in the slot's own zone. An end on another day has its date. */
export function timeCells({ startMs, endMs, zone, isAllDay }: TimeSpan): string[] {
  const start = wallTime(startMs, zone);
  const end = wallTime(endMs - Number(isAllDay), zone);
  const endDate = end.date === start.date ? '' : end.date;
  return isAllDay ? [start.date, '', endDate] : [start.date, start.time, `${endDate} ${end.time}`.trim()];
}

export function bookingsTable(
  document: Document,
  { slots, requests }: BookingSheet,
  group: Decisions,
): Table {
  const named = new Map(requests.map(request => [request.name, request]));
  const replyTo = replyReader(document);
  const hasSeats = slots.some(({ kind }) => kind === 'seats');
  const rows = slots.flatMap(slot =>
    [...confirmedOf(group, slot, name => named.get(name))].map(([place, name]) => {
      const request = named.get(name);
      return [
        ...(slot.when ? timeCells(slot.when) : ['', '', '']),
        slot.when?.label ?? slot.title,
        request && plainName(request.deviceId, request.who),
        shownReply(document, replyTo(name)),
        ...(hasSeats ? [slot.kind === 'seats' ? place : undefined] : []),
      ];
    }),
  );
  return {
    name: 'Bookings',
    head: ['Date', 'Start', 'End', 'Slot', 'Person', 'Answer', ...(hasSeats ? ['Seat'] : [])],
    rows,
  };
}

export function listItems(host: HTMLElement, editing: Editing, sheet: BookingSheet): MenuItem[] {
  const { session, documentId, values } = editing;
  const shown = editing.title().read() || strings.calendar.untitled;
  const print = (pagesBy: 'name' | 'day'): MenuItem => ({
    label: strings.lists.print[pagesBy],
    run: () =>
      tell(host, 'print-asked', { session, document: { documentId, kind: 'bookings', shown }, pagesBy }),
  });
  const download = (): void =>
    void import('../../../workspace/export/csv.ts').then(
      // Excel needs the byte order mark to read UTF-8.
      ({ csvOf }) =>
        startDownload(
          `${shown}.csv`,
          new Blob(['\ufeff', csvOf(bookingsTable(values.document, sheet, session.group))], {
            type: 'text/csv',
          }),
        ),
      (error: unknown) => reportUnloaded(host, error),
    );
  // Excel splits a CSV at the locale's separator, so German and French Excel show ours as one column.
  const downloadWorkbook = (): void =>
    void import('../spreadsheets.ts')
      .then(({ workbookOf }) => workbookOf([bookingsTable(values.document, sheet, session.group)]))
      .then(
        workbook => startDownload(`${shown}.xlsx`, workbook),
        (error: unknown) => reportUnloaded(host, error),
      );
  return [
    ...(sheet.slots.some(({ when }) => when?.label !== '') ? [print('name')] : []),
    ...(sheet.slots.some(({ when }) => when) ? [print('day')] : []),
    { label: strings.lists.xlsx, run: downloadWorkbook },
    { label: strings.lists.csv, run: download },
  ];
}
