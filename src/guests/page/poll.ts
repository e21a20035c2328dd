import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { GuestAnswer, GuestReply } from '../answer.ts';
import type { PollContent, Receipt, View } from '../view.ts';
import { titleOf } from './dates.ts';
import { words, shownName } from './words.ts';
import { calendarButton } from './calendar-button.ts';
import { withLocalDates } from '../../ui/wall-dates.ts';

type Replies = GuestAnswer['replies'];

/** The outcome, and what has changed since this person answered. */
export function pollNewsOf(view: View, { items }: PollContent, receipt: Receipt | undefined): TemplateResult {
  const chosen = items.find(({ isChosen }) => isChosen);
  const changes = receipt?.changes?.map(({ was, item }) => {
    const now = items.find(({ id }) => id === item);
    return html`<p class="problem">
      ${now ? words().changed(withLocalDates(was), titleOf(now)) : words().deleted(withLocalDates(was) || words().untitled)}
    </p>`;
  });
  return html`${
    chosen &&
    html`<div class="card safe">
      <p><strong>${words().chosen}</strong></p>
      <h2 dir="auto">${titleOf(chosen)}</h2>
      ${calendarButton(view, chosen)}
    </div>`
  }${changes}`;
}

/** `hasAnswered`: dates without a reply are pointed out. Without `changed` nothing can be chosen. */
export function pollOf(
  { items, choice, people, reach }: PollContent,
  replies: Replies,
  hasAnswered: boolean,
  changed: ((replies: Replies) => void) | undefined,
): TemplateResult {
  const option = (id: string, reply: GuestReply, label: string): TemplateResult => {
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
    return html`<label class="option">
      <input
        type=${choice === 'several' ? 'checkbox' : 'radio'}
        name=${choice === 'dates' ? id : 'answer'}
        .checked=${live(replies[id] === reply)}
        ?disabled=${!changed}
        @change=${toggle}
      />
      <bdi>${label}</bdi>
    </label>`;
  };
  const total = (at: number, reply: GuestReply, count: number): TemplateResult => {
    const names = people.flatMap(([name, given]) => (given[at] === reply ? name : []));
    return html`<p class="quiet">
      ${choice === 'dates' ? words().replies[reply] : words().votes}:
      ${count}${names.map(name => html` · <bdi>${shownName(name)}</bdi>`)}
    </p>`;
  };
  const isNone = items.length > 0 && items.every(({ id }) => replies[id] === 'n');
  const toggleNone = (): void =>
    changed?.(isNone ? {} : Object.fromEntries(items.map(({ id }) => [id, 'n'])));
  return html`<ul class="items">
      ${items.map(
        (item, at) =>
          html`<li>
            ${
              choice === 'dates'
                ? html`<fieldset>
                    <legend dir="auto">${titleOf(item)}</legend>
                    <div class="options">
                      ${(['y', 'm', 'n'] as const).map(reply => option(item.id, reply, words().replies[reply]))}
                    </div>
                  </fieldset>`
                : option(item.id, 'y', titleOf(item))
            }
            ${item.isChosen && html`<p class="safe"><strong>${words().chosen}</strong></p>`}
            ${choice === 'dates' && hasAnswered && changed && !replies[item.id] ? html`<p class="waiting"><strong>${words().unanswered}</strong></p>` : nothing}
            ${total(at, 'y', item.yes)} ${item.maybe > 0 ? total(at, 'm', item.maybe) : nothing}
          </li>`,
      )}
      <li>
        <label class="option">
          <input type="checkbox" .checked=${live(isNone)} ?disabled=${!changed} @change=${toggleNone} />
          ${words().none}
        </label>
      </li>
    </ul>
    ${reach && html`<p class="quiet">${words().notShown(reach.more)}</p>`}`;
}
