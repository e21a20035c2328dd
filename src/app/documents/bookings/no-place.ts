/** For an organiser: who asked and got no place. */
import { html, nothing, type TemplateResult } from 'lit';
import type { DeviceId } from '../../../base/ids.ts';
import type { SheetSlot, BookingSheet, Decisions } from '../../../services/bookings/booking-sheet.ts';
import type { Document } from '../../../crdt/document/document.ts';
import { nodeHashOf } from '../../../services/guest-links/answer.ts';
import { guestOf, isStored } from '../../../guests/members/guest-requests.ts';
import { itemOf } from '../../../guests/members/items.ts';
import { requestIdOf, profileOf, readGuests } from '../../../services/guest-links/records.ts';
import type { Directory } from '../../../workspace/model/people.ts';
import { isOpen, isPast, isDenied } from '../../../workspace/model/sheet.ts';
import { shownTitle } from '../dates/local-dates.ts';
import { strings } from './strings.ts';
import { nameOf } from '../../../ui/names.ts';

export interface Miss {
  readonly deviceId: DeviceId;
  readonly who: string;
  readonly slot: SheetSlot | undefined;
}

/** Guests' requests that never reached the Raft group: their slot had changed, or a limit was reached. */
export function refusedGuests(document: Document, { slots, deleted }: BookingSheet): Miss[] {
  return readGuests(document).flatMap(guest =>
    guest.requests
      .filter(request => !isStored(document, requestIdOf(guest, request)))
      .map(({ item }) => ({
        deviceId: guest.id,
        who: profileOf(guest).who,
        slot: [...slots, ...deleted].find(slot => nodeHashOf(itemOf(slot).id) === nodeHashOf(item)),
      })),
  );
}

/** A person leaves the list once they have another place under the same name, such as another time with that teacher. */
export function noPlaceList(
  document: Document,
  { slots: sheetSlots, requests }: BookingSheet,
  refused: readonly Miss[],
  group: Decisions,
  directory: Directory,
): TemplateResult | typeof nothing {
  const taken = requests.filter(
    ({ name }) => isDenied(group.decisionOf(name)) && guestOf(document, name)?.isRemoved !== true,
  );
  if (taken.length + refused.length === 0) return nothing;
  const slots = new Map(sheetSlots.map(slot => [slot.resource, slot]));
  const missOf = ({ deviceId, who, resource }: (typeof requests)[number]): Miss => ({
    deviceId,
    who,
    slot: slots.get(resource),
  });
  const keyOf = ({ deviceId, slot }: Miss): string =>
    `${directory.personOf(deviceId)} ${slot?.when?.label ?? slot?.key ?? ''}`;
  const served = new Set(
    requests
      .filter(request => isOpen(request, group))
      .map(missOf)
      .map(keyOf),
  );
  const misses = new Map([...taken.map(missOf), ...refused].map(miss => [keyOf(miss), miss]));
  const lines = [...misses].flatMap(([key, { who, slot }]) =>
    served.has(key) || slot === undefined || isPast(slot)
      ? []
      : html`<li><bdi>${nameOf(who)}</bdi>: ${shownTitle(slot)}</li>`,
  );
  if (lines.length === 0) return nothing;
  return html`<details class="no-place" open>
    <summary>${strings.noPlace(lines.length)}</summary>
    <ul>
      ${lines}
    </ul>
  </details>`;
}
