/** A slot's waiting list on the members' screen: joining it, who is on it, and leaving it. */
import { html, nothing, type TemplateResult } from 'lit';
import { join } from 'lit/directives/join.js';
import type { SheetSlot } from '../../../services/bookings/booking-sheet.ts';
import type { SheetReply } from '../../../base/sheet-reply.ts';
import { memberReplyOf, setMemberReply } from '../../../services/bookings/sign-up.ts';
import { joinWaitingList, leaveWaitingList } from '../../../services/bookings/waiting-list.ts';
import { nameOf } from '../../../ui/names.ts';
import { selfOf } from '../../people/directory.ts';
import type { Editing } from '../editing.ts';
import type { Edit } from '../../../workspace/model/edits.ts';
import type { Allowance } from '../../../workspace/model/allowance.ts';
import type { SlotState } from './slot-state.ts';
import { replyOf, type NamedReply } from './people-of-slot.ts';
import { withReply } from './shown-replies.ts';
import type { SlotAction } from './tile.ts';
import { askBeforeBooking } from './sign-up.ts';
import { strings } from './strings.ts';
import { fullTitle } from '../dates/local-dates.ts';

/** What a slot needs of the sheet's `Allowance`. */
export interface WaitingState {
  readonly waiters: NonNullable<ReturnType<Allowance['waiting']['get']>>;
  /** Sign-up is open, it is not over, and this person is below the limit. */
  readonly mayAsk: boolean;
}

/** Undoing it leaves the list; redoing it joins at the end. */
const joining =
  (editing: Editing, slot: SheetSlot, reply: SheetReply): Edit =>
  document => {
    const { deviceId, name: who, colour } = selfOf(editing.session);
    const random = crypto.getRandomValues(new Uint8Array(7));
    const name = joinWaitingList(
      document,
      slot,
      { deviceId, who, colour, wallMs: Date.now() },
      random,
      editing.session.group,
    );
    setMemberReply(document, name, reply);
    return leaving(editing, slot, [name]);
  };
const leaving =
  (editing: Editing, slot: SheetSlot, names: readonly string[]): Edit =>
  document => {
    for (const name of names) leaveWaitingList(document, name);
    return joining(editing, slot, memberReplyOf(document, names[0] ?? ''));
  };

function askAndJoin(editing: Editing, slot: SheetSlot, warnings: readonly string[]): void {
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

/** Undefined unless the slot is full and this person may wait for it. */
export function joinAction(
  editing: Editing,
  slotState: SlotState,
  waiting: WaitingState,
  warnings: () => string[],
): SlotAction | undefined {
  if (!mayJoin(slotState, waiting)) return undefined;
  const { slot } = slotState;
  return {
    verb: strings.waiting.join,
    label: `${strings.waiting.join}: ${fullTitle(slot)}`,
    isEnabled: true,
    run: () => askAndJoin(editing, slot, warnings()),
  };
}

export function waitersOf(
  editing: Editing,
  slot: SheetSlot,
  { waiters }: WaitingState,
  replies: readonly NamedReply[],
): TemplateResult | typeof nothing {
  if (waiters.length === 0) return nothing;
  const own = waiters.filter(({ isMine }) => isMine).map(({ name }) => name);
  const people = waiters.map(({ name, who, isMine }) =>
    withReply(isMine ? strings.waiting.you : nameOf(who), replyOf(replies, name)),
  );
  const lines = people.map((person, at) => `\n${String(at + 1)}. ${person}`);
  const comma = html`<span class="comma">,</span>`;
  return html`<p class="wish waiters">
    <span class="words"><span>${strings.waiting.list}${join(lines, comma)}</span></span>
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
