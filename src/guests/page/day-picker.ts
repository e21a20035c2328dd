/** The controls that choose a week and a day of a long sheet. periods.ts divides it. */
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { firstWeekday } from '../../ui/wall-dates.ts';
import { dateOf, dayName, daysName, isThisYear } from './dates.ts';
import { icons } from './icons.ts';
import type { Offer } from './offers.ts';
import { isByDay, openingDay, periodsOf, slotsIn, type Day, type Period } from './periods.ts';
import { strings } from './strings.ts';

/** More tabs than this have room only for a weekday and a number. */
const wideTabsMax = 3;

const isFree = ({ left }: Offer): boolean => left > 0;
const hasDate = (period: Period<Offer>, wanted: string | undefined): boolean =>
  period.some(({ date }) => date === wanted);
function freeIn(period: Period<Offer>): string {
  const count = slotsIn(period).reduce((sum, { left }) => sum + left, 0);
  return count === 0 ? strings().slotFull : strings().freeCount(count);
}

export interface PickedDays {
  readonly controls: TemplateResult;
  readonly days: Period<Offer>;
  readonly unit: 'week' | 'day' | 'all';
  /** The controls show the whole date of the one day that is picked. */
  readonly namesDay: boolean;
}

export class DayPicker {
  readonly #render: () => void;
  /** It stays when its last place goes, so that the page never moves under a finger. */
  #date: string | undefined;

  constructor(render: () => void) {
    this.#render = render;
  }

  /** `offers` all have a time. */
  pick(offers: readonly Offer[]): PickedDays {
    const periods = periodsOf(offers, ({ slot }) => dateOf(slot), firstWeekday());
    if (!hasDate(periods.flat(), this.#date)) this.#date = openingDay(periods.flat(), isFree)?.date;
    const at = periods.findIndex(one => hasDate(one, this.#date));
    const period = periods[at] ?? [];
    const hasTabs = isByDay(period);
    return {
      controls: html`${periods.length > 1 ? this.#weeks(periods, at) : nothing}${hasTabs ? this.#days(period) : nothing}`,
      days: hasTabs ? period.filter(({ date }) => date === this.#date) : period,
      unit: hasTabs ? 'day' : periods.length > 1 ? 'week' : 'all',
      namesDay: hasTabs && period.length <= wideTabsMax && isThisYear(this.#date ?? ''),
    };
  }

  #show(day: Day<Offer> | undefined): void {
    this.#date = day?.date ?? this.#date;
    this.#render();
  }

  #weeks(periods: readonly Period<Offer>[], at: number): TemplateResult {
    const show = (wanted: number): void => this.#show(openingDay(periods[wanted] ?? [], isFree));
    // It stays enabled at either end, where it would otherwise lose the focus.
    const step = (direction: 'previous' | 'next', to: number): TemplateResult =>
      html`<button
        type="button"
        aria-label=${strings().weeks[direction]}
        aria-disabled=${periods[to] === undefined}
        @click=${() => show(to)}
      >
        ${icons[direction]}
      </button>`;
    const option = (period: Period<Offer>, index: number): TemplateResult =>
      html`<option .selected=${live(index === at)}>
        ${daysName(period[0]?.date ?? '', period.at(-1)?.date ?? '')} · ${freeIn(period)}
      </option>`;
    return html`<div class="weeks">
      ${step('previous', at - 1)}
      <span class="choice">
        <select
          aria-label=${strings().weeks.label}
          @change=${({ target }: Event) => show((target as HTMLSelectElement).selectedIndex)}
        >
          ${periods.map(option)}</select
        >${icons.down}
      </span>
      ${step('next', at + 1)}
    </div>`;
  }

  #days(period: Period<Offer>): TemplateResult {
    const name = ({ date }: Day<Offer>): TemplateResult =>
      period.length <= wideTabsMax
        ? html`<b>${dayName(date, { weekday: 'short', day: 'numeric', month: 'short' })}</b>`
        : html`<span>${dayName(date, { weekday: 'short' })}</span> <b>${Number(date.slice(-2))}</b>`;
    return html`<div class="days" role="group" aria-label=${strings().days}>
      ${period.map(
        day =>
          html`<button type="button" aria-pressed=${day.date === this.#date} @click=${() => this.#show(day)}>
            ${name(day)} <span>${freeIn([day])}</span>
          </button>`,
      )}
    </div>`;
  }
}
