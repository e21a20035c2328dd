/** Renders a poll on the guests' page. */
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { GuestAnswer, GuestReply } from '../../services/guest-links/answer.ts';
import type { PollContent, View } from '../../services/guest-links/view.ts';
import type { GuestClient } from '../client.ts';
import { icons } from './icons.ts';
import { badgeOf, timeOf, titleOf, zoneNote } from './dates.ts';
import { strings, shownName } from './strings.ts';
import { calendarButton } from './calendar-button.ts';
import { withLocalDates } from '../../ui/wall-dates.ts';

type Replies = GuestAnswer['replies'];

const chosenMark = (): TemplateResult =>
  html`<span class="state safe">${icons.safe}${strings().chosen}</span>`;

/** The outcome, and what has changed since this person answered. */
export function pollNewsOf(
  client: GuestClient,
  view: View,
  { items, undecided }: PollContent,
): TemplateResult {
  const chosen = items.find(({ isChosen }) => isChosen);
  const changes = client.person.changes.map(({ was, item }) => {
    const now = items.find(({ id }) => id === item);
    return html`<p class="problem">
      ${now ? strings().changed(withLocalDates(was), titleOf(now)) : strings().deleted(withLocalDates(was) || strings().untitled)}
    </p>`;
  });
  return html`${
    chosen &&
    html`<div class="card result">
      <p>${chosenMark()}</p>
      <h2 dir="auto">${titleOf(chosen)}</h2>
      ${calendarButton(client, view, chosen)}
    </div>`
  }${undecided && html`<p class="card result">${strings().undecided[undecided]}</p>`}${changes}`;
}

/** `hasAnswered`: dates without a reply are pointed out. Without `changed` nothing can be chosen. */
export function pollOf(
  { items, choice, people, answered, reach }: PollContent,
  replies: Replies,
  hasAnswered: boolean,
  changed: ((replies: Replies) => void) | undefined,
): TemplateResult {
  const input = (id: string, reply: GuestReply): TemplateResult => {
    const toggle = (): void => {
      const others =
        choice === 'one'
          ? []
          : Object.entries(replies).filter(
              ([other, given]) => other !== id && (choice === 'dates' || given === 'y'),
            );
      changed?.({
        ...Object.fromEntries(others),
        ...((choice !== 'several' || replies[id] !== reply) && { [id]: reply }),
      });
    };
    return html`<input
      type=${choice === 'several' ? 'checkbox' : 'radio'}
      name=${choice === 'dates' ? id : 'answer'}
      .checked=${live(replies[id] === reply)}
      ?disabled=${!changed}
      @change=${toggle}
    />`;
  };
  const namesOf = (at: number, reply: GuestReply): TemplateResult | typeof nothing => {
    const names = people.flatMap(([name, given]) => (given[at] === reply ? shownName(name) : []));
    if (names.length === 0) return nothing;
    return html`<p class="quiet names">
      ${choice === 'dates' ? html`<b>${strings().replies[reply]}</b> ` : nothing}${names.map((name, index) => html`${index > 0 ? ', ' : ''}<bdi>${name}</bdi>`)}
    </p>`;
  };
  const dateRow = (item: PollContent['items'][number]): TemplateResult =>
    html`<div class="date">
      ${badgeOf(item)}
      <p class="lines">
        <b>${item.when ? timeOf(item) : html`<bdi>${titleOf(item)}</bdi>`}</b>
        ${item.when && item.label !== '' ? html`<bdi>${item.label}</bdi>` : nothing}
        <small
          >${strings().yesCount(item.yes)}${item.maybe > 0 ? html` · <span>${strings().maybeCount(item.maybe)}</span>` : nothing}</small
        >
        ${item.isChosen && chosenMark()}
        ${hasAnswered && changed && !replies[item.id] ? html`<span class="state waiting">${strings().unanswered}</span>` : nothing}
      </p>
      <div class="replies-of-three" role="radiogroup" aria-label=${titleOf(item)}>
        ${(['y', 'm', 'n'] as const).map(
          reply =>
            html`<label class=${reply}
              >${input(item.id, reply)}${icons[reply]}${strings().replies[reply]}</label
            >`,
        )}
      </div>
    </div>`;
  const choiceRow = (item: PollContent['items'][number]): TemplateResult =>
    html`<label class="option">
      ${input(item.id, 'y')} <bdi>${titleOf(item)}</bdi> ${item.isChosen && chosenMark()}
      <small>${strings().votes(item.yes)}</small>
    </label>`;
  const hasTimes = choice === 'dates' && items.some(({ when }) => when?.isAllDay === false);
  const facts = [answered ? strings().answered(answered) : '', hasTimes ? zoneNote() : ''];
  const isNone = items.length > 0 && items.every(({ id }) => replies[id] === 'n');
  const toggleNone = (): void =>
    changed?.(isNone ? {} : Object.fromEntries(items.map(({ id }) => [id, 'n'])));
  return html`<div class="caption">
      <h2>${strings().ask[choice]}</h2>
      <small>${facts.filter(Boolean).join(' · ')}</small>
    </div>
    <ul class="card poll">
      ${items.map(
        (item, at) =>
          html`<li>
            ${choice === 'dates' ? dateRow(item) : choiceRow(item)} ${namesOf(at, 'y')} ${namesOf(at, 'm')}
          </li>`,
      )}
      <li>
        <label class="option">
          <input type="checkbox" .checked=${live(isNone)} ?disabled=${!changed} @change=${toggleNone} />
          ${strings().none}
        </label>
      </li>
    </ul>
    ${reach && html`<p class="quiet">${strings().notShown(reach.more)}</p>`}`;
}
