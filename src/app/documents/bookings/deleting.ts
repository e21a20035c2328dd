/**
 * Booked items that were deleted. They stay on the sheet, so that those who had booked them learn
 * of it and anybody can restore them. What was booked of them counts again then.
 */
import { html, nothing, type TemplateResult } from 'lit';
import type { GroupSession } from '../../session/raft-group-session.ts';
import { putAwayWish, type BookingSheet } from '../../../services/bookings/booking-sheet.ts';
import type { Wishes } from './slot-state.ts';
import { words } from './strings.ts';
import type { Editing } from '../editing.ts';
import { nameOf } from '../../../ui/names.ts';
import { fullTitle } from '../dates/local-dates.ts';

/** More of them are not shown; the latest are. */
const shownMax = 5;

/** `confirmed`: the names of its confirmed wishes. */
function bookedSentence(confirmed: readonly string[], wishes: Wishes): string {
  const others = confirmed.filter(name => !wishes.isMine(name));
  const names = [...new Set(others.map(name => wishes.whoOf(name) ?? ''))].map(nameOf);
  const shown = names.length > 4 ? [...names.slice(0, 3), words.deleting.more(names.length - 3)] : names;
  return others.length < confirmed.length ? words.deleting.youBooked(shown) : words.deleting.booked(shown);
}

/** What is deleted and booked, until those who booked it have put that away. */
export function deletedOf(
  { deleted }: BookingSheet,
  wishes: Wishes,
  group: GroupSession | undefined,
  editing: Editing,
): TemplateResult | typeof nothing {
  const lines: TemplateResult[] = [];
  for (const bookable of deleted) {
    const names = [...wishes.confirmedOf(bookable, group).values()];
    if (names.every(name => wishes.isPutAway(name))) continue;
    const own = names.filter(name => wishes.isMine(name));
    const title = fullTitle(bookable) || words.untitled;
    lines.push(
      html`<li>
        <span
          >${words.deleting.who(bookable.by, title, text => html`<strong>${text}</strong>`)}
          ${bookedSentence(names, wishes)}</span
        >
        <button
          type="button"
          class="button"
          aria-label=${words.deleting.restoreOne(title)}
          @click=${() => editing.restore(bookable.id)}
        >
          ${words.deleting.restore}
        </button>
        ${
          own.length === 0
            ? nothing
            : html`<button
                type="button"
                class="button quiet"
                aria-label=${words.deleting.dismissOne(title)}
                @click=${() => editing.values.transact(document => own.forEach(name => putAwayWish(document, name)))}
              >
                ${words.deleting.dismiss}
              </button>`
        }
      </li>`,
    );
    if (lines.length === shownMax) break;
  }
  if (lines.length === 0) return nothing;
  return html`<section class="deleted" aria-label=${words.deleting.section}>
    <ul>
      ${lines}
    </ul>
  </section>`;
}
