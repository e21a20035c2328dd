/**
 * A booking sheet for a reader, who is not in the Raft group and relies on the leader's record of its
 * decisions.
 */
import { html, nothing, type TemplateResult } from 'lit';
import type { SheetSlot, BookingSheet, Decisions } from '../../../services/bookings/booking-sheet.ts';
import { titleOf, type Agenda } from './agenda.ts';
import { askedText, requestsOf, type Requests } from './requests.ts';
import { strings } from './strings.ts';
import { nameOf } from '../../../ui/names.ts';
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
      row: slot => slotRow(requestsFor(slot)),
      brief: slot => briefOf(slot, requestsFor(slot).owners),
    })}
  </div>`;
}

/** The text of a cell in the week view. */
export function briefOf(
  { kind, places }: SheetSlot,
  owners: readonly { readonly who: string | undefined; readonly isMine?: boolean }[],
): { readonly label: string; readonly state: 'free' | 'mine' | 'gone' } {
  const left = Math.max(0, places - owners.length);
  if (owners.some(({ isMine }) => isMine)) return { label: strings.yours, state: 'mine' };
  const label =
    kind !== 'slot'
      ? strings.free(left, places)
      : left > 0
        ? strings.agenda.free
        : nameOf(owners[0]?.who ?? '');
  return { label, state: left > 0 ? 'free' : 'gone' };
}

function slotRow(requests: Requests): TemplateResult {
  const { key, kind, places } = requests.slot;
  return html`<li class="bookable" data-key=${key} tabindex="-1">
    <div class="line">
      ${titleOf(requests.slot)}
      ${kind === 'slot' ? nothing : html`<span class="left">${strings.free(Math.max(0, places - requests.owners.length), places)}</span>`}
    </div>
    ${slotDetails(requests.slot)}
    <p class="others">${askedText(requests)}</p>
  </li>`;
}
