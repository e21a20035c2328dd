/** A sheet, or this person's bookings in it, as a calendar file. */
import type { BookingSheet } from '../../../services/bookings/booking-sheet.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import { descriptionOf } from '../../../workspace/model/description.ts';
import type { Editing } from '../editing.ts';
import { downloadCalendar } from '../dates/dates.ts';
import type { Wishes } from './slot-state.ts';
import { words } from './strings.ts';

/** None if the sheet has no dates. */
export function calendarItems(
  host: HTMLElement,
  editing: Editing,
  { bookables }: BookingSheet,
  wishes: Wishes,
): MenuItem[] {
  const { group } = editing.session;
  const about = descriptionOf(editing.values.document);
  const name = editing.title().read() || words.calendar.untitled;
  const events = bookables.flatMap(bookable => {
    const { when, key } = bookable;
    if (when === undefined) return [];
    const owners = [...wishes.confirmedOf(bookable, group).values()];
    return {
      ...when,
      uid: key,
      summary: when.label === '' ? name : `${name}: ${when.label}`,
      description: [
        about,
        owners.length === 0 ? '' : words.bookedBy(owners.map(one => wishes.whoOf(one) ?? words.someone)),
      ]
        .filter(Boolean)
        .join('\n\n'),
      isMine: owners.some(one => wishes.isMine(one)),
    };
  });
  if (events.length === 0) return [];
  const mine = events.filter(({ isMine }) => isMine);
  return [
    {
      label: words.calendar.mine,
      disabled: mine.length === 0,
      run: () => downloadCalendar(host, name, mine),
    },
    { label: words.calendar.all, run: () => downloadCalendar(host, name, events) },
  ];
}
