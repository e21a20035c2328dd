/** Rendered below a slot: who has its tickets or seats, and its waiting list. */
import { html, nothing, type TemplateResult } from 'lit';
import type { SheetSlot } from '../../../services/bookings/booking-sheet.ts';
import type { SheetReply } from '../../../base/sheet-reply.ts';
import { replyReader } from '../../../guests/members/guest-requests.ts';
import { memberReplyOf, setMemberReply } from '../../../services/bookings/sign-up.ts';
import {
  joinWaitingList,
  leaveWaitingList,
  singleAttemptOf,
} from '../../../services/bookings/waiting-list.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import { selfOf } from '../../people/directory.ts';
import type { Editing } from '../editing.ts';
import type { Edit } from '../../../workspace/model/edits.ts';
import type { Allowance } from '../../../workspace/model/allowance.ts';
import type { SlotState } from './slot-state.ts';
import { shownReply } from './shown-replies.ts';
import { askBeforeBooking } from './sign-up.ts';
import { strings } from './strings.ts';
import { fullTitle } from '../dates/local-dates.ts';

/** What a slot needs of the sheet's `Allowance`. */
export interface WaitingState {
  readonly waiters: NonNullable<ReturnType<Allowance['waiting']['get']>>;
  /** Sign-up is open, it is not over, and this person is below the limit. */
  readonly mayAsk: boolean;
}

/** More names are folded away. */
const namesShown = 8;

export function holdersOf({ slot: { kind }, owners }: SlotState): TemplateResult | typeof nothing {
  if (kind === 'slot' || owners.length === 0) return nothing;
  const names = html`<ul class="holders" aria-label=${strings.holders.label}>
    ${owners
      .toSorted((a, b) => a.place - b.place)
      .map(
        ({ place, who = strings.someone, isHeld }) =>
          html`<li>
            ${kind === 'seats' ? strings.holders.seated(place, who, isHeld) : strings.holders.one(who, isHeld)}
          </li>`,
      )}
  </ul>`;
  if (owners.length <= namesShown) return names;
  return html`<details class="others">
    <summary>${strings.holders.all(owners.length)}</summary>
    ${names}
  </details>`;
}

/** Undoing it leaves the list; redoing it joins at the end. */
const joining =
  (editing: Editing, slot: SheetSlot, reply: SheetReply): Edit =>
  document => {
    const { deviceId, name: who, colour } = selfOf(editing.session);
    const random = crypto.getRandomValues(new Uint8Array(7));
    const name = joinWaitingList(document, slot, { deviceId, who, colour, wallMs: Date.now() }, random);
    setMemberReply(document, name, reply);
    return leaving(editing, slot, [name]);
  };
const leaving =
  (editing: Editing, slot: SheetSlot, names: readonly string[]): Edit =>
  document => {
    for (const name of names) leaveWaitingList(document, name);
    return joining(editing, slot, memberReplyOf(document, names[0] ?? ''));
  };

function join(editing: Editing, slot: SheetSlot, warnings: readonly string[]): void {
  askBeforeBooking(
    editing,
    warnings,
    reply => editing.apply(joining(editing, slot, reply)),
    strings.waiting.join,
  );
}

/** Free places go to the waiting list first. */
export const isFull = ({ slot, owners }: SlotState, { waiters }: WaitingState): boolean =>
  owners.length + waiters.length >= slot.places;

function mayJoin(slotState: SlotState, waiting: WaitingState): boolean {
  const { slot, owners, asked } = slotState;
  const { waiters, mayAsk } = waiting;
  const hasIt = slot.kind === 'slot' && (asked.length > 0 || owners.some(({ isMine }) => isMine));
  return isFull(slotState, waiting) && !hasIt && mayAsk && !waiters.some(({ isMine }) => isMine);
}
/** A slot that is only text keeps its plain row until somebody waits for it. */
const isPlain = ({ kind, when }: SheetSlot, { waiters }: WaitingState): boolean =>
  kind === 'slot' && when === undefined && waiters.length === 0;

/** For a slot's menu, where its row has no button. */
export function joinItems(
  editing: Editing,
  slotState: SlotState,
  waiting: WaitingState,
  warnings: () => string[],
): MenuItem[] {
  if (!mayJoin(slotState, waiting) || !isPlain(slotState.slot, waiting)) return [];
  return [{ label: strings.waiting.join, run: () => join(editing, slotState.slot, warnings()) }];
}

export function joinButton(
  editing: Editing,
  slotState: SlotState,
  waiting: WaitingState,
  warnings: () => string[],
): TemplateResult | typeof nothing {
  const { slot } = slotState;
  if (!mayJoin(slotState, waiting) || isPlain(slot, waiting)) return nothing;
  return html`<button
    type="button"
    class="button quiet"
    aria-label="${strings.waiting.join}: ${fullTitle(slot)}"
    @click=${() => join(editing, slot, warnings())}
  >
    ${strings.waiting.join}
  </button>`;
}

export function repliesOf({ values: { document } }: Editing, { waiters }: WaitingState): string[] {
  const replyTo = replyReader(document);
  return waiters
    .map(({ name, who }) => shownReply(document, replyTo(singleAttemptOf(name) ?? name), who))
    .filter(Boolean);
}

export function waitersOf(
  editing: Editing,
  slot: SheetSlot,
  { waiters }: WaitingState,
): TemplateResult | typeof nothing {
  if (waiters.length === 0) return nothing;
  const own = waiters.filter(({ isMine }) => isMine).map(({ name }) => name);

  return html`<p class="wish waiters">
    <span class="words"
      >${strings.waiting.list(waiters.map(({ who, isMine }) => (isMine ? strings.waiting.you : who)))}</span
    >
    ${
      own.length === 0
        ? nothing
        : html`<button
            type="button"
            class="button quiet"
            aria-label="${strings.waiting.leave}: ${fullTitle(slot)}"
            @click=${() => editing.apply(leaving(editing, slot, own))}
          >
            ${strings.waiting.leave}
          </button>`
    }
  </p> `;
}
