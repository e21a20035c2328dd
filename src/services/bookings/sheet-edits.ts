/** The edits that add slots and booking requests to a sheet, and change them. booking-sheet.ts reads them. */
import { toHex } from '../../base/bytes.ts';
import type { DeviceId } from '../../base/ids.ts';
import { encodeSpan } from '../../base/time-span.ts';
import { cleanTitle } from '../../base/values.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { placesOf, sheetTree, type SheetSlot } from './booking-sheet.ts';
import { pickSlotValues, type OrSlotValueKey } from './slot-values.ts';

export function addSlotNode(
  document: Document,
  {
    title,
    kind,
    places,
    when,
    ...rest
  }: Pick<SheetSlot, OrSlotValueKey<'title' | 'kind' | 'places' | 'when'>>,
): OpId {
  const tree = document.tree(sheetTree);
  return tree.create(
    { parent: 'root', index: tree.countIn('root') },
    {
      title: cleanTitle(title),
      kind,
      places: placesOf(places),
      ...(when && { when: encodeSpan(when) }),
      ...pickSlotValues(rest),
    },
  );
}

export function addPlaces(document: Document, { id, places }: SheetSlot, more: number): void {
  const tree = document.tree(sheetTree);
  if (!tree.isDeleted(id)) tree.set(id, 'places', placesOf(places + more));
}

/** `random`: 8 bytes, or the id of a ticket that this device holds. */
export function addRequest(
  document: Document,
  request: {
    readonly deviceId: DeviceId;
    /** Another member, whom it is for and whom `who` and `colour` describe. */
    readonly member?: DeviceId;
    readonly who: string;
    readonly colour: number;
    readonly slot: SheetSlot;
    readonly place: number;
    readonly isHeld?: boolean;
    readonly wallMs?: number;
    readonly turn?: number | undefined;
    readonly waitsForTickets?: boolean;
    readonly random: Uint8Array | string;
  },
): string {
  const { random } = request;
  const name = typeof random === 'string' ? random : `${request.deviceId}.${toHex(random.subarray(0, 8))}`;
  const entry = document.map('wishes').map(name);
  pointRequest(document, name, request.slot, request.place);
  entry.set('who', [request.who, request.colour]);
  if (request.member !== undefined) entry.set('member', request.member);
  if (request.wallMs !== undefined) entry.set('at', request.wallMs);
  if (request.turn !== undefined) entry.set('turn', request.turn);
  if (request.waitsForTickets === true && request.slot.kind === 'tickets') entry.set('waits', true);
  if (request.isHeld === true) entry.set('held', true);
  return name;
}

export function pointRequest(
  document: Document,
  name: string,
  { key, pool }: SheetSlot,
  place: number,
): void {
  const entry = document.map('wishes').map(name);
  entry.set('for', pool?.key ?? key);
  entry.set('place', pool?.place ?? place);
}

/** Makes new holds the parts of one booking. To be called in the transaction that adds them. */
export function joinRequests(document: Document, names: readonly string[]): void {
  for (const name of names)
    document
      .map('wishes')
      .map(name)
      .set('together', names[0] ?? name);
}
export function confirmRequest(document: Document, name: string): void {
  document.map('wishes').map(name).set('wanted', true);
}
/** `release`: the signed statement, if another device than its author's withdraws it. */
export function markWithdrawn(document: Document, name: string, release?: Uint8Array): void {
  const entry = document.map('wishes').map(name);
  if (release !== undefined) entry.set('release', release);
  entry.set('withdrawn', true);
}
export function dismissRequest(document: Document, name: string): void {
  document.map('wishes').map(name).set('away', true);
}
