/** A booking sheet for a reader, who is not in the group and goes by the decider's record. */
import { html, nothing, type TemplateResult } from 'lit';
import { bundled } from '../../../ui/bundles.ts';
import type { BookingSheet, Decisions } from '../../../bookings/booking-sheet.ts';
import { askedWords, requestsOf, type Requests } from './requests.ts';
import { words } from './words.ts';

export function readersSheet(
  title: TemplateResult,
  sheet: BookingSheet,
  group: Decisions | undefined,
): TemplateResult {
  const [strong, rest] = words.reader.about;
  const lines = requestsOf(sheet, group).map(one => ({ ...one.bookable, ...one }));
  return html`<div class="sheet">
    ${title}
    <p class="promise deciding"><strong>${strong}</strong> ${rest}</p>
    <div class="bookables">${bundled(lines, 58, line)}</div>
  </div>`;
}

function line(requests: Requests): TemplateResult {
  const { key, title, kind, places } = requests.bookable;
  return html`<li class="bookable" data-key=${key} tabindex="-1">
    <div class="line">
      <span class="title">${title || words.untitled}</span>
      ${kind === 'slot' ? nothing : html`<span class="left">${words.free(Math.max(0, places - requests.owners.length), places)}</span>`}
    </div>
    <p class="others">${askedWords(requests)}</p>
  </li>`;
}
