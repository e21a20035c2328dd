/** What a slot offers: the text about its free places, the action that books one, and its numbered seats. */
import { html, nothing, type TemplateResult } from 'lit';
import { isPast } from '../../../workspace/model/sheet.ts';
import type { SlotState } from './slot-state.ts';
import type { Selection } from './selection.ts';
import { strings } from './strings.ts';
import type { SlotAction, TileState } from './tile.ts';
import { nameOf } from '../../../ui/names.ts';
import { fullTitle } from '../dates/local-dates.ts';

type Book = (place: number) => void;

/** `isFull` counts the waiting list, which gets free places first. */
export function tileStateOf({ requests }: SlotState, isFull: boolean): TileState {
  if (requests.some(({ tone }) => tone === 'waiting')) return 'requested';
  if (requests.some(({ tone }) => tone === 'safe')) return 'confirmed';
  return isFull ? 'full' : 'free';
}

/** Empty for a single place whose owner or request is shown instead. */
export function placesText({ slot, owners, asked, kept, hasRoom }: SlotState, isFull: boolean): string {
  if (!hasRoom) return strings.full;
  if (slot.kind === 'slot' && owners.length + asked.length > 0) return '';
  if (isFull) return strings.noneFree;
  const left = Math.max(0, slot.places - owners.length - kept);
  return kept > 0 && slot.places > 1
    ? strings.freeElsewhere(left, slot.places, kept)
    : strings.free(left, slot.places);
}

/** For a slot that is not full. Seats have a button each. */
export function bookAction({ slot, asked, hasRoom }: SlotState, run: () => void): SlotAction | undefined {
  if (slot.kind === 'seats' || isPast(slot)) return undefined;
  const title = fullTitle(slot);
  if (slot.kind === 'tickets')
    return { verb: strings.take, label: strings.takeOne(title), isEnabled: hasRoom, run };
  if (asked.length > 0) return undefined;
  return { verb: strings.book, label: strings.bookOne(title), isEnabled: hasRoom, run };
}

/** While several places are being chosen, a single place has a checkbox in place of its action. */
export function isSelectable({ slot, owners, asked, hasRoom }: SlotState, selection: Selection): boolean {
  const chosen = selection.placesOf(slot);
  const isFree = owners.length + asked.length === 0 && hasRoom;
  return slot.kind === 'slot' && chosen !== undefined && (isFree || chosen.length > 0);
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
