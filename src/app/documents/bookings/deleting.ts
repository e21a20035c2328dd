/**
 * Booked items that were deleted. They stay on the sheet, so that those who had booked them learn
 * of it and anybody can restore them. What was booked of them counts again then.
 */
import { html, nothing, type TemplateResult } from 'lit';
import type { GroupSession } from '../../session/group-session.ts';
import { listed } from '../../../ui/booking-words.ts';
import { putAwayWish, type Bookable, type BookingSheet } from '../../../bookings/booking-sheet.ts';
import type { Wishes } from './line.ts';
import { words } from './words.ts';
import type { Editing } from '../editing.ts';

/** More of them are not shown; the latest are. */
const shownMax = 5;

/** Who has booked of it, as `You` and names. */
function bookersOf(bookable: Bookable, wishes: Wishes, group: GroupSession | undefined): readonly string[] {
  const all = [...wishes.confirmedOf(bookable, group).values()].map(name =>
    wishes.isMine(name) ? words.deleting.you : (wishes.whoOf(name) ?? words.someone),
  );
  const different = [...new Set(all)].sort(
    (a, b) => Number(b === words.deleting.you) - Number(a === words.deleting.you),
  );
  return different.length > 4
    ? [...different.slice(0, 3), words.deleting.more(different.length - 3)]
    : different;
}
const haveWords = (bookers: readonly string[]): string =>
  `${listed(bookers)} ${bookers.length > 1 || bookers[0] === words.deleting.you ? 'have' : 'has'}`;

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
    const title = bookable.title || words.untitled;
    lines.push(
      html`<li>
        <span
          >${words.deleting.who(bookable.by)} <strong>${title}</strong>.
          ${haveWords(bookersOf(bookable, wishes, group))} booked it.</span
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
