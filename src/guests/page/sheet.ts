import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { nodeHashOf } from '../answer.ts';
import type { GuestClient } from '../client.ts';
import { stands, type ShownRequest } from '../person.ts';
import { calendarButton } from './calendar-button.ts';
import type { SheetContent, Slot } from '../view.ts';
import { titleOf } from './dates.ts';
import { stateLine } from './state-line.ts';
import { words } from './words.ts';

interface Actions {
  readonly book: ((item: string, place: number) => void) | undefined;
  readonly cancel: (request: ShownRequest) => void;
}

const isFor = ({ shownAs, item }: ShownRequest, { id }: Slot): boolean =>
  nodeHashOf(shownAs ?? item) === nodeHashOf(id);

export function sheetOf(
  { items, limit }: SheetContent,
  client: GuestClient,
  { book, cancel }: Actions,
): TemplateResult {
  const { requests, view } = client;
  const isComing = ({ when }: Slot): boolean => (when?.endMs ?? Infinity) > Date.now();
  const undecidedFor = (slot: Slot): ShownRequest[] =>
    requests.filter(one => isFor(one, slot) && stands(one) && one.state !== 'confirmed');
  const slots = items.filter(slot => isComing(slot) || undecidedFor(slot).length > 0);
  const isAtLimit =
    requests.filter(one => stands(one) && slots.some(slot => isComing(slot) && isFor(one, slot))).length >=
    limit;
  const cancelButton = (request: ShownRequest, title: string): unknown =>
    stands(request)
      ? html`<button type="button" aria-label="${words.cancel}: ${title}" @click=${() => cancel(request)}>
          ${words.cancel}
        </button>`
      : nothing;

  const line = (slot: Slot): TemplateResult => {
    const { id, free, places, takenSeats, names } = slot;
    const title = titleOf(slot);
    const own = requests.filter(one => isFor(one, slot));
    const undecided = undecidedFor(slot);
    const waiting = client.waitingFor(id);
    const askedFor = (seat: number): string =>
      waiting.some(({ place }) => place === seat) ? ` (${words.asked})` : '';
    const pending = waiting.length + undecided.filter(({ state }) => state !== 'conflict').length;
    const mayBook = book !== undefined && isComing(slot) && !isAtLimit && free > undecided.length;
    const seats =
      takenSeats &&
      Array.from({ length: places }, (_, at) => at + 1).filter(
        seat => !takenSeats.includes(seat) && !undecided.some(({ place }) => place === seat),
      );
    const ask = ({ currentTarget, detail }: MouseEvent): void => {
      // A double tap is one request.
      if (detail < 2)
        book?.(id, Number((currentTarget as Element).closest('li')?.querySelector('select')?.value ?? 0));
    };
    const label = own.some(stands) ? words.bookMore : words.book;
    return html`<li>
      <div class="row">
        <div>
          <h2 dir="auto">${title}</h2>
          <p class="quiet">
            ${words.free(Math.max(0, free - pending), places)}${names.map(name => html` · <bdi>${name}</bdi>`)}
          </p>
          ${waiting.length > 0 && free > 0 ? html`<p class="waiting"><strong>${words.queued(waiting.length)}</strong></p>` : nothing}
        </div>
        ${
          mayBook && seats
            ? html`<select aria-label="${words.seat}: ${title}">
                ${repeat(seats, String, seat => html`<option value=${seat}>${words.seat} ${seat}${askedFor(seat)}</option>`)}
              </select>`
            : nothing
        }
        ${mayBook ? html`<button type="button" class=${own.some(stands) || pending >= free ? '' : 'primary'} aria-label="${label}: ${title}" @click=${ask}>${label}</button>` : nothing}
      </div>
      <div aria-live="polite">
        ${own.map(
          request =>
            html`<div class="row">
                ${stateLine(request.state, request.place > 0 ? `${words.seat} ${String(request.place)}: ` : '')}
                ${cancelButton(request, title)}
              </div>
              ${id.endsWith(request.item.slice(nodeHashOf(id).length)) ? nothing : html`<p class="problem">${words.moved}</p>`}
              ${request.was && html`<p class="problem">${words.changed(request.was, title)}</p>`}`,
        )}
        ${view && own.some(({ state }) => state === 'confirmed') ? calendarButton(view, slot) : nothing}
      </div>
    </li>`;
  };
  return html`${isAtLimit ? html`<p>${words.limit(limit)}</p>` : nothing}
    ${slots.length === 0 ? html`<p>${words.nothing}</p>` : nothing}
    <ul class="items">
      ${requests
        .filter(one => one.state !== 'cancelling' && !items.some(slot => isFor(one, slot)))
        .map(
          one =>
            html`<li class="row">
              <p class="problem">${one.was ? words.deleted(one.was) : words.gone}</p>
              ${cancelButton(one, one.was ?? words.gone)}
            </li>`,
        )}
      ${repeat(slots, ({ id }) => id, line)}
    </ul>`;
}
