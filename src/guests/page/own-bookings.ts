/** The top of a sheet's page: what each of this browser's people has asked for, and what has changed. */
import { html, nothing, type TemplateResult } from 'lit';
import { nodeHashOf } from '../answer.ts';
import type { GuestClient } from '../client.ts';
import { forecastOf } from '../forecast.ts';
import { stands, type GuestPerson, type ShownRequest } from '../person.ts';
import type { SheetContent, View } from '../view.ts';
import { calendarButton } from './calendar-button.ts';
import { titleOf } from './dates.ts';
import { nameOf } from './people.ts';
import type { PersonalLinks } from './personal-links.ts';
import { isComing, slotOf } from './slots.ts';
import { stateLine } from './state-line.ts';
import { words } from './words.ts';
import { withLocalDates } from '../../ui/wall-dates.ts';

/** It comes first, so that it is on the first screen. */
const isChanged = ({ was, shownAs, state }: ShownRequest): boolean =>
  (was ?? shownAs) !== undefined || ['taken', 'refused', 'cancelled', 'conflict'].includes(state);

export function requestState(view: View, person: GuestPerson, request: ShownRequest): TemplateResult {
  const forecast = forecastOf(view, person, request);
  const seat = request.place > 0 ? `${words().seatNumber(request.place)}: ` : '';
  return stateLine(request.state, seat, forecast && words().forecast[forecast]);
}

export function ownBookings(
  client: GuestClient,
  view: View,
  content: SheetContent,
  links: PersonalLinks,
  cancel: (person: GuestPerson, request: ShownRequest, title: string) => void,
): TemplateResult | typeof nothing {
  const shownOf = ({ requests }: GuestPerson) =>
    requests
      .map(request => ({ request, slot: slotOf(content, request) }))
      .filter(({ request, slot }) =>
        slot
          ? isComing(slot) || (stands(request) && request.state !== 'confirmed')
          : request.state !== 'cancelling',
      )
      .sort(
        (a, b) =>
          Number(isChanged(b.request)) - Number(isChanged(a.request)) ||
          (a.slot?.when?.startMs ?? 0) - (b.slot?.when?.startMs ?? 0),
      );
  const line = (
    person: GuestPerson,
    { request, slot }: ReturnType<typeof shownOf>[number],
  ): TemplateResult => {
    const { item, state } = request;
    const was = request.was && withLocalDates(request.was);
    const title = slot ? titleOf(slot) : (was ?? words().gone);
    const isMoved = slot?.id.endsWith(item.slice(nodeHashOf(item).length)) === false;
    return html`<li>
      ${
        slot
          ? html`<p dir="auto"><strong>${title}</strong></p>
              ${requestState(view, person, request)}`
          : html`<p class="problem">${was ? words().deleted(was) : words().gone}</p>`
      }
      ${slot && (was ?? isMoved) ? html`<p class="problem">${isMoved ? words().moved : nothing} ${was && (isMoved ? words().before(was) : words().changed(was, title))}</p>` : nothing}
      <div class="actions">
        ${slot && state === 'confirmed' ? calendarButton(view, slot) : nothing}
        ${stands(request) ? html`<button type="button" aria-label="${words().cancel}: ${title}" @click=${() => cancel(person, request, title)}>${words().cancel}</button>` : nothing}
      </div>
    </li>`;
  };
  const people = [...new Set([...client.people, client.person])]
    .filter(person => shownOf(person).length > 0)
    .sort((a, b) => Number(b.requests.some(isChanged)) - Number(a.requests.some(isChanged)));
  if (people.length === 0) return nothing;
  const isWaiting = people.some(({ requests }) =>
    requests.some(({ state }) => state === 'sent' || state === 'received'),
  );
  return html`<section class="own" aria-labelledby="own">
    <h2 id="own">${words().ownBookings}</h2>
    ${people.map(
      person =>
        html`<div class="card">
          <div class="row">
            <h3 dir="auto">${nameOf(client, person)}</h3>
            ${links.button(person)}
          </div>
          ${links.copied(person)}
          <ul>
            ${shownOf(person).map(one => line(person, one))}
          </ul>
        </div>`,
    )}
    ${isWaiting ? html`<p class="quiet">${words().checkLater}</p>` : nothing}
  </section>`;
}
