/**
 * Deleted slots that had bookings. They stay on the sheet, so that those who booked them find out and anybody
 * can restore them. Their bookings then count again.
 */
import { html, nothing, type TemplateResult } from 'lit';
import type { RaftGroupSession } from '../../session/raft-group-session.ts';
import type { BookingSheet } from '../../../services/bookings/booking-sheet.ts';
import { dismissRequest } from '../../../services/bookings/sheet-edits.ts';
import type { SheetRequests } from './slot-state.ts';
import { strings } from './strings.ts';
import type { Editing } from '../editing.ts';
import { nameOf } from '../../../ui/names.ts';
import { fullTitle } from '../dates/local-dates.ts';

/** More of them are not shown; the latest are. */
const shownMax = 5;

/** `confirmed`: the ids of its confirmed requests. */
function bookedSentence(confirmed: readonly string[], requests: SheetRequests): string {
  const others = confirmed.filter(name => !requests.isMine(name));
  const names = [...new Set(others.map(name => requests.whoOf(name) ?? ''))].map(nameOf);
  const shown = names.length > 4 ? [...names.slice(0, 3), strings.deleting.more(names.length - 3)] : names;
  return others.length < confirmed.length
    ? strings.deleting.youBooked(shown)
    : strings.deleting.booked(shown);
}

/** The deleted slots with bookings, until those who booked them have dismissed that. */
export function deletedOf(
  { deleted }: BookingSheet,
  requests: SheetRequests,
  group: RaftGroupSession | undefined,
  editing: Editing,
): TemplateResult | typeof nothing {
  const lines: TemplateResult[] = [];
  for (const slot of deleted) {
    const names = [...requests.confirmedOf(slot, group).values()];
    if (names.every(name => requests.isPutAway(name))) continue;
    const own = names.filter(name => requests.isMine(name));
    const title = fullTitle(slot) || strings.untitled;
    lines.push(
      html`<li>
        <span
          >${strings.deleting.who(slot.by, title, text => html`<strong>${text}</strong>`)}
          ${bookedSentence(names, requests)}</span
        >
        <button
          type="button"
          class="button"
          aria-label=${strings.deleting.restoreOne(title)}
          @click=${() => editing.restore(slot.id)}
        >
          ${strings.deleting.restore}
        </button>
        ${
          own.length === 0
            ? nothing
            : html`<button
                type="button"
                class="button quiet"
                aria-label=${strings.deleting.dismissOne(title)}
                @click=${() => editing.values.transact(document => own.forEach(name => dismissRequest(document, name)))}
              >
                ${strings.deleting.dismiss}
              </button>`
        }
      </li>`,
    );
    if (lines.length === shownMax) break;
  }
  if (lines.length === 0) return nothing;
  return html`<section class="deleted" aria-label=${strings.deleting.section}>
    <ul>
      ${lines}
    </ul>
  </section>`;
}
