/** One day of the week view: a column for each name, such as a court, and a row for each start. */
import { html, nothing, type TemplateResult } from 'lit';
import type { SheetSlot } from '../../../services/bookings/booking-sheet.ts';
import { wholeListOf } from '../../../ui/format.ts';
import { nameOf } from '../../../ui/names.ts';
import { byName, shownOf, type Day } from './days.ts';
import { strings } from './strings.ts';

export interface CellOwner {
  readonly who: string | undefined;
  readonly isMine?: boolean;
}

export interface WeekView {
  readonly ownersOf: (slot: SheetSlot) => readonly CellOwner[];
  readonly chosen: SheetSlot | undefined;
  readonly choose: (slot: SheetSlot) => void;
}

/** More names than these are no courts or rooms, and share one column. */
const columnsMax = 6;
/** A cell names this many people, and counts the rest. */
const peopleMax = 4;

function peopleText(owners: readonly CellOwner[]): string {
  const names = owners
    .toSorted((a, b) => Number(b.isMine === true) - Number(a.isMine === true))
    .map(({ who = strings.someone, isMine }) => (isMine ? strings.agenda.you : nameOf(who)));
  const more = names.length - peopleMax;
  return wholeListOf(more > 1 ? [...names.slice(0, peopleMax), strings.agenda.more(more)] : names, 'comma');
}

function cellOf(slot: SheetSlot, hasHeading: boolean, view: WeekView): TemplateResult {
  const { when, places } = slot;
  const owners = view.ownersOf(slot);
  const left = Math.max(0, places - owners.length);
  const state = owners.some(({ isMine }) => isMine) ? 'mine' : left > 0 ? 'free' : 'gone';
  return html`<button
    type="button"
    class="cell ${state}"
    aria-pressed=${slot === view.chosen ? 'true' : 'false'}
    @click=${() => view.choose(slot)}
  >
    <b>${when && shownOf(when).brief}</b> <span class=${hasHeading ? 'sr-only' : ''}>${when?.label}</span>
    ${owners.length > 0 ? html`<span>${peopleText(owners)}</span>` : nothing}
    ${left > 0 ? html`<span class="vacant">${strings.free(left, places)}</span>` : nothing}
  </button>`;
}

export function dayGrid({ name, slots }: Day, view: WeekView): TemplateResult {
  const named = byName(slots);
  const starts = [...new Set(slots.map(({ when }) => when?.startMs))];
  const hasColumns = named.length <= columnsMax && starts.length < slots.length;
  const hasHeadings = hasColumns && starts.length > 1 && named.some(({ label }) => label !== '');
  const columns = hasColumns ? named : [{ label: '', slots }];
  const rowOf = (startMs: number | undefined): TemplateResult[] =>
    columns.map(column => {
      const starting = column.slots.filter(({ when }) => when?.startMs === startMs);
      return html`<div>${starting.map(slot => cellOf(slot, hasHeadings, view))}</div>`;
    });
  return html`<div role="group" aria-label=${name} .style=${`--columns: ${String(columns.length)}`}>
    <h3>${name}</h3>
    ${hasHeadings ? columns.map(({ label }) => html`<b class="column" aria-hidden="true">${label}</b>`) : nothing}
    ${starts.map(rowOf)}
  </div>`;
}
