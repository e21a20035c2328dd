/** *Book for someone…*, for a person who has phoned, also on a waiting list, and cancelling any guest's request. */
import { html, nothing } from 'lit';
import { isGuestId } from '../../../base/ids.ts';
import { deviceOf, type Wish } from '../../../services/bookings/booking-sheet.ts';
import { singleAttemptOf } from '../../../services/bookings/waiting-list.ts';
import { bookFor, cancelFor } from '../../../guests/members/on-behalf.ts';
import { plainName } from '../../../services/guest-links/records.ts';
import { ask, askFor } from '../../../ui/ask.ts';
import { tell } from '../../../ui/tell.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import type { Edit } from '../../../workspace/model/edits.ts';
import { isOpen, isPast } from '../../../workspace/model/sheet.ts';
import { shownTitle } from '../dates/local-dates.ts';
import { words as editingWords } from '../editing-strings.ts';
import type { Editing } from '../editing.ts';
import { checkName, entryOf, nameIn, targetOf, theirNameField } from '../for-someone.ts';
import type { Line, Wishes } from './slot-state.ts';
import { isFull, type Standing } from './people-of-slot.ts';
import { replyField, replyIn } from './sign-up.ts';
import { words } from './organiser-strings.ts';

async function bookForSomeone(
  host: HTMLElement,
  editing: Editing,
  { bookable, owners }: Line,
  waits: boolean,
): Promise<void> {
  const seats = Array.from({ length: bookable.places }, (_, at) => at + 1).filter(
    seat => !owners.some(({ place }) => place === seat),
  );
  const seatField = html`<label class="whole"
    >${words.forSomeone.seat}<select name="seat">
      ${seats.map(seat => html`<option>${seat}</option>`)}
    </select></label
  >`;
  const form = await askFor(
    {
      ...words.forSomeone.question,
      ...(waits && words.forSomeone.waiting.question),
      text: shownTitle(bookable),
    },
    html`${theirNameField()}${bookable.kind === 'seats' && !waits ? seatField : nothing}${replyField(editing)}`,
    checkName,
  );
  if (form === undefined) return;
  const booking: Edit = document => {
    const target = targetOf(editing, 'bookings', document);
    const wish = bookFor(
      target,
      entryOf(editing, nameIn(form)),
      bookable,
      waits ? 'waiting-list' : Number(form.get('seat')),
      replyIn(form),
    );
    if (wish !== undefined) return cancelling(wish);
    tell(host, 'remark-made', editingWords.forSomeone.refused);
    return undefined;
  };
  const cancelling =
    (wish: string): Edit =>
    document => {
      cancelFor(document, wish);
      return booking;
    };
  editing.apply(booking);
}

export function bookForItems(
  host: HTMLElement,
  editing: Editing,
  line: Line,
  standing: Standing,
): MenuItem[] {
  const { bookable, hasRoom, owners } = line;
  const book = {
    label: words.forSomeone.menu,
    disabled: !hasRoom || owners.length >= bookable.places,
    run: () => void bookForSomeone(host, editing, line, false),
  };
  const wait = {
    label: words.forSomeone.waiting.menu,
    disabled: !hasRoom,
    run: () => void bookForSomeone(host, editing, line, true),
  };
  return isFull(line, standing) && !isPast(bookable) ? [book, wait] : [book];
}

type GuestRequest = Pick<Wish, 'name' | 'deviceId' | 'who' | 'place'>;

export const isGuestWish = (wish: string): boolean => isGuestId(deviceOf(wish) ?? '');

/** *Cancel for them…*, for an organiser and for whoever may release a booking. With several guests, it asks for whom. */
export function cancelForItems(
  { session, values }: Editing,
  { bookable, owners }: Line,
  { waiters }: Standing,
  wishes: Wishes,
  isOrganising: boolean,
): MenuItem[] {
  const mayCancel = ({ name }: Wish): boolean =>
    isOrganising || owners.some(owner => owner.name === name && owner.isReleasable);
  const asked = wishes
    .for(bookable)
    .filter(wish => isGuestId(wish.deviceId) && isOpen(wish, session.group) && mayCancel(wish));
  const waiting = (isOrganising ? waiters : []).flatMap(waiter => {
    const name = singleAttemptOf(waiter.name);
    return name === undefined ? [] : { ...waiter, name, place: 0 };
  });
  const open: GuestRequest[] = [...asked, ...waiting];
  const [first] = open;
  if (first === undefined) return [];
  const guestOf = ({ deviceId, who }: GuestRequest): string => plainName(deviceId, who);
  const option = (wish: GuestRequest) => {
    const seat =
      bookable.kind === 'seats' && wish.place > 0 ? `${words.forSomeone.seat} ${String(wish.place)}: ` : '';
    return html`<option value=${wish.name}>
      ${seat}${waiting.some(({ name }) => name === wish.name) ? words.forSomeone.waiting.guest(guestOf(wish)) : guestOf(wish)}
    </option>`;
  };
  const choose = async (): Promise<string | undefined> => {
    const question = { ...words.forSomeone.cancelQuestion(guestOf(first)), text: shownTitle(bookable) };
    if (open.length === 1) return (await ask(question)) ? first.name : undefined;
    const form = await askFor(
      { ...question, title: words.forSomeone.cancelWhose },
      html`<label class="whole"
        >${words.forSomeone.guest}<select name="wish">
          ${open.map(option)}
        </select></label
      >`,
    );
    return form?.get('wish') as string | undefined;
  };
  const cancel = async (): Promise<void> => {
    const wish = await choose();
    if (wish !== undefined) values.transact(document => cancelFor(document, wish));
  };
  return [{ label: words.forSomeone.cancel, run: () => void cancel() }];
}
