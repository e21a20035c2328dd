/**
 * The dialog *Book for someone…*: books for another member, or books or joins a waiting list for a person who
 * has phoned. Also cancels such a request, and any guest's.
 */
import { html, nothing, type TemplateResult } from 'lit';
import { isGuestId } from '../../../base/ids.ts';
import type { SheetReply } from '../../../base/sheet-reply.ts';
import type { Document } from '../../../crdt/document/document.ts';
import {
  deviceOf,
  memberOf,
  readBookings,
  turnAfter,
  type BookingRequest,
  type SheetSlot,
} from '../../../services/bookings/booking-sheet.ts';
import { addRequest } from '../../../services/bookings/sheet-edits.ts';
import { setMemberReply } from '../../../services/bookings/sign-up.ts';
import { recordAgreed } from '../../../workspace/model/agreed.ts';
import type { Directory, PersonRef } from '../../../workspace/model/people.ts';
import { nameOf } from '../../../ui/names.ts';
import { directoryOf, membersOf } from '../../people/directory.ts';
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

/** BOOK11. */
function bookingFor(
  editing: Editing,
  member: PersonRef,
  slot: SheetSlot,
  place: number,
  reply: SheetReply,
): Edit {
  const { documentId, session } = editing;
  const booking: Edit = document => {
    const wallMs = Date.now();
    const requestId = addRequest(document, {
      deviceId: session.deviceId,
      member: member.deviceId,
      who: member.name,
      colour: member.colour,
      slot,
      place,
      wallMs,
      turn: turnAfter(readBookings(document, documentId).requests, session.group, wallMs),
      waitsForTickets: true,
      random: crypto.getRandomValues(new Uint8Array(8)),
    });
    recordAgreed(document, slot.id, requestId, editing.title(slot.id).read());
    recordAgreed(document, undefined, requestId, editing.title().read());
    setMemberReply(document, requestId, reply);
    return later => {
      cancelFor(later, requestId);
      return booking;
    };
  };
  return booking;
}

/** Choosing a member puts the field for a name away. */
function memberField(members: readonly PersonRef[], directory: Directory): TemplateResult | typeof nothing {
  if (members.length === 0) return nothing;
  const chosen = ({ currentTarget }: Event): void => {
    const { form, value } = currentTarget as HTMLSelectElement;
    const name = form?.elements.namedItem('name') as HTMLInputElement;
    name.disabled = value !== '';
    name.closest('label')?.toggleAttribute('hidden', name.disabled);
  };
  return html`<label class="whole"
    >${strings.forSomeone.member}<select name="member" @change=${chosen}>
      <option value="">${strings.forSomeone.noMember}</option>
      ${members.map(one => html`<option value=${one.deviceId}>${nameOf(directory.resolve(one).name)}</option>`)}
    </select></label
  >`;
}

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
  const { session } = editing;
  const directory = directoryOf(session);
  const members = (waits ? [] : membersOf(session, directory))
    .filter(({ deviceId }) => !directory.isSame(deviceId, session.deviceId))
    .sort((a, b) => a.name.localeCompare(b.name));
  const memberIn = (filled: FormData) => members.find(({ deviceId }) => deviceId === filled.get('member'));
  const form = await askFor(
    {
      ...strings.forSomeone.question,
      ...(waits && strings.forSomeone.waiting.question),
      text: shownTitle(slot),
    },
    html`${memberField(members, directory)}${theirNameField()}${slot.kind === 'seats' && !waits ? seatField : nothing}${replyField(editing)}`,
    filled => (memberIn(filled) ? undefined : checkName(filled)),
  );
  if (form === undefined) return;
  const member = memberIn(form);
  if (member !== undefined) {
    const hasPlace = readBookings(editing.values.document, editing.documentId).requests.some(
      one =>
        one.resource === slot.resource &&
        directory.isSame(one.deviceId, member.deviceId) &&
        isOpen(one, session.group),
    );
    const text = strings.forSomeone.secondPlace(nameOf(directory.resolve(member).name));
    if (hasPlace && !(await ask({ ...strings.forSomeone.question, text }))) return;
    const place = slot.kind === 'slot' ? 1 : Number(form.get('seat'));
    editing.apply(bookingFor(editing, member, slot, place, replyIn(form)));
    return;
  }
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

/** A guest's request, or one that a member has made for another. Cancelling it needs no signed release. */
export const isOnBehalf = (document: Document, requestId: string): boolean =>
  isGuestId(deviceOf(requestId) ?? '') || memberOf(document, requestId) !== undefined;

/** *Cancel for them…*, for an organiser, for whoever entered a member, and for whoever may release a booking. */
export function cancelForItems(
  { session, values }: Editing,
  { slot, owners }: SlotState,
  { waiters }: WaitingState,
  requests: SheetRequests,
  isOrganising: boolean,
): MenuItem[] {
  const mayCancel = ({ name, enteredBy }: BookingRequest): boolean =>
    isOrganising ||
    session.group.ours.some(device => device === enteredBy) ||
    owners.some(owner => owner.name === name && owner.isReleasable);
  const asked = requests
    .for(slot)
    .filter(
      request =>
        isOnBehalf(values.document, request.name) &&
        !requests.isMine(request.name) &&
        isOpen(request, session.group) &&
        mayCancel(request),
    );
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
