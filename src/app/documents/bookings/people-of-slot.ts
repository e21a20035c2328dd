/** Below a line: who has its tickets or seats, and its waiting list. */
import { html, nothing, type TemplateResult } from 'lit';
import type { Bookable } from '../../../services/bookings/booking-sheet.ts';
import { joinWaitingList, leaveWaitingList } from '../../../services/bookings/waiting-list.ts';
import { ask } from '../../../ui/ask.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import { selfOf } from '../../people/directory.ts';
import type { Editing } from '../editing.ts';
import type { Edit } from '../../../workspace/model/edits.ts';
import type { Allowance } from '../../../workspace/model/allowance.ts';
import type { Line } from './slot-state.ts';
import { warningOf } from './sign-up.ts';
import { words } from './strings.ts';
import { fullTitle } from '../dates/local-dates.ts';

/** What a line needs of the sheet's `Allowance`. */
export interface Standing {
  readonly waiters: NonNullable<ReturnType<Allowance['waiting']['get']>>;
  /** Sign-up is open, it is not over, and this person is below the limit. */
  readonly mayAsk: boolean;
}

/** More names are folded away. */
const namesShown = 8;

export function holdersOf({ bookable: { kind }, owners }: Line): TemplateResult | typeof nothing {
  if (kind === 'slot' || owners.length === 0) return nothing;
  const names = html`<ul class="holders" aria-label=${words.holders.label}>
    ${owners
      .toSorted((a, b) => a.place - b.place)
      .map(
        ({ place, who = words.someone, isHeld }) =>
          html`<li>
            ${kind === 'seats' ? words.holders.seated(place, who, isHeld) : words.holders.one(who, isHeld)}
          </li>`,
      )}
  </ul>`;
  if (owners.length <= namesShown) return names;
  return html`<details class="others">
    <summary>${words.holders.all(owners.length)}</summary>
    ${names}
  </details>`;
}

/** Undoing it leaves the list; redoing it joins at the end. */
const joining =
  (editing: Editing, bookable: Bookable): Edit =>
  document => {
    const { deviceId, name: who, colour } = selfOf(editing.session);
    const random = crypto.getRandomValues(new Uint8Array(7));
    const name = joinWaitingList(document, bookable, { deviceId, who, colour, wallMs: Date.now() }, random);
    return leaving(editing, bookable, [name]);
  };
const leaving =
  (editing: Editing, bookable: Bookable, names: readonly string[]): Edit =>
  document => {
    for (const name of names) leaveWaitingList(document, name);
    return joining(editing, bookable);
  };

function join(editing: Editing, bookable: Bookable, warnings: readonly string[]): void {
  const apply = (): void => editing.apply(joining(editing, bookable));
  if (warnings.length === 0) apply();
  else void ask(warningOf(warnings, words.waiting.join)).then(isAgreed => isAgreed && apply());
}

/** Free places go to the waiting list first. */
export const isFull = ({ bookable, owners }: Line, { waiters }: Standing): boolean =>
  owners.length + waiters.length >= bookable.places;

function mayJoin(line: Line, standing: Standing): boolean {
  const { bookable, owners, asked } = line;
  const { waiters, mayAsk } = standing;
  const hasIt = bookable.kind === 'slot' && (asked.length > 0 || owners.some(({ isMine }) => isMine));
  return isFull(line, standing) && !hasIt && mayAsk && !waiters.some(({ isMine }) => isMine);
}
/** A slot that is only text keeps its plain line until somebody waits for it. */
const isPlain = ({ kind, when }: Bookable, { waiters }: Standing): boolean =>
  kind === 'slot' && when === undefined && waiters.length === 0;

/** For a line's menu, where the line has no button. */
export function joinItems(
  editing: Editing,
  line: Line,
  standing: Standing,
  warnings: () => string[],
): MenuItem[] {
  if (!mayJoin(line, standing) || !isPlain(line.bookable, standing)) return [];
  return [{ label: words.waiting.join, run: () => join(editing, line.bookable, warnings()) }];
}

export function joinButton(
  editing: Editing,
  line: Line,
  standing: Standing,
  warnings: () => string[],
): TemplateResult | typeof nothing {
  const { bookable } = line;
  if (!mayJoin(line, standing) || isPlain(bookable, standing)) return nothing;
  return html`<button
    type="button"
    class="button quiet"
    aria-label="${words.waiting.join}: ${fullTitle(bookable)}"
    @click=${() => join(editing, bookable, warnings())}
  >
    ${words.waiting.join}
  </button>`;
}

export function waitersOf(
  editing: Editing,
  bookable: Bookable,
  { waiters }: Standing,
): TemplateResult | typeof nothing {
  if (waiters.length === 0) return nothing;
  const own = waiters.filter(({ isMine }) => isMine).map(({ name }) => name);
  return html`<p class="wish waiters">
    <span class="words"
      >${words.waiting.list(waiters.map(({ who, isMine }) => (isMine ? words.waiting.you : who)))}</span
    >
    ${
      own.length === 0
        ? nothing
        : html`<button
            type="button"
            class="button quiet"
            aria-label="${words.waiting.leave}: ${fullTitle(bookable)}"
            @click=${() => editing.apply(leaving(editing, bookable, own))}
          >
            ${words.waiting.leave}
          </button>`
    }
  </p>`;
}
