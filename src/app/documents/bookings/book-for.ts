/**
 * The dialog *Book for someone…*: books or joins a waiting list for a person who has phoned. Also cancels any
 * guest's request.
 */
import { html, nothing } from 'lit';
import { isGuestId } from '../../../base/ids.ts';
import { deviceOf, type BookingRequest } from '../../../services/bookings/booking-sheet.ts';
import { singleAttemptOf } from '../../../services/bookings/waiting-list.ts';
import { bookFor, cancelFor } from '../../../guests/members/on-behalf.ts';
import { plainName } from '../../../services/guest-links/records.ts';
import { ask, askFor } from '../../../ui/ask.ts';
import { tell } from '../../../ui/tell.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import type { Edit } from '../../../workspace/model/edits.ts';
import { isOpen, isPast } from '../../../workspace/model/sheet.ts';
import { shownTitle } from '../dates/local-dates.ts';
import { strings as editingWords } from '../editing-strings.ts';
import type { Editing } from '../editing.ts';
import { checkName, entryOf, nameIn, targetOf, theirNameField } from '../for-someone.ts';
import type { SlotState, SheetRequests } from './slot-state.ts';
import { isFull, type WaitingState } from './waiting.ts';
import { replyField, replyIn } from './sign-up.ts';
import { strings } from './organiser-strings.ts';

async function bookForSomeone(
  host: HTMLElement,
  editing: Editing,
  { slot, owners }: SlotState,
  waits: boolean,
): Promise<void> {
  const seats = Array.from({ length: slot.places }, (_, at) => at + 1).filter(
    seat => !owners.some(({ place }) => place === seat),
  );
  const seatField = html`<label class="whole"
    >${strings.forSomeone.seat}<select name="seat">
      ${seats.map(seat => html`<option>${seat}</option>`)}
    </select></label
  >`;
  const form = await askFor(
    {
      ...strings.forSomeone.question,
      ...(waits && strings.forSomeone.waiting.question),
      text: shownTitle(slot),
    },
    html`${theirNameField()}${slot.kind === 'seats' && !waits ? seatField : nothing}${replyField(editing)}`,
    checkName,
  );
  if (form === undefined) return;
  const booking: Edit = document => {
    const target = targetOf(editing, 'bookings', document);
    const requestId = bookFor(
      target,
      entryOf(editing, nameIn(form)),
      slot,
      waits ? 'waiting-list' : Number(form.get('seat')),
      replyIn(form),
    );
    if (requestId !== undefined) return cancelling(requestId);
    tell(host, 'remark-made', editingWords.forSomeone.refused);
    return undefined;
  };
  const cancelling =
    (requestId: string): Edit =>
    document => {
      cancelFor(document, requestId);
      return booking;
    };
  editing.apply(booking);
}

export function bookForItems(
  host: HTMLElement,
  editing: Editing,
  slotState: SlotState,
  waiting: WaitingState,
): MenuItem[] {
  const { slot, hasRoom, owners } = slotState;
  const book = {
    label: strings.forSomeone.menu,
    disabled: !hasRoom || owners.length >= slot.places,
    run: () => void bookForSomeone(host, editing, slotState, false),
  };
  const wait = {
    label: strings.forSomeone.waiting.menu,
    disabled: !hasRoom,
    run: () => void bookForSomeone(host, editing, slotState, true),
  };
  return isFull(slotState, waiting) && !isPast(slot) ? [book, wait] : [book];
}

type GuestRequest = Pick<BookingRequest, 'name' | 'deviceId' | 'who' | 'place'>;

export const isGuestRequest = (requestId: string): boolean => isGuestId(deviceOf(requestId) ?? '');

/** *Cancel for them…*, for an organiser and for whoever may release a booking. With several guests, it asks for whom. */
export function cancelForItems(
  { session, values }: Editing,
  { slot, owners }: SlotState,
  { waiters }: WaitingState,
  requests: SheetRequests,
  isOrganising: boolean,
): MenuItem[] {
  const mayCancel = ({ name }: BookingRequest): boolean =>
    isOrganising || owners.some(owner => owner.name === name && owner.isReleasable);
  const asked = requests
    .for(slot)
    .filter(request => isGuestId(request.deviceId) && isOpen(request, session.group) && mayCancel(request));
  const waiting = (isOrganising ? waiters : []).flatMap(waiter => {
    const name = singleAttemptOf(waiter.name);
    return name === undefined ? [] : { ...waiter, name, place: 0 };
  });
  const open: GuestRequest[] = [...asked, ...waiting];
  const [first] = open;
  if (first === undefined) return [];
  const guestOf = ({ deviceId, who }: GuestRequest): string => plainName(deviceId, who);
  const option = (request: GuestRequest) => {
    const seat =
      slot.kind === 'seats' && request.place > 0
        ? `${strings.forSomeone.seat} ${String(request.place)}: `
        : '';
    return html`<option value=${request.name}>
      ${seat}${waiting.some(({ name }) => name === request.name) ? strings.forSomeone.waiting.guest(guestOf(request)) : guestOf(request)}
    </option>`;
  };
  const choose = async (): Promise<string | undefined> => {
    const question = { ...strings.forSomeone.cancelQuestion(guestOf(first)), text: shownTitle(slot) };
    if (open.length === 1) return (await ask(question)) ? first.name : undefined;
    const form = await askFor(
      { ...question, title: strings.forSomeone.cancelWhose },
      html`<label class="whole"
        >${strings.forSomeone.guest}<select name="wish">
          ${open.map(option)}
        </select></label
      >`,
    );
    return form?.get('wish') as string | undefined;
  };
  const cancel = async (): Promise<void> => {
    const requestId = await choose();
    if (requestId !== undefined) values.transact(document => cancelFor(document, requestId));
  };
  return [{ label: strings.forSomeone.cancel, run: () => void cancel() }];
}
