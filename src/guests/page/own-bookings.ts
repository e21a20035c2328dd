/** The top of a sheet's page: what each of this browser's people has asked for, and what has changed. */
import { html, nothing, type TemplateResult } from 'lit';
import { answers } from '../../base/sheet-reply.ts';
import { withLocalDates } from '../../ui/wall-dates.ts';
import { nodeHashOf } from '../../services/guest-links/answer.ts';
import type { GuestClient } from '../client.ts';
import { forecastOf } from '../forecast.ts';
import { isOnWaitingList, stands, type GuestPerson, type ShownRequest } from '../person.ts';
import type { SheetContent, Slot, View } from '../../services/guest-links/view.ts';
import { badgeOf, timeOf, titleOf } from './dates.ts';
import { showDialog, slotHead } from './dialog.ts';
import { icons } from './icons.ts';
import { nameOf } from './people.ts';
import { isComing, slotOf } from './slots.ts';
import { stateLine, stateMark, stateOf, toneOf } from './state-line.ts';
import { strings } from './strings.ts';

export interface Booking {
  readonly person: GuestPerson;
  readonly request: ShownRequest;
  /** Undefined if it was deleted. */
  readonly slot: Slot | undefined;
}

/** It comes first, so that it is on the first screen. */
const isChanged = ({ was, shownAs, state }: ShownRequest): boolean =>
  (was ?? shownAs) !== undefined || ['taken', 'refused', 'cancelled', 'conflict'].includes(state);

/** Of a slot that is over, only an open question shows. */
function isShown({ request, slot }: Booking): boolean {
  if (slot === undefined) return request.state !== 'cancelling';
  return isComing(slot) || (stands(request) && request.state !== 'confirmed' && !isOnWaitingList(request));
}

export const titleOfBooking = ({ request: { was }, slot }: Booking): string =>
  slot ? titleOf(slot) : was ? withLocalDates(was) : strings().gone;

/** Where it stands in line, if that is known, or that it has left the line for a place. */
export function outlookOf(view: View, person: GuestPerson, request: ShownRequest): string | undefined {
  if (request.state === 'refused' && request.reason) return strings().refusals[request.reason];
  if (stateOf(request) === 'waiting') return strings().position(request.position ?? 1);
  if (request.state === 'confirmed' && request.waits) return strings().movedUp;
  const forecast = forecastOf(view, person, request);
  return forecast && strings().forecast[forecast];
}

/** What has happened to its slot since it was made. */
function changeOf({ request, slot }: Booking): string | undefined {
  const was = request.was && withLocalDates(request.was);
  if (slot === undefined) return was ? strings().deleted(was) : strings().gone;
  const isMoved = !slot.id.endsWith(request.item.slice(nodeHashOf(request.item).length));
  if (isMoved) return was ? `${strings().moved} ${strings().before(was)}` : strings().moved;
  return was && strings().changed(was, titleOf(slot));
}

const seatOf = ({ place }: ShownRequest): string => (place > 0 ? strings().seatNumber(place) : '');

function row(view: View, booking: Booking, open: (booking: Booking) => void): TemplateResult {
  const { person, request, slot } = booking;
  const state = stateOf(request);
  const change = changeOf(booking);
  const { text } = person.replyTo(request);
  const detail =
    toneOf(state) === 'broken' && request.reason === undefined
      ? strings().states[state].detail
      : outlookOf(view, person, request);
  const rest = [slot?.when && slot.label, seatOf(request)].filter(Boolean);
  return html`<li>
    <button type="button" class="booking" aria-haspopup="dialog" @click=${() => open(booking)}>
      ${slot && badgeOf(slot)}
      <span class="lines">
        ${
          slot &&
          html`<span
              ><b>${slot.when ? timeOf(slot) : html`<bdi>${titleOf(slot)}</bdi>`}</b
              >${rest.map(part => html` · <bdi>${part}</bdi>`)}</span
            >
            ${stateMark(state)} ${detail && html`<small>${detail}</small>`}`
        }
        ${text && html`<small><q dir="auto">${text}</q></small>`}
        ${change && html`<span class="problem">${change}</span>`}
      </span>
      ${icons.next}
    </button>
  </li>`;
}

export function ownBookings(
  client: GuestClient,
  view: View,
  content: SheetContent,
  open: (booking: Booking) => void,
  rename: (person: GuestPerson) => void,
): TemplateResult[] {
  const shownOf = (person: GuestPerson): Booking[] =>
    person.requests
      .map(request => ({ person, request, slot: slotOf(content, request) }))
      .filter(isShown)
      .sort(
        (a, b) =>
          Number(isChanged(b.request)) - Number(isChanged(a.request)) ||
          (a.slot?.when?.startMs ?? 0) - (b.slot?.when?.startMs ?? 0),
      );
  const card = (person: GuestPerson): TemplateResult => {
    const name = nameOf(client, person);
    return html`<section class="card own" aria-label="${strings().ownBookings}: ${name}">
      <div class="caption">
        <h2>${strings().ownBookings}</h2>
        ${
          !person.isOutOfChanges
            ? html`<button
                type="button"
                class="plain"
                aria-label="${strings().rename}: ${name}"
                @click=${() => rename(person)}
              >
                <bdi>${name}</bdi>
              </button>`
            : html`<bdi>${name}</bdi>`
        }
      </div>
      <ul>
        ${shownOf(person).map(booking => row(view, booking, open))}
      </ul>
    </section>`;
  };
  return [...new Set([...client.people, client.person])]
    .filter(person => shownOf(person).length > 0)
    .sort((a, b) => Number(b.requests.some(isChanged)) - Number(a.requests.some(isChanged)))
    .map(card);
}

/** Shows all about a booking. Resolves with what the guest wants to do. */
export async function showBooking(
  view: View,
  booking: Booking,
  calendar: (slot: Slot) => unknown,
): Promise<'cancel' | 'reply' | undefined> {
  const { person, request, slot } = booking;
  const outlook = outlookOf(view, person, request);
  const change = changeOf(booking);
  const reply = person.replyTo(request);
  const { text } = reply;
  const { question = '', sameTags } = view.content.kind === 'sheet' ? view.content : {};
  const asked = answers(reply, question, sameTags) ? question : strings().earlierReply;
  const mayReply = question !== '' && stands(request) && !person.isOutOfChanges;
  const cancel = isOnWaitingList(request) ? strings().leave : strings().cancel;
  const { choice } = await showDialog(
    titleOfBooking(booking),
    html`${slot && stateLine(stateOf(request), request.reason && outlook)}
    ${outlook && !request.reason ? html`<p>${outlook}</p>` : nothing}
    ${change && html`<p class="problem">${change}</p>`}
    ${text && html`<p><b dir="auto">${asked}</b> <q dir="auto">${text}</q></p>`}
    ${mayReply ? html`<p><button value="reply">${strings().changeReply}</button></p>` : nothing}
    ${slot && request.state === 'confirmed' ? calendar(slot) : nothing}
    ${stands(request) ? html`<div class="pinned"><button value="cancel">${cancel}</button></div>` : nothing}`,
    slot && slotHead(slot, [seatOf(request), person.answer.name].filter(Boolean).join(' · ')),
  );
  return choice === 'cancel' || choice === 'reply' ? choice : undefined;
}
