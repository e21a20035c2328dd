/** What the page asks before it books or cancels. */
import { html, nothing, type TemplateResult } from 'lit';
import { answers, questionTagOf, type SheetReply } from '../../base/sheet-reply.ts';
import { isOverlapping } from '../../base/time-span.ts';
import type { GuestClient } from '../client.ts';
import { guestLimits } from '../../services/guest-links/limits.ts';
import { stands } from '../person.ts';
import type { SheetContent, Slot, View } from '../../services/guest-links/view.ts';
import { titleOf } from './dates.ts';
import { choices, showDialog, slotHead } from './dialog.ts';
import { icons } from './icons.ts';
import { placesOf, type Offer } from './offers.ts';
import type { Booking } from './own-bookings.ts';
import { nameField, nameOf } from './people.ts';
import { peopleIn } from './sheet.ts';
import { slotOf } from './slots.ts';
import { strings } from './strings.ts';
import { isInputMethodKey } from '../../ui/input-method.ts';

/** For all of this browser's people, since one parent goes to each child's talk. */
function warningsOf(client: GuestClient, content: SheetContent, slot: Slot): string[] {
  const warnings = client.people.flatMap(person =>
    person.requests.filter(stands).flatMap(request => {
      const other = slotOf(content, request);
      if (other?.id === slot.id) return strings().secondPlace(nameOf(client, person));
      return other && isOverlapping(other.when, slot.when)
        ? strings().clash(nameOf(client, person), titleOf(other))
        : [];
    }),
  );
  return [...new Set(warnings)];
}

function seatField({
  slot: { places, takenSeats },
  own,
  askedPlaces,
  action,
}: Offer): TemplateResult | typeof nothing {
  if (takenSeats === undefined || action !== 'book') return nothing;
  const seats = Array.from({ length: places }, (_, at) => at + 1).filter(
    seat => !takenSeats.includes(seat) && !own.some(({ place }) => place === seat),
  );
  const first = seats.find(seat => !askedPlaces.includes(seat));
  const option = (seat: number): TemplateResult =>
    html`<option value=${seat} ?selected=${seat === first}>
      ${strings().seatNumber(seat)}${askedPlaces.includes(seat) ? ` (${strings().asked})` : ''}
    </option>`;
  return html`<label for="seat">${strings().seat}</label>
    <span class="choice"
      ><select id="seat" name="seat">
        ${seats.map(option)}</select
      >${icons.down}</span
    >`;
}

/** What the dialog shows is what the reply records, whatever the sheet becomes meanwhile. */
const replyTo = ({ question, sharesReplies }: SheetContent, text: string): SheetReply => ({
  text,
  isShared: sharesReplies === true,
  question: question && questionTagOf(question),
});

function replyField(
  content: SheetContent,
  hasRoom: (name: string, reply: SheetReply) => boolean,
  text = '',
): TemplateResult {
  const { question, sharesReplies: isShared } = content;
  const check = ({ target }: Event): void => {
    const field = target as HTMLTextAreaElement;
    // The name may still change, so the longest one must fit.
    const fits = hasRoom('€'.repeat(guestLimits.nameLength), replyTo(content, field.value));
    field.setCustomValidity(field.value === '' || fits ? '' : strings().replyTooLong);
  };
  // A reply is one line, which this field wraps.
  const submit = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || isInputMethodKey(event)) return;
    event.preventDefault();
    (event.target as HTMLTextAreaElement).form?.querySelector<HTMLElement>('.primary')?.click();
  };
  return html`<label for="reply" dir="auto">${question}</label>
    <textarea
      id="reply"
      name="reply"
      dir="auto"
      enterkeyhint="send"
      aria-describedby="reply-seen"
      maxlength=${guestLimits.replyLength}
      .value=${text}
      @input=${check}
      @keydown=${submit}
    ></textarea>
    <p id="reply-seen" class="quiet">${isShared ? strings().replyShared : strings().replyHelp}</p>`;
}

export interface BookingForm {
  readonly name: string;
  /** 0: any. */
  readonly place: number;
  readonly reply: SheetReply;
}

/** Undefined if the guest goes back.  */
export async function askBeforeBooking(
  client: GuestClient,
  { showsNames }: View,
  content: SheetContent,
  offer: Offer,
): Promise<BookingForm | undefined> {
  const { slot, own, askedPlaces, action } = offer;
  const { name } = client.answer;

  const warnings = warningsOf(client, content, slot);
  const people = slot.replies ? peopleIn(slot) : [];
  const { request } = strings();
  const booking = own.length > 0 ? request.another : warnings.length > 0 ? request.anyway : request.place;
  const rivals = askedPlaces.length > 0 ? strings().queued(askedPlaces.length) : '';
  const note = action === 'wait' ? request.waitNote(slot.waiting ?? 0) : `${request.note} ${rivals}`;
  const { choice, fields } = await showDialog(
    titleOf(slot),
    html`${warnings.map(warning => html`<p class="note warning">${icons.broken}<span>${warning}</span></p>`)}
      ${people.length === 0 ? nothing : html`<p class="people replies">${people.map(line => html`<bdi>${line}</bdi> `)}</p>`}
      ${nameField(name, showsNames ? strings().nameShown : strings().namesHidden)} ${seatField(offer)}
      ${content.question && replyField(content, (longest, reply) => client.fitsReply(longest, reply))}
      <p class="note">${icons.waiting}<span>${note}</span></p>
      ${choices(action === 'wait' ? strings().wait : booking)}`,
    slotHead(slot, placesOf(offer)),
  );
  if (choice !== 'yes') return undefined;
  const text = (fields.get('reply') as string | null) ?? '';
  return {
    name: fields.get('name') as string,
    place: Number(fields.get('seat')),
    reply: replyTo(content, text),
  };
}

/** Undefined if the guest goes back. */
export async function askForReply(
  client: GuestClient,
  content: SheetContent,
  { person, request }: Booking,
): Promise<SheetReply | undefined> {
  const earlier = person.replyTo(request);
  const text = answers(earlier, content.question ?? '', content.sameTags) ? earlier.text : '';
  const hasRoom = (name: string, reply: SheetReply): boolean =>
    client.fitsChangedReply(name, request, reply, person);
  const { choice, fields } = await showDialog(
    strings().changeReply,
    html`${replyField(content, hasRoom, text)} ${choices(strings().saveReply)}`,
  );
  return choice === 'yes' ? replyTo(content, fields.get('reply') as string) : undefined;
}

export async function askBeforeCancelling(name: string, title: string, isWaiting: boolean): Promise<boolean> {
  const { question, no, yes } = isWaiting ? strings().leaving : strings().cancelling;
  const body = html`<p><bdi>${name}</bdi>: <bdi>${title}</bdi></p>
    ${choices(yes, no)}`;
  return (await showDialog(question, body)).choice === 'yes';
}
