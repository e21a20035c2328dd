/**
 * Renders a sheet's slots in time order: undated ones first, then a heading for each of the viewer's days,
 * with the past collapsed. Alternatively one week as a grid, with the chosen slot's row below it.
 */
import { html, nothing, type LitElement, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { SheetSlot } from '../../../services/bookings/booking-sheet.ts';
import { bundled } from '../../../ui/bundles.ts';
import { viewerZone, wallTime, type TimeSpan } from '../../../base/time-span.ts';
import { reportUnloaded } from '../dates/dates.ts';
import type { weekOf } from '../dates/series.ts';
import { strings } from './strings.ts';
import { isPast } from '../../../workspace/model/sheet.ts';
import { showSpan, type ShownSpan } from '../dates/local-dates.ts';
import { dayText } from '../../../ui/wall-dates.ts';

const zone = viewerZone();

/** Formatting is slow, and the sheet is read anew after each change. */
const shownSpans = new Map<string, ShownSpan>();
function shownOf(when: TimeSpan): ShownSpan {
  const key = [when.startMs, when.endMs, when.zone, when.isAllDay].join();
  const shown = shownSpans.get(key) ?? showSpan(when, zone);
  shownSpans.set(key, shown);
  return shown;
}

/** A slot's title. The day is in the heading above it. */
export function titleOf({ title, when }: SheetSlot): TemplateResult {
  if (when === undefined) return html`<span class="title">${title || strings.untitled}</span>`;
  const { hours, elsewhere } = shownOf(when);
  return html`<span class="title"
    ><span class="hours">${hours}</span> ${when.label} ${elsewhere && html`<small>${elsewhere}</small>`}</span
  >`;
}

interface Day {
  readonly date: string;
  readonly name: string;
  readonly lines: SheetSlot[];
}
function daysOf(slots: readonly SheetSlot[]): Map<string, Day> {
  const days = new Map<string, Day>();
  for (const slot of slots) {
    if (slot.when === undefined) continue;
    const { date, day: name } = shownOf(slot.when);
    const day = days.get(date) ?? { date, name, lines: [] };
    days.set(date, day);
    day.lines.push(slot);
  }
  // A whole day keeps its date in every zone, so the order of instants is not always that of days.
  return new Map([...days].sort(([a], [b]) => (a < b ? -1 : 1)));
}

export interface AgendaView {
  /** Shown beside the choice of view. */
  readonly tools?: unknown;
  readonly isMine?: (slot: SheetSlot) => boolean;
  /** A slot with an undecided request is not folded away after its date. */
  readonly isUndecided?: (slot: SheetSlot) => boolean;
  readonly row: (slot: SheetSlot) => unknown;
  /** One word or two for a cell of the week. */
  readonly brief: (slot: SheetSlot) => { readonly label: string; readonly state: 'free' | 'mine' | 'gone' };
}

export class Agenda {
  readonly #host: LitElement;
  #showsPast = false;
  #isMineOnly = false;
  /** Undefined: the list is shown. */
  #week: { readonly days: readonly string[]; readonly weekOf: typeof weekOf } | undefined;
  #chosen: string | undefined;

  constructor(host: LitElement) {
    this.#host = host;
  }

  /** Ensures that the next update renders this slot. */
  include(slot: SheetSlot): void {
    this.#week = undefined;
    this.#isMineOnly = false;
    this.#showsPast ||= isPast(slot);
    this.#host.requestUpdate();
  }

  async #showWeek(date: string, weeks = 0): Promise<void> {
    try {
      const { weekOf: daysOfWeek } = this.#week ?? (await import('../dates/series.ts'));
      this.#week = { days: daysOfWeek(date, weeks), weekOf: daysOfWeek };
      this.#host.requestUpdate();
    } catch (error) {
      reportUnloaded(this.#host, error);
    }
  }

  render(all: readonly SheetSlot[], view: AgendaView): TemplateResult {
    const hasDates = all.some(({ when }) => when !== undefined);
    const slots = this.#isMineOnly && hasDates && view.isMine ? all.filter(view.isMine) : all;
    const nowMs = Date.now();
    const dated = slots.filter(({ when }) => when !== undefined);
    const texts = bundled(
      slots.filter(({ when }) => when === undefined),
      58,
      view.row,
    );

    const isFolded = (one: SheetSlot): boolean => isPast(one, nowMs) && view.isUndecided?.(one) !== true;
    const coming = dated.filter(one => !isFolded(one));
    const past = dated.filter(isFolded);
    const next = coming.find(one => !isPast(one, nowMs))?.when;
    const toList = (): void => {
      this.#week = undefined;
      this.#host.requestUpdate();
    };
    const toWeek = () => void this.#showWeek((next ? shownOf(next) : wallTime(nowMs, zone)).date);
    const isWeek = this.#week !== undefined;
    return html`<div class="bookables">
      <div class="views">
        ${view.tools}<span></span>
        <div ?hidden=${!hasDates}>
          <button
            type="button"
            class="button quiet"
            ?hidden=${!view.isMine}
            aria-pressed=${this.#isMineOnly ? 'true' : 'false'}
            @click=${() => {
              this.#isMineOnly = !this.#isMineOnly;
              this.#host.requestUpdate();
            }}
          >
            ${strings.agenda.mine}
          </button>
          <button
            type="button"
            class="button quiet"
            aria-pressed=${isWeek ? 'false' : 'true'}
            @click=${toList}
          >
            ${strings.agenda.list}
          </button>
          <button
            type="button"
            class="button quiet"
            aria-pressed=${isWeek ? 'true' : 'false'}
            @click=${toWeek}
          >
            ${strings.agenda.week}
          </button>
        </div>
      </div>
      ${dated.some(({ when }) => when && shownOf(when).elsewhere !== '') ? html`<p class="promise">${strings.agenda.ownTime(zone)}</p>` : nothing}
      ${hasDates && slots.length === 0 ? html`<p class="promise">${strings.agenda.noneMine}</p>` : nothing}
      ${texts}
      ${this.#week && hasDates ? this.#grid(this.#week.days, dated, view) : html`${this.#past(past, view)}${list(coming, view)}`}
    </div>`;
  }

  #past(past: readonly SheetSlot[], view: AgendaView): TemplateResult | typeof nothing {
    if (past.length === 0) return nothing;
    const toggled = ({ currentTarget }: Event): void => {
      this.#showsPast = (currentTarget as HTMLDetailsElement).open;
      this.#host.requestUpdate();
    };
    return html`<details class="past" .open=${this.#showsPast} @toggle=${toggled}>
      <summary>${strings.agenda.past(past.length)}</summary>
      ${this.#showsPast ? list(past, view) : nothing}
    </details>`;
  }

  #grid(week: readonly string[], dated: readonly SheetSlot[], view: AgendaView): TemplateResult {
    const days = daysOf(dated);
    const [firstDay = '', lastDay = ''] = [week[0], week.at(-1)];
    const busy = week.flatMap(date => days.get(date) ?? []);
    const chosen = week.flatMap(date => days.get(date)?.lines ?? []).find(({ key }) => key === this.#chosen);
    const turn = (weeks: number, label: string, sign: string) =>
      html`<button
        type="button"
        class="button quiet"
        aria-label=${label}
        @click=${() => void this.#showWeek(firstDay, weeks)}
      >
        ${sign}
      </button>`;
    const cell = (slot: SheetSlot): TemplateResult => {
      const { label: said, state } = view.brief(slot);
      const choose = async (): Promise<void> => {
        this.#chosen = slot.key;
        this.#host.requestUpdate();
        await this.#host.updateComplete;
        this.#host.renderRoot.querySelector<HTMLElement>(`[data-key="${slot.key}"]`)?.focus();
      };
      return html`<button
        type="button"
        class="cell ${state}"
        aria-pressed=${slot === chosen ? 'true' : 'false'}
        @click=${() => void choose()}
      >
        <b>${slot.when && shownOf(slot.when).brief}</b> ${slot.when?.label}
        <span>${said}</span>
      </button>`;
    };
    return html`<div class="turn">
        ${turn(-1, strings.agenda.before, '‹')}
        <h2 aria-live="polite">${dayText(firstDay)} – ${dayText(lastDay)}</h2>
        ${turn(1, strings.agenda.after, '›')}
      </div>
      <div class="week">
        ${busy.length === 0 ? html`<p class="promise">${strings.agenda.empty}</p>` : busy.map(day => dayGrid(day, cell))}
      </div>
      ${chosen && list([chosen], view)}`;
  }
}

const list = (slots: readonly SheetSlot[], { row: line }: AgendaView): unknown =>
  repeat(
    daysOf(slots).values(),
    ({ date }) => date,
    ({ name, lines }) =>
      html`<div class="day" .style=${`contain-intrinsic-height: auto ${String(40 + 58 * lines.length)}px`}>
        <h2>${name}</h2>
        ${bundled(lines, 58, line)}
      </div>`,
  );

/** More names than these are no courts or rooms, and share one column. */
const columnsMax = 6;

/** A column for each name, such as a court, and a row for each start. */
function dayGrid({ name, lines }: Day, cell: (slot: SheetSlot) => TemplateResult): TemplateResult {
  const labels = [...new Set(lines.map(({ when }) => when?.label ?? ''))].sort((a, b) =>
    a.localeCompare(b, undefined, { numeric: true }),
  );
  const starts = [...new Set(lines.map(({ when }) => when?.startMs))];
  const columns = labels.length <= columnsMax && starts.length < lines.length ? labels : [undefined];
  return html`<div role="group" aria-label=${name} .style=${`--columns: ${String(columns.length)}`}>
    <h3>${name}</h3>
    ${starts.map(start => columns.map(label => html`<div>${lines.filter(({ when }) => when?.startMs === start && (label === undefined || when?.label === label)).map(cell)}</div>`))}
  </div>`;
}
