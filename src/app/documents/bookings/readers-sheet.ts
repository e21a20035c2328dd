/** A booking sheet for a reader, who is not in the group and goes by the decider's record. */
import { html, nothing, type TemplateResult } from 'lit';
import type { Bookable, BookingSheet, Decisions } from '../../../services/bookings/booking-sheet.ts';
import { titleOf, type Agenda } from './agenda.ts';
import { askedWords, requestsOf, type Requests } from './requests.ts';
import { words } from './strings.ts';
import { nameOf } from '../../../ui/names.ts';
import { slotDetails } from './slot-details.ts';

export function readersSheet(
  title: TemplateResult,
  sheet: BookingSheet,
  group: Decisions | undefined,
  agenda: Agenda,
): TemplateResult {
  const [strong, rest] = words.reader.about;
  const all = new Map(requestsOf(sheet, group).map(one => [one.bookable, one]));
  const requestsFor = (bookable: Bookable): Requests =>
    all.get(bookable) ?? { bookable, owners: [], wishes: [] };
  return html`<div class="sheet">
    ${title}
    <p class="promise deciding"><strong>${strong}</strong> ${rest}</p>
    ${agenda.render(sheet.bookables, {
      line: bookable => line(requestsFor(bookable)),
      brief: bookable => briefOf(bookable, requestsFor(bookable).owners),
    })}
  </div>`;
}

/** What a cell of the week says. */
export function briefOf(
  { kind, places }: Bookable,
  owners: readonly { readonly who: string | undefined; readonly isMine?: boolean }[],
): { readonly said: string; readonly state: 'free' | 'mine' | 'gone' } {
  const left = Math.max(0, places - owners.length);
  if (owners.some(({ isMine }) => isMine)) return { said: words.yours, state: 'mine' };
  const said =
    kind !== 'slot' ? words.free(left, places) : left > 0 ? words.agenda.free : nameOf(owners[0]?.who ?? '');
  return { said, state: left > 0 ? 'free' : 'gone' };
}

function line(requests: Requests): TemplateResult {
  const { key, kind, places } = requests.bookable;
  return html`<li class="bookable" data-key=${key} tabindex="-1">
    <div class="line">
      ${titleOf(requests.bookable)}
      ${kind === 'slot' ? nothing : html`<span class="left">${words.free(Math.max(0, places - requests.owners.length), places)}</span>`}
    </div>
    ${slotDetails(requests.bookable)}
    <p class="others">${askedWords(requests)}</p>
  </li>`;
}
