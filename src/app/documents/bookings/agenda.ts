/**
 * Renders a sheet's slots in time order: undated ones first, then a heading for each of the viewer's days,
 * with the past collapsed. Alternatively one week as a grid, with the chosen slot's tile below it.
 */
import { html, nothing, type LitElement, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { SheetSlot } from '../../../services/bookings/booking-sheet.ts';
import { bundled } from '../../../ui/bundles.ts';
import { wallTime } from '../../../base/time-span.ts';
import { reportUnloaded } from '../dates/dates.ts';
import type { weekOf } from '../dates/series.ts';
import { strings } from './strings.ts';
import { isPast } from '../../../workspace/model/sheet.ts';
import { byName, daysOf, shownOf, type Day } from './days.ts';
import { namesShown } from './people-of-slot.ts';
import { dayGrid, type CellOwner, type WeekView } from './week-grid.ts';
import { dayText } from '../../../ui/wall-dates.ts';
import { viewerZone } from '../../../ui/today.ts';

/** A slot's title. The day is in a heading above it, and with `hasHeading` so is its name. */
export function titleOf({ title, when }: SheetSlot, hasHeading: boolean): TemplateResult {
  if (when === undefined) return html`<span class="title"><b>${title || strings.untitled}</b></span>`;
  const { shortHours, ending, elsewhere } = shownOf(when);
  return html`<span class="title"
    ><b class="hours">${shortHours}</b> ${ending && html`<small class="ending">${ending}</small> `}<span
      class=${hasHeading ? 'sr-only' : 'label'}
      >${when.label}</span
    >
    ${elsewhere && html`<small class="elsewhere">${elsewhere}</small>`}</span
  >`;
}

export interface AgendaView {
  /** Shown beside the choice of view. */
  readonly tools?: unknown;
  readonly isMine?: (slot: SheetSlot) => boolean;
  /** A slot with an undecided request is not folded away after its date. */
  readonly isUndecided?: (slot: SheetSlot) => boolean;
  /** `hasHeading`: the slot's name stands above its group. */
  readonly tile: (slot: SheetSlot, hasHeading: boolean) => unknown;
  readonly ownersOf: (slot: SheetSlot) => readonly CellOwner[];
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
    const undated = slots.filter(({ when }) => when === undefined);
    const isFolded = (one: SheetSlot): boolean => isPast(one, nowMs) && view.isUndecided?.(one) !== true;
    const coming = dated.filter(one => !isFolded(one));
    const past = dated.filter(isFolded);
    const next = coming.find(one => !isPast(one, nowMs))?.when;
    const toList = (): void => {
      this.#week = undefined;
      this.#host.requestUpdate();
    };
    const toWeek = () => void this.#showWeek((next ? shownOf(next) : wallTime(nowMs, viewerZone())).date);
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
      ${dated.some(({ when }) => when && shownOf(when).elsewhere !== '') ? html`<p class="promise">${strings.agenda.ownTime(viewerZone())}</p>` : nothing}
      ${hasDates && slots.length === 0 ? html`<p class="promise">${strings.agenda.noneMine}</p>` : nothing}
      ${undated.length > 0 ? tilesOf(undated, view) : nothing}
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
    const chosen = week.flatMap(date => days.get(date)?.slots ?? []).find(({ key }) => key === this.#chosen);
    const turn = (weeks: number, label: string, sign: string) =>
      html`<button
        type="button"
        class="button quiet"
        aria-label=${label}
        @click=${() => void this.#showWeek(firstDay, weeks)}
      >
        ${sign}
      </button>`;
    const choose = async ({ key }: SheetSlot): Promise<void> => {
      this.#chosen = key;
      this.#host.requestUpdate();
      await this.#host.updateComplete;
      this.#host.renderRoot.querySelector<HTMLElement>(`[data-key="${key}"]`)?.focus();
    };
    const weekView: WeekView = { ownersOf: view.ownersOf, chosen, choose: slot => void choose(slot) };
    return html`<div class="turn">
        ${turn(-1, strings.agenda.before, '‹')}
        <h2 aria-live="polite">${dayText(firstDay)} – ${dayText(lastDay)}</h2>
        ${turn(1, strings.agenda.after, '›')}
      </div>
      <div class="week">
        ${busy.length === 0 ? html`<p class="promise">${strings.agenda.empty}</p>` : busy.map(day => dayGrid(day, weekView))}
      </div>
      ${chosen && list([chosen], view)}`;
  }
}

/** Slots without a time have longer titles, and those with many places have more names. */
const needsWidth = ({ when, places }: SheetSlot): boolean => when === undefined || places > namesShown;

/** What a tile adds to the height of its grid, in pixels, as an estimate for tiles that are not drawn yet. */
const heightOf = (isWide: boolean): number => (isWide ? 68 : 34);

function tilesOf(slots: readonly SheetSlot[], view: AgendaView, hasHeading = false): TemplateResult {
  const isWide = slots.some(needsWidth);
  return html`<div class="tiles ${isWide ? 'wide' : ''}">
    ${bundled(slots, heightOf(isWide), slot => view.tile(slot, hasHeading))}
  </div>`;
}

/** By name if names have several times, as a bar or a teacher does. The guests' page has the same rule. */
function dayOf(slots: readonly SheetSlot[], view: AgendaView): unknown {
  const named = byName(slots);
  if (named.some(({ label }) => label === '') || 2 * named.length > slots.length) return tilesOf(slots, view);
  return repeat(
    named,
    ({ label }) => label,
    group =>
      html`<h3 dir="auto">${group.label}</h3>
        ${tilesOf(group.slots, view, true)}`,
  );
}

function daySection({ name, slots }: Day, view: AgendaView): TemplateResult {
  const height = 40 + heightOf(slots.some(needsWidth)) * slots.length;
  return html`<div class="day" .style=${`contain-intrinsic-height: auto ${String(height)}px`}>
    <h2>${name}</h2>
    ${dayOf(slots, view)}
  </div>`;
}

const list = (slots: readonly SheetSlot[], view: AgendaView): unknown =>
  repeat(
    daysOf(slots).values(),
    ({ date }) => date,
    day => daySection(day, view),
  );
