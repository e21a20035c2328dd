/**
 * When most of the devices that decide are lost for good: the question whether this one decides
 * from now on, and what taking over has undone.
 */
import { html, nothing, type TemplateResult } from 'lit';
import type { GroupView } from '../../../replica/group/view.ts';
import type { GroupSession } from '../../session/group-session.ts';
import type { DeviceId } from '../../../base/ids.ts';
import { dayOf } from '../../../ui/when.ts';
import { refusalWords } from '../../../bookings/booking-words.ts';
import type { Bookable } from '../../../bookings/booking-sheet.ts';
import { words } from './words.ts';
import { showModal } from '../../../ui/back.ts';

const dayMs = 24 * 60 * 60 * 1000;
/** That one device is away is how every evening ends. Only after so long may it be given up. */
export const givenUpAfterMs = 21 * dayMs;

/** Since when too few of those who decide have been met; undefined: nobody knows. */
export function awaySinceMs(
  { voters, reachable, majority }: Pick<GroupView, 'voters' | 'reachable' | 'majority'>,
  metMs: (deviceId: DeviceId) => number | undefined,
): number | undefined {
  const missing = voters.filter(({ isReachable }) => !isReachable);
  const met = missing.map(({ deviceId }) => deviceId && metMs(deviceId));
  // Those who were here last are the first to expect.
  return met.sort((a = 0, b = 0) => b - a)[majority - reachable - 1];
}

/**
 * Since when nobody has met them: `ownMs` as this device knows, `days` as the group has written.
 */
export function quietSinceMs(ownMs: number | undefined, days: number | undefined): number | undefined {
  const writtenMs = days === undefined ? undefined : Date.now() - days * dayMs;
  return ownMs === undefined || writtenMs === undefined ? (ownMs ?? writtenMs) : Math.max(ownMs, writtenMs);
}

/** Offered once they have been away for weeks, or to a restored device, behind the explanation of what it costs. */
export function takeOverFrom(
  group: GroupSession | undefined,
  view: GroupView | undefined,
  awayMs: number | undefined,
  answered: () => void,
): TemplateResult | typeof nothing {
  if (group === undefined || view === undefined) return nothing;
  // A decision that came through the mailbox or another member is as good as having met them.
  const sinceMs = awayMs === undefined ? undefined : Math.max(awayMs, group.decidedMs ?? 0);
  const refusal = group.recoverable();
  if (refusal?.reason === 'not-needed' || refusal?.reason === 'under-way') return nothing;
  const { isRestored } = group;
  if (sinceMs === undefined && !isRestored) return nothing;
  const nowMs = Date.now();
  if (!isRestored && sinceMs !== undefined && nowMs < sinceMs + givenUpAfterMs)
    return html`<p class="take-over">${words.takeOver.soon(dayOf(sinceMs + givenUpAfterMs, nowMs))}</p>`;
  const isFirst = view.state === 'none';
  const ask = async (event: Event): Promise<void> => {
    const dialog = (event.currentTarget as HTMLElement).parentElement?.querySelector('dialog');
    if (!dialog) return;
    dialog.returnValue = 'no';
    showModal(dialog);
    await new Promise(resolve => dialog.addEventListener('close', resolve, { once: true }));
    if (dialog.returnValue === 'yes') group.recover();
    answered();
  };
  const { takeOver } = words;
  return html`<div class="take-over">
    <p>
      ${isRestored ? words.restored.takeOver : isFirst ? takeOver.first : takeOver.later} ${takeOver.cost}
    </p>
    ${
      refusal === undefined
        ? html`<button type="button" class="button" @click=${(event: Event) => void ask(event)}>
            ${takeOver.ask}
          </button>`
        : html`<p class="refused">${refusalWords(refusal, undefined)}</p>`
    }
    <dialog aria-label=${takeOver.title}>
      <h2>${takeOver.title}</h2>
      <p>
        ${isRestored ? words.restored.sure : isFirst ? takeOver.sure : takeOver.unseen(dayOf(sinceMs ?? nowMs, nowMs))}
      </p>
      <p>${takeOver.risk}</p>
      <form method="dialog" class="choices">
        <button class="button" value="no">${takeOver.wait}</button>
        <button class="button primary" value="yes">${takeOver.do}</button>
      </form>
    </dialog>
  </div>`;
}

/** `whoOf`: who has wished what has this name. */
export function conflictsOf(
  conflicts: GroupView['conflicts'],
  bookables: readonly Bookable[],
  whoOf: (name: string) => string | undefined,
): TemplateResult | typeof nothing {
  if (conflicts.length === 0) return nothing;
  const nameOf = (wish: string): string => whoOf(wish) ?? words.someone;
  const here = new Map(bookables.map(bookable => [bookable.resource, bookable]));
  const lost = conflicts.filter(({ resource }) => here.has(resource));
  if (lost.length === 0) return nothing;
  return html`<section class="conflicts" aria-label=${words.conflicts.title}>
    <h2>${words.conflicts.title}</h2>
    <p>${words.conflicts.about}</p>
    <ul>
      ${lost.map(({ wish, resource, place, owner }) => {
        const bookable = here.get(resource);
        const seat = bookable?.kind === 'slot' ? '' : words.conflicts.place(place);
        return html`<li>
          ${bookable?.title ?? ''}${seat}:
          ${words.conflicts.had(nameOf(wish), owner === undefined ? undefined : nameOf(owner))}
        </li>`;
      })}
    </ul>
  </section>`;
}
