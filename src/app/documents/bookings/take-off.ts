/** *Take off the waiting list…*, with which an admin takes anyone off a slot's list. */
import { html } from 'lit';
import type { SheetSlot } from '../../../services/bookings/booking-sheet.ts';
import { takeOffWaitingList } from '../../../services/bookings/waiting-list.ts';
import { askFor } from '../../../ui/ask.ts';
import { nameOf } from '../../../ui/names.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import { mayManage } from '../../session/naming.ts';
import { shownTitle } from '../dates/local-dates.ts';
import type { Editing } from '../editing.ts';
import { strings } from './organiser-strings.ts';
import type { WaitingState } from './waiting.ts';

export function takeOffItems(
  { session, values }: Editing,
  slot: SheetSlot,
  { waiters }: WaitingState,
): MenuItem[] {
  if (!mayManage(session) || waiters.every(({ isMine }) => isMine)) return [];
  const takeOff = async (): Promise<void> => {
    const form = await askFor(
      { ...strings.takeOff.question, text: shownTitle(slot) },
      html`<label class="whole"
        >${strings.takeOff.person}<select name="entry">
          ${waiters.map(({ name, who }) => html`<option value=${name}>${nameOf(who)}</option>`)}
        </select></label
      >`,
    );
    if (form !== undefined)
      values.transact(document => takeOffWaitingList(document, form.get('entry') as string));
  };
  return [{ label: strings.takeOff.menu, run: () => void takeOff() }];
}
