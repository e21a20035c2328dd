/** The controls that book a line's places: one slot, numbered seats, or tickets. */
import { html, nothing, type TemplateResult } from 'lit';
import { isPast } from '../../../workspace/model/sheet.ts';
import type { Line } from './slot-state.ts';
import type { Selection } from './selection.ts';
import { words } from './strings.ts';
import '../../people/ws-avatar.ts';
import { nameOf } from '../../../ui/names.ts';
import { fullTitle } from '../dates/local-dates.ts';

type Book = (place: number) => void;

export function slotControl(
  { bookable, owners: [owner], asked, hasRoom }: Line,
  isAwaited: boolean,
  selection: Selection,
  book: Book,
): TemplateResult | typeof nothing {
  const chosen = selection.placesOf(bookable);
  const isFree = owner === undefined && asked.length === 0 && hasRoom;
  if (chosen !== undefined && (isFree || chosen.length > 0)) return selection.checkbox(bookable);
  if (owner !== undefined) {
    const { who = words.someone, colour, isMine, isHeld } = owner;
    return html`<span class="owner"
      ><ws-avatar name=${who} colour=${colour}></ws-avatar
      >${isMine ? (isHeld ? words.heldForYou : words.yours) : isHeld ? words.holds(who) : nameOf(who)}</span
    >`;
  }
  // The line below says what became of it.
  if (asked.length > 0 || isAwaited || isPast(bookable)) return nothing;
  return html`<button
    type="button"
    class="button book"
    aria-label=${words.bookOne(fullTitle(bookable))}
    ?disabled=${!hasRoom}
    @click=${() => book(1)}
  >
    ${words.book}
  </button>`;
}

export function seatControls(
  { bookable, owners, asked, hasRoom }: Line,
  selection: Selection,
  book: Book,
): TemplateResult {
  const ownerAt = new Map(owners.map(owner => [owner.place, owner]));
  const wished = new Set(asked);
  const chosen = selection.placesOf(bookable);
  return html`<div class="seats" role="group" aria-label=${words.seats(fullTitle(bookable))}>
    ${Array.from({ length: bookable.places }, (_, n) => {
      const place = n + 1;
      const by = ownerAt.get(place);
      const now = by === undefined ? (wished.has(place) ? 'asked' : 'free') : by.isMine ? 'mine' : 'gone';
      const stands = chosen?.includes(place) === true ? 'chosen' : now;
      const isEnabled = stands === 'chosen' || (stands === 'free' && hasRoom);
      const said = stands === 'gone' ? words.seatIs.gone(by?.who ?? words.someone) : words.seatIs[stands];
      return html`<button
        type="button"
        class="seat ${stands}"
        aria-label="${words.seat(place)}, ${said}"
        title=${stands === 'gone' && by?.who !== undefined ? nameOf(by.who) : nothing}
        aria-disabled=${isEnabled ? 'false' : 'true'}
        @click=${() => {
          if (isEnabled && chosen === undefined) book(place);
          else if (isEnabled) selection.toggle(bookable, place);
        }}
      >
        ${place}
      </button>`;
    })}
  </div>`;
}

export function ticketControl({ bookable, owners, kept, hasRoom }: Line, take: () => void): TemplateResult {
  const left = Math.max(0, bookable.places - owners.length - kept);
  return html`<span class="left"
      >${bookable.places === 1 ? words.free(left, 1) : words.left(left, bookable.places, kept)}</span
    >
    <button
      type="button"
      class="button book"
      aria-label=${words.takeOne(fullTitle(bookable))}
      ?disabled=${left + kept === 0 || !hasRoom}
      @click=${take}
    >
      ${words.take}
    </button>`;
}
