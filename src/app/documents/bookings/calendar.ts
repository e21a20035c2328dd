/** A sheet, or this person's bookings in it, as a calendar file. */
import type { BookingSheet } from '../../../services/bookings/booking-sheet.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import { descriptionOf } from '../../../workspace/model/description.ts';
import type { Editing } from '../editing.ts';
import { downloadCalendar } from '../dates/dates.ts';
import type { SheetRequests } from './slot-state.ts';
import { strings } from './strings.ts';

/** None if the sheet has no dates. */
export function calendarItems(
  host: HTMLElement,
  editing: Editing,
  { slots }: BookingSheet,
  requests: SheetRequests,
): MenuItem[] {
  const { group } = editing.session;
  const about = descriptionOf(editing.values.document);
  const name = editing.title().read() || strings.calendar.untitled;
  const events = slots.flatMap(slot => {
    const { when, key } = slot;
    if (when === undefined) return [];
    const owners = [...requests.confirmedOf(slot, group).values()];
    return {
      ...when,
      uid: key,
      summary: when.label === '' ? name : `${name}: ${when.label}`,
      description: [
        about,
        owners.length === 0
          ? ''
          : strings.bookedBy(owners.map(one => requests.whoOf(one) ?? strings.someone)),
      ]
        .filter(Boolean)
        .join('\n\n'),
      isMine: owners.some(one => requests.isMine(one)),
    };
  });
  if (events.length === 0) return [];
  const mine = events.filter(({ isMine }) => isMine);
  return [
    {
      label: strings.calendar.mine,
      disabled: mine.length === 0,
      run: () => downloadCalendar(host, name, mine),
    },
    { label: strings.calendar.all, run: () => downloadCalendar(host, name, events) },
  ];
}
