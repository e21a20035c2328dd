/** A date poll as a table: a row for each date, this person's reply, and a column for everyone else. */
import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { icons } from '../../../ui/all-icons.ts';
import { viewerZone } from '../../../base/time-span.ts';
import {
  bestOf,
  countOfReply,
  replies,
  type Reply,
  type Respondent,
} from '../../../workspace/model/date-poll.ts';
import type { Answer } from '../../../workspace/model/poll.ts';
import { words } from './words.ts';
import { showSpan, shownTitle } from '../dates/local-dates.ts';
import { nameOf } from '../../../ui/names.ts';

export interface Grid {
  readonly answers: readonly Answer[];
  readonly people: readonly Respondent[];
  readonly own: Respondent | undefined;
  /** Undefined: this person cannot reply. */
  readonly reply: ((answer: Answer, reply: Reply | undefined) => void) | undefined;
  /** The field in place of a title that is being edited. */
  readonly renamed: (answer: Answer) => unknown;
  readonly menu: (answer: Answer) => TemplateResult;
  readonly traces: (answer: Answer) => readonly string[];
}

const signs = { yes: icons.check, maybe: html`(${icons.check})`, no: icons.close };
const zone = viewerZone();

function headOf({ when, title }: Answer): TemplateResult {
  if (when === undefined) return html`${title || words.untitled}`;
  const { day, hours, elsewhere } = showSpan(when, zone);
  return html`${day} <small>${[hours, when.label].filter(Boolean).join(' · ')}</small>
    <small>${elsewhere}</small>`;
}

export function dateGrid({ answers, people, own, reply, renamed, menu, traces }: Grid): TemplateResult {
  const others = reply === undefined ? people : people.filter(one => one !== own);
  const best = bestOf(answers, people);
  const buttons = (answer: Answer) =>
    replies.map(one => {
      const isGiven = own?.replies.get(answer.key) === one;
      return html`<button
        type="button"
        class="reply ${one}"
        title=${words.dates.replies[one]}
        aria-label="${words.dates.replies[one]}: ${shownTitle(answer)}"
        aria-pressed=${isGiven ? 'true' : 'false'}
        @click=${() => reply?.(answer, isGiven ? undefined : one)}
      >
        ${signs[one]}
      </button>`;
    });
  const cell = (given: Reply | undefined) =>
    html`<td class="person">
      ${given && html`<span class="reply ${given}" role="img" aria-label=${words.dates.replies[given]}>${signs[given]}</span>`}
    </td>`;
  const row = (answer: Answer): TemplateResult => {
    const [yes, maybe] = [countOfReply(people, answer, 'yes'), countOfReply(people, answer, 'maybe')];
    return html`<tr data-key=${answer.key} class=${best.includes(answer) ? 'best' : ''}>
      <th scope="row">
        ${renamed(answer) ?? headOf(answer)}
        ${yes + maybe === 0 ? nothing : html`<small class="sum">${words.dates.sum(yes, maybe, best.includes(answer))}</small>`}
        ${traces(answer).map(trace => html`<p class="trace">${trace}</p>`)}
      </th>
      ${reply && html`<td><div class="replies">${buttons(answer)}</div></td>`}
      ${others.map(person => cell(person.replies.get(answer.key)))}
      <td>${menu(answer)}</td>
    </tr>`;
  };
  return html`<div class="grid" role="region" aria-label=${words.dates.grid} tabindex="0">
      <table class=${others.length > 3 ? 'crowded' : ''}>
        <thead>
          <tr>
            <th scope="col">${words.dates.date}</th>
            ${reply && html`<th scope="col">${words.dates.you}</th>`}
            ${others.map(({ name }) => html`<th scope="col" class="person" title=${nameOf(name)}><span>${nameOf(name)}</span></th>`)}
            <td></td>
          </tr>
        </thead>
        <tbody>
          ${repeat(answers, ({ key }) => key, row)}
        </tbody>
      </table>
    </div>
    ${others.length > (reply ? 1 : 3) ? html`<p class="swipe">${words.dates.swipe(others.length)}</p>` : nothing}`;
}
