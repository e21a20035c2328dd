/** The slots of a sheet: equal buttons that say their free places, grouped by day and by name. */
import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { groupBy } from './group-by.ts';
import { formatDate } from '../../ui/format.ts';
import { pageLanguage } from '../../ui/language.ts';
import { wholeDay } from '../../ui/wall-dates.ts';
import type { SheetContent, Slot } from '../../services/guest-links/view.ts';
import { dayName, isElsewhere, timeOf, timeTextOf, titleOf, zoneNote } from './dates.ts';
import type { DayPicker } from './day-picker.ts';
import { placesOf, type Offer } from './offers.ts';
import { briefLabelOf, stateMark, stateOf } from './state-line.ts';
import { shownName, strings } from './strings.ts';

/** A group with more times than this gets narrower buttons. */
const wideTimesMax = 8;

type Open = (offer: Offer) => void;

/** Who has it and what they have replied, as far as the view says. Each is a line. */
export function peopleIn({ names, replies }: Slot): string[] {
  if (names.length === 0) return [...(replies ?? [])];
  return names.map((name, at) =>
    replies?.[at] ? strings().nameAndReply(shownName(name), replies[at]) : shownName(name),
  );
}

function tile(offer: Offer, showsLabel: boolean, open: Open): TemplateResult {
  const { slot, own, left, action } = offer;
  const request = own.at(-1);
  const state = request && stateOf(request);
  const people = peopleIn(slot);
  const status = state ? briefLabelOf(state) : placesOf(offer);
  const className = state ? `mine ${state}` : slot.free === 0 ? 'full' : left === 0 ? 'contested' : 'free';
  const content = html`<b>${slot.when ? timeOf(slot) : html`<bdi>${titleOf(slot)}</bdi>`}</b>
    ${showsLabel && slot.label !== '' ? html`<bdi class="label">${slot.label}</bdi>` : nothing}
    ${state ? stateMark(state, status) : html`<span class="places">${status}${action === 'wait' ? html` · <u>${strings().wait}</u>` : nothing}</span>`}
    ${people.length === 0 ? nothing : html`<span class="people ${slot.replies ? 'replies' : ''}">${people.map(line => html`<bdi>${line}</bdi> `)}</span>`}`;
  if (action === undefined && request === undefined)
    return html`<div class="slot ${className}">${content}</div>`;
  const verb = {
    book: request ? strings().bookMore : strings().book,
    wait: strings().wait,
    show: strings().ownBooking,
  }[action ?? 'show'];
  const title = titleOf(slot);
  // Voice control needs all of the visible text in the name.
  const time = timeTextOf(slot);
  const name = [
    title,
    title.endsWith(time) ? '' : time,
    showsLabel && slot.label,
    status,
    action === 'wait' && verb,
    ...people,
  ]
    .filter(Boolean)
    .join(', ');
  return html`<button
    type="button"
    class="slot ${className}"
    aria-label="${verb}: ${name}"
    @click=${() => open(offer)}
  >
    ${content}
  </button>`;
}

function grid(offers: readonly Offer[], showsLabels: boolean, open: Open): TemplateResult {
  const isWordy = offers.some(({ slot }) => slot.when === undefined || slot.replies);
  const size = isWordy ? 'wide' : offers.length > wideTimesMax && !showsLabels ? 'narrow' : '';
  return html`<div class="slots ${size}">
    ${repeat(
      offers,
      ({ slot }) => slot.id,
      offer => tile(offer, showsLabels, open),
    )}
  </div>`;
}

/** By name if names have several times, as a bar or a teacher does. */
function dayOf(offers: readonly Offer[], open: Open): TemplateResult {
  const byName = [...groupBy(offers, ({ slot }) => slot.label)].sort(([a], [b]) =>
    a.localeCompare(b, pageLanguage().locale, { numeric: true }),
  );
  const isByName = byName.every(([name]) => name !== '') && 2 * byName.length <= offers.length;
  return isByName
    ? html`${byName.map(
        ([name, some]) =>
          html`<h3 dir="auto">${name}</h3>
            ${grid(some, false, open)}`,
      )}`
    : grid(
        offers,
        offers.some(({ slot }) => slot.label !== ''),
        open,
      );
}

/** `notice` replaces the instruction if nothing can be requested. */
export function sheetOf(
  { reach, lacksReplies }: SheetContent,
  offers: readonly Offer[],
  picker: DayPicker,
  notice: string | undefined,
  open: Open,
): TemplateResult {
  const undated = offers.filter(({ slot }) => slot.when === undefined);
  const dated = offers.filter(({ slot }) => slot.when !== undefined);
  const { controls, days, unit, namesDay } = picker.pick(dated);
  const instruction =
    offers.length === 0 ? strings().nothing : strings().pick[undated.length > 0 ? 'entry' : unit];
  return html`<h2>${notice ?? instruction}</h2>
    ${undated.length > 0 ? grid(undated, false, open) : nothing} ${controls}
    ${repeat(
      days,
      ({ date }) => date,
      ({ date, slots }) =>
        html`${namesDay ? nothing : html`<h3 class="day">${dayName(date)}</h3>`}${dayOf(slots, open)}`,
    )}
    ${dated.some(({ slot }) => isElsewhere(slot)) ? html`<p class="quiet">${zoneNote()}</p>` : nothing}
    ${lacksReplies && html`<p class="quiet">${strings().lacksReplies}</p>`}
    ${reach && html`<p class="quiet">${reach.untilMs === undefined || reach.untilMs < new Date().setHours(0, 0, 0, 0) ? strings().notShown(reach.more) : strings().window(formatDate(reach.untilMs, wholeDay))}</p>`}`;
}
