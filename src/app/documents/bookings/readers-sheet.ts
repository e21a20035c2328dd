/** A booking sheet for a reader, who is not in the group and so sees wishes but no decisions. */
import { html, nothing, type TemplateResult } from 'lit';
import { bundled } from '../../ui/bundles.ts';
import { earlier, type Bookable, type BookingSheet, type Wish } from './booking-sheet.ts';
import { words } from './words.ts';

export function readersSheet(title: TemplateResult, { bookables, wishes }: BookingSheet): TemplateResult {
  const [strong, rest] = words.reader.about;
  const open = new Map(bookables.map(({ resource }): [string, Wish[]] => [resource, []]));
  for (const wish of wishes.toSorted(earlier))
    if (!wish.isWithdrawn && !wish.isPutAway) open.get(wish.resource)?.push(wish);
  return html`<div class="sheet">
    ${title}
    <p class="promise deciding"><strong>${strong}</strong> ${rest}</p>
    <div class="bookables">${bundled(bookables, 58, one => line(one, open.get(one.resource) ?? []))}</div>
  </div>`;
}

function line({ title, kind, places }: Bookable, wishes: readonly Wish[]): TemplateResult {
  const seat = ({ place }: Wish): string => (kind === 'seats' && place > 0 ? `${words.seat(place)}: ` : '');
  const asked = wishes.map(wish => seat(wish) + words.reader.asked(wish.who));
  return html`<li class="bookable">
    <div class="line">
      <span class="title">${title || words.untitled}</span>
      ${kind === 'slot' ? nothing : html`<span class="left">${words.reader.places(places)}</span>`}
    </div>
    <p class="others">${asked.join(' · ') || words.reader.nobody}</p>
  </li>`;
}
