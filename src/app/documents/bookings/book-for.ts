/** *Book for someone…*, for a person who has phoned, and cancelling that again. */
import { html, nothing } from 'lit';
import { guestOf } from '../../../guests/members/guest-requests.ts';
import { bookFor, cancelFor } from '../../../guests/members/on-behalf.ts';
import { ask, askFor } from '../../../ui/ask.ts';
import { tell } from '../../../ui/tell.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import type { Edit } from '../../../workspace/model/edits.ts';
import { isOpen } from '../../../workspace/model/sheet.ts';
import { shownTitle } from '../dates/local-dates.ts';
import { words as editingWords } from '../editing-words.ts';
import type { Editing } from '../editing.ts';
import { checkName, entryOf, nameIn, targetOf, theirNameField } from '../for-someone.ts';
import type { Line, Wishes } from './line.ts';
import { replyField, replyIn } from './sign-up.ts';
import { words } from './organiser-words.ts';

async function bookForSomeone(
  host: HTMLElement,
  editing: Editing,
  { bookable, owners }: Line,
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
    { ...words.forSomeone.question, text: shownTitle(bookable) },
    html`${theirNameField()}${bookable.kind === 'seats' ? seatField : nothing}${replyField(editing)}`,
    checkName,
  );
  if (form === undefined) return;
  const booking: Edit = document => {
    const target = targetOf(editing, 'bookings', document);
    const wish = bookFor(
      target,
      entryOf(editing, nameIn(form)),
      bookable,
      Number(form.get('seat')),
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

export function forSomeoneItems(host: HTMLElement, editing: Editing, line: Line, wishes: Wishes): MenuItem[] {
  const { bookable, owners } = line;
  const { session, values } = editing;
  const cancel = async (wish: string, name: string): Promise<void> => {
    if (await ask({ ...words.forSomeone.cancelQuestion(name), text: shownTitle(bookable) }))
      values.transact(document => cancelFor(document, wish));
  };
  return [
    {
      label: words.forSomeone.menu,
      disabled: !line.hasRoom || owners.length >= bookable.places,
      run: () => void bookForSomeone(host, editing, line),
    },
    ...wishes.for(bookable).flatMap(wish => {
      const guest = isOpen(wish, session.group) ? guestOf(values.document, wish.name) : undefined;
      if (guest?.enteredBy === undefined) return [];
      return { label: words.forSomeone.cancel(guest.name), run: () => void cancel(wish.name, guest.name) };
    }),
  ];
}
