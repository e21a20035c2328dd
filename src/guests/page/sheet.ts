/** The slots of a sheet. Times are compact buttons, grouped by name or day. Text and numbered seats get a row each. */
import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { GuestClient } from '../client.ts';
import { stands } from '../person.ts';
import type { SheetContent, Slot } from '../view.ts';
import { dayOf, hoursOf, titleOf } from './dates.ts';
import { isComing, isFor } from './slots.ts';
import { words, shownName } from './words.ts';
import { formatDate } from '../../ui/format.ts';
import { wholeDay } from '../../ui/wall-dates.ts';
import { pageLanguage } from '../../ui/language.ts';

type Book = (slot: Slot, place: number) => void;

/** A slot as it is offered to one person. */
interface Offer {
  readonly slot: Slot;
  readonly isOwn: boolean;
  /** Empty for a single place that nobody has asked for. */
  readonly status: string;
  readonly isContested: boolean;
  /** Of other people's undecided requests; 0 means any. */
  readonly askedPlaces: readonly number[];
  readonly ownPlaces: readonly number[];
  readonly book: ((event: MouseEvent) => void) | undefined;
}

function groupBy<Item>(items: readonly Item[], keyOf: (item: Item) => string): [string, Item[]][] {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (groups.get(key)?.push(item) === undefined) groups.set(key, [item]);
  }
  return [...groups];
}

const labelOf = ({ isOwn }: Offer): string => (isOwn ? words().bookMore : words().book);
const namesOf = ({ names }: Slot): TemplateResult[] =>
  names.map(name => html` · <bdi>${shownName(name)}</bdi>`);

function timeButton(offer: Offer): TemplateResult {
  const { slot, isOwn, status, isContested, book } = offer;
  const look = `time ${isOwn ? 'mine' : isContested ? 'contested' : ''}`;
  const hours = hoursOf(slot);
  const content = html`<span>${hours}</span> <small>${status}${namesOf(slot)}</small>`;
  const title = titleOf(slot);
  // Voice control needs all of the visible text in the name.
  const name = [title, title.endsWith(hours) ? '' : hours, status, ...slot.names.map(shownName)]
    .filter(Boolean)
    .join(', ');
  return book
    ? html`<button type="button" class=${look} aria-label="${labelOf(offer)}: ${name}" @click=${book}>
        ${content}
      </button>`
    : html`<div class=${look}>${content}</div>`;
}

function timesOf(offers: readonly Offer[]): TemplateResult[] {
  const byName = groupBy(offers, ({ slot }) => slot.label).sort(([a], [b]) =>
    a.localeCompare(b, pageLanguage().locale, { numeric: true }),
  );
  const byDay = (some: readonly Offer[]) => groupBy(some, ({ slot }) => dayOf(slot));
  const grid = (some: readonly Offer[], showsLabels: boolean): TemplateResult =>
    html`<div class="times">
      ${repeat(
        some,
        ({ slot }) => slot.id,
        offer =>
          showsLabels && offer.slot.label !== ''
            ? html`<div class="named"><bdi>${offer.slot.label}</bdi>${timeButton(offer)}</div>`
            : timeButton(offer),
      )}
    </div>`;
  const named = byName.map(([name, some]) => ({ name, days: byDay(some) }));
  // By name if a name has several times a day, as a teacher does.
  const isByName =
    named.every(({ name }) => name !== '') && 2 * named.flatMap(({ days }) => days).length <= offers.length;
  return isByName
    ? named.map(
        ({ name, days }) =>
          html`<section class="group">
            <h2 dir="auto">${name}</h2>
            ${days.map(
              ([day, some]) =>
                html`<h3 class="quiet">${day}</h3>
                  ${grid(some, false)}`,
            )}
          </section>`,
      )
    : byDay(offers).map(
        ([day, some]) =>
          html`<section class="group">
            <h2>${day}</h2>
            ${grid(some, true)}
          </section>`,
      );
}

function rowOf(offer: Offer): TemplateResult {
  const { slot, isOwn, status, isContested, askedPlaces, ownPlaces, book } = offer;
  const { places, takenSeats, free } = slot;
  const title = titleOf(slot);
  const seats =
    takenSeats &&
    Array.from({ length: places }, (_, at) => at + 1).filter(
      seat => !takenSeats.includes(seat) && !ownPlaces.includes(seat),
    );
  const option = (seat: number): TemplateResult =>
    html`<option value=${seat}>
      ${words().seatNumber(seat)}${askedPlaces.includes(seat) ? ` (${words().asked})` : ''}
    </option>`;
  return html`<li class="row">
    <div>
      <h2 dir="auto">${title}</h2>
      <p class="quiet">${status}${namesOf(slot)}</p>
      ${askedPlaces.length > 0 && free > 0 ? html`<p class="waiting"><strong>${words().queued(askedPlaces.length)}</strong></p>` : nothing}
    </div>
    ${
      book &&
      seats &&
      html`<select aria-label="${words().seat}: ${title}">
        ${repeat(seats, String, option)}
      </select>`
    }
    ${book && html`<button type="button" class=${isOwn || isContested ? '' : 'primary'} aria-label="${labelOf(offer)}: ${title}" @click=${book}>${labelOf(offer)}</button>`}
  </li>`;
}

/** Without `book` nothing can be requested. */
export function sheetOf(
  { items, limit, reach }: SheetContent,
  client: GuestClient,
  book: Book | undefined,
): TemplateResult {
  const coming = items.filter(isComing);
  const slots = coming.filter(({ isOutside }) => !isOutside);
  const standing = client.requests.filter(stands);
  const isAtLimit = standing.filter(one => coming.some(slot => isFor(one, slot))).length >= limit;
  const offers = slots.map((slot): Offer => {
    const { free, places } = slot;
    const own = standing.filter(one => isFor(one, slot));
    const undecided = own.filter(({ state }) => state !== 'confirmed' && state !== 'conflict');
    const askedPlaces = client.waitingFor(slot.id).map(({ place }) => place);
    const left = Math.max(0, free - askedPlaces.length - undecided.length);
    const ask = ({ currentTarget, detail }: MouseEvent): void => {
      // A double tap is one request.
      if (detail < 2)
        book?.(slot, Number((currentTarget as Element).closest('li')?.querySelector('select')?.value ?? 0));
    };
    const single = free === 0 ? words().booked : left === 0 ? words().asked : '';
    return {
      slot,
      isOwn: own.length > 0,
      status: places > 1 ? words().free(left, places) : single,
      isContested: left === 0,
      askedPlaces,
      ownPlaces: undecided.map(({ place }) => place),
      book: book && !isAtLimit && free > undecided.length ? ask : undefined,
    };
  });
  const isRow = ({ slot }: Offer): boolean => slot.when === undefined || slot.takenSeats !== undefined;
  const rows = offers.filter(isRow);
  return html`${isAtLimit && book ? html`<p>${words().limit(limit)}</p>` : nothing}
  ${reach && html`<p class="quiet">${reach.untilMs === undefined ? words().notShown(reach.more) : words().window(formatDate(reach.untilMs, wholeDay))}</p>`}
  ${slots.length === 0 ? html`<p>${words().nothing}</p>` : nothing}
  ${
    rows.length === 0
      ? nothing
      : html`<ul class="items">
          ${repeat(rows, ({ slot }) => slot.id, rowOf)}
        </ul>`
  }
  ${timesOf(offers.filter(offer => !isRow(offer)))}`;
}
