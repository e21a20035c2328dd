/** The controls that book a slot's places: a single place, numbered seats, or tickets. */
import { html, nothing, type TemplateResult } from 'lit';
import { isPast } from '../../../workspace/model/sheet.ts';
import type { SlotState } from './slot-state.ts';
import type { Selection } from './selection.ts';
import { strings } from './strings.ts';
import '../../people/ws-avatar.ts';
import { nameOf } from '../../../ui/names.ts';
import { fullTitle } from '../dates/local-dates.ts';

type Book = (place: number) => void;

export function slotControl(
  { slot, owners: [owner], asked, hasRoom }: SlotState,
  isAwaited: boolean,
  selection: Selection,
  book: Book,
): TemplateResult | typeof nothing {
  const chosen = selection.placesOf(slot);
  const isFree = owner === undefined && asked.length === 0 && hasRoom;
  if (chosen !== undefined && (isFree || chosen.length > 0)) return selection.checkbox(slot);
  if (owner !== undefined) {
    const { who = strings.someone, colour, isMine, isHeld } = owner;
    return html`<span class="owner"
      ><ws-avatar name=${who} colour=${colour}></ws-avatar
      >${isMine ? (isHeld ? strings.heldForYou : strings.yours) : isHeld ? strings.holds(who) : nameOf(who)}</span
    >`;
  }
  // The text below shows the request's outcome.
  if (asked.length > 0 || isAwaited || isPast(slot)) return nothing;
  return html`<button
    type="button"
    class="button book"
    aria-label=${strings.bookOne(fullTitle(slot))}
    ?disabled=${!hasRoom}
    @click=${() => book(1)}
  >
    ${strings.book}
  </button>`;
}

export function seatControls(
  { slot, owners, asked, hasRoom }: SlotState,
  selection: Selection,
  book: Book,
): TemplateResult {
  const ownerAt = new Map(owners.map(owner => [owner.place, owner]));
  const requested = new Set(asked);
  const chosen = selection.placesOf(slot);
  return html`<div class="seats" role="group" aria-label=${strings.seats(fullTitle(slot))}>
    ${Array.from({ length: slot.places }, (_, n) => {
      const place = n + 1;
      const by = ownerAt.get(place);
      const now = by === undefined ? (requested.has(place) ? 'asked' : 'free') : by.isMine ? 'mine' : 'gone';
      const stands = chosen?.includes(place) === true ? 'chosen' : now;
      const isEnabled = stands === 'chosen' || (stands === 'free' && hasRoom);
      const label =
        stands === 'gone' ? strings.seatIs.gone(by?.who ?? strings.someone) : strings.seatIs[stands];
      return html`<button
        type="button"
        class="seat ${stands}"
        aria-label="${strings.seat(place)}, ${label}"
        title=${stands === 'gone' && by?.who !== undefined ? nameOf(by.who) : nothing}
        aria-disabled=${isEnabled ? 'false' : 'true'}
        @click=${() => {
          if (isEnabled && chosen === undefined) book(place);
          else if (isEnabled) selection.toggle(slot, place);
        }}
      >
        ${place}
      </button>`;
    })}
  </div>`;
}

export function ticketControl({ slot, owners, kept, hasRoom }: SlotState, take: () => void): TemplateResult {
  const left = Math.max(0, slot.places - owners.length - kept);
  return html`<span class="left"
      >${slot.places === 1 ? strings.free(left, 1) : strings.left(left, slot.places, kept)}</span
    >
    <button
      type="button"
      class="button book"
      aria-label=${strings.takeOne(fullTitle(slot))}
      ?disabled=${left + kept === 0 || !hasRoom}
      @click=${take}
    >
      ${strings.take}
    </button>`;
}
