/**
 * A booking sheet for a reader, who is not in the Raft group and relies on the leader's record of its
 * decisions.
 */
import { html, type TemplateResult } from 'lit';
import type { SheetSlot, BookingSheet, Decisions } from '../../../services/bookings/booking-sheet.ts';
import { titleOf, type Agenda } from './agenda.ts';
import { askedText, requestsOf, type Requests } from './requests.ts';
import { strings } from './strings.ts';
import { tileOf } from './tile.ts';
import { slotDetails } from './slot-details.ts';

export function readersSheet(
  title: TemplateResult,
  sheet: BookingSheet,
  group: Decisions | undefined,
  agenda: Agenda,
): TemplateResult {
  const [strong, rest] = strings.reader.about;
  const all = new Map(requestsOf(sheet, group).map(one => [one.slot, one]));
  const requestsFor = (slot: SheetSlot): Requests => all.get(slot) ?? { slot, owners: [], requests: [] };
  return html`<div class="sheet">
    ${title}
    <p class="promise deciding"><strong>${strong}</strong> ${rest}</p>
    ${agenda.render(sheet.slots, {
      tile: (slot, hasHeading) => slotTile(requestsFor(slot), hasHeading),
      ownersOf: slot => requestsFor(slot).owners,
    })}
  </div>`;
}

function slotTile(requests: Requests, hasHeading: boolean): TemplateResult {
  const { slot, owners } = requests;
  const left = Math.max(0, slot.places - owners.length);
  return tileOf(slot, {
    state: left > 0 ? 'free' : 'full',
    title: titleOf(slot, hasHeading),
    places: slot.kind === 'slot' ? '' : strings.free(left, slot.places),
    details: html`${slotDetails(slot)}
      <p class="others">${askedText(requests)}</p>`,
  });
}
