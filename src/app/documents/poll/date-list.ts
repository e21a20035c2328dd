/** A date poll: for each date a bar with its counts, this person's reply, and everyone's names one tap away. */
import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { icons } from '../../../ui/all-icons.ts';
import { wholeListOf } from '../../../ui/format.ts';
import { nameOf } from '../../../ui/names.ts';
import { dayText } from '../../../ui/wall-dates.ts';
import { bestOf, replies, scoreOf, type Reply, type Respondent } from '../../../workspace/model/date-poll.ts';
import type { Answer } from '../../../workspace/model/poll.ts';
import { showSpan, shownTitle } from '../dates/local-dates.ts';
import { chosenMark } from './outcome.ts';
import { strings } from './strings.ts';
import { today, viewerZone } from '../../../ui/today.ts';

export interface DateRows {
  /** Undefined while the poll is open. */
  readonly closedAtMs: number | undefined;
  /** Of a closed poll, unless it ended in a tie. */
  readonly winner: Answer | undefined;
  /** In the order of their dates. */
  readonly answers: readonly Answer[];
  readonly people: readonly Respondent[];
  readonly own: Respondent | undefined;
  /** Undefined: this person cannot reply. */
  readonly reply: ((answer: Answer, reply: Reply | undefined) => void) | undefined;
  /** The field in place of a title that is being edited. */
  readonly renamed: (answer: Answer) => unknown;
  readonly menu: (answer: Answer) => TemplateResult;
  readonly traces: (answer: Answer) => readonly string[];
  /** The keys of the answers whose names are shown. */
  readonly opened: ReadonlySet<string>;
  readonly toggleNames: (answer: Answer) => void;
}

const signs = { yes: icons.check, maybe: icons.maybe, no: icons.close };

const bestMark = (isBest: boolean): TemplateResult =>
  html`<span class="top-choice ${isBest ? '' : 'unseen'}">${icons.star}${strings.dates.best}</span>`;

function badgeOf({ when }: Answer): TemplateResult | typeof nothing {
  if (when === undefined) return nothing;
  const { date, day } = showSpan(when, viewerZone());
  return html`<time datetime=${date} title=${day} aria-hidden="true"
    >${dayText(date, { weekday: 'short' })}
    <b>${Number(date.slice(-2))}</b> ${dayText(date, { month: 'short' })}</time
  >`;
}

/** `hasYear`: the badge alone would leave the year in doubt. */
function headOf({ when, title }: Answer, hasYear: boolean): TemplateResult {
  if (when === undefined) return html`<b>${title || strings.untitled}</b>`;
  const { date, day, shortHours, ending, elsewhere } = showSpan(when, viewerZone());
  const details = [ending, when.label, elsewhere, hasYear ? date.slice(0, 4) : '']
    .filter(Boolean)
    .join(' · ');
  return html`<span class="sr-only">${day} </span
    ><b>${shortHours}</b> ${details && html`<small>${details}</small>`}`;
}

export class DateList {
  readonly #changed: () => void;
  /**
   * By key, the ranks as they were when the poll was opened or sorted. So no reply moves a row, neither this person's
   * nor anybody else's.
   */
  #order: ReadonlyMap<string, number> | 'by-date' | undefined;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  #rank({ answers, people }: DateRows): void {
    const scores = new Map(answers.map(answer => [answer.key, scoreOf(answer, people)]));
    const ranked = [...scores].toSorted(([, a], [, b]) => b - a);
    this.#order = new Map(ranked.map(([key], at) => [key, at]));
  }

  /** Someone who still has dates to answer gets them in the order of their calendar. */
  #sorted(rows: DateRows): readonly Answer[] {
    const { answers, people, own, reply } = rows;
    if (this.#order === undefined) {
      const isDone = reply === undefined || answers.every(({ key }) => own?.replies.has(key));
      if (isDone && people.length > 0) this.#rank(rows);
      else this.#order = 'by-date';
    }
    const order = this.#order;
    if (typeof order !== 'object') return answers;
    const rankOf = ({ key }: Answer): number => order.get(key) ?? order.size;
    return answers.toSorted((a, b) => rankOf(a) - rankOf(b));
  }

  render(rows: DateRows): TemplateResult {
    const answers = this.#sorted(rows);
    const best = rows.winner ? [rows.winner] : bestOf(answers, rows.people, rows.closedAtMs ?? Date.now());
    const isByDate = this.#order === 'by-date';
    const sort = (): void => {
      if (isByDate) this.#rank(rows);
      else this.#order = 'by-date';
      this.#changed();
    };
    const thisYear = today().date.slice(0, 4);
    const hasYear = answers.some(
      ({ when }) => when && !showSpan(when, viewerZone()).date.startsWith(thisYear),
    );
    return html`<section class="dates" aria-label=${strings.dates.grid}>
      <header>
        <button type="button" title=${strings.dates.sort} @click=${sort}>
          ${isByDate ? strings.dates.byDate : strings.dates.bestFirst}${icons.down}
        </button>
        <span>${rows.reply && strings.dates.yourAnswer}</span>
      </header>
      <ul>
        ${repeat(
          answers,
          ({ key }) => key,
          answer => row(answer, rows, best.includes(answer), hasYear),
        )}
      </ul>
    </section>`;
  }
}

function row(answer: Answer, rows: DateRows, isBest: boolean, hasYear: boolean): TemplateResult {
  const { people, own } = rows;
  const groups = replies
    .map(reply => ({ reply, who: people.filter(one => one.replies.get(answer.key) === reply) }))
    .filter(({ who }) => who.length > 0);
  const isOpen = rows.opened.has(answer.key);
  const shareOf = (count: number) => `width: ${String((100 * count) / people.length)}%`;
  const counts = groups.map(({ reply, who }) => strings.dates.count[reply](who.length));
  const result = html`<button
    type="button"
    class="result"
    aria-expanded=${isOpen ? 'true' : 'false'}
    @click=${() => rows.toggleNames(answer)}
  >
    <span class="what">
      <span>${headOf(answer, hasYear)}</span>
      ${rows.winner ? (isBest ? chosenMark() : nothing) : bestMark(isBest)}
    </span>
    ${icons.down}
    <span class="shares">
      ${groups.map(({ reply, who }) => html`<i class=${reply} .style=${shareOf(who.length)}></i>`)}
    </span>
    <small class="sum">${counts.join(' · ') || strings.dates.noAnswers}</small>
  </button>`;
  const names = groups.map(({ reply, who }) => {
    const all = who.map(one => (one === own ? strings.dates.you : nameOf(one.name)));
    return html`<dt class=${reply}>${signs[reply]}${strings.dates.replies[reply]}</dt>
      <dd dir="auto">${wholeListOf(all, 'comma')}</dd>`;
  });
  return html`<li data-key=${answer.key} class=${isBest ? 'best' : ''}>
    <div class="line">
      ${badgeOf(answer)} ${rows.renamed(answer) ?? result} ${ownReply(answer, rows)} ${rows.menu(answer)}
    </div>
    ${isOpen && names.length > 0 ? html`<dl>${names}</dl>` : nothing}
    ${rows.traces(answer).map(trace => html`<p class="trace">${trace}</p>`)}
  </li>`;
}

/** Three buttons where there is room, and otherwise one that steps through the replies. The styles show one or the other. */
function ownReply(answer: Answer, { own, reply }: DateRows): TemplateResult | typeof nothing {
  if (reply === undefined) return nothing;
  const given = own?.replies.get(answer.key);
  const next = given === undefined ? replies[0] : replies[replies.indexOf(given) + 1];
  const label = given === undefined ? strings.dates.unanswered : strings.dates.replies[given];
  return html`<div class="replies">
      ${replies.map(
        one =>
          html`<button
            type="button"
            class="reply ${one === given ? one : ''}"
            aria-label="${strings.dates.replies[one]}: ${shownTitle(answer)}"
            aria-pressed=${one === given ? 'true' : 'false'}
            @click=${() => reply(answer, one === given ? undefined : one)}
          >
            ${signs[one]}${strings.dates.replies[one]}
          </button>`,
      )}
    </div>
    <button
      type="button"
      class="reply stepping ${given ?? ''}"
      aria-label="${label}: ${shownTitle(answer)}"
      aria-description=${strings.dates.tapToChange}
      @click=${() => reply(answer, next)}
    >
      ${given === undefined ? icons.plus : signs[given]}${label}
    </button>`;
}
