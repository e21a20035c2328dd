/**
 * Adds slots that have a time, within the Raft group's limit on resources.
 *
 * The group never forgets a resource and keeps `resourcesMax` of them, which a weekly series uses up in two
 * years. Released members would refuse a higher limit. But a resource has many places. So near the limit a
 * series is **pooled**: one node with numbered seats stands for up to `placesMax` slots, which are its
 * children in the tree. Older versions read only top-level nodes. They show the seats and book the same
 * resource and place, so no slot is given out twice (ADR 56).
 */
import { resourcesMax } from '../../base/limits.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { datedTitle, encodeSpan, spanText, type Dated } from '../../base/time-span.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import { placesMax, sheetTree } from './booking-sheet.ts';
import { addSlotNode } from './sheet-edits.ts';
import { pickSlotValues, type SlotValues } from './slot-values.ts';

/** Series leave this many resources to pools, single slots and tickets. */
const resourcesReserved = 256;
/** Slots in one transaction, which has to fit into a batch. */
const slotsPerEdit = 40;

/** How many resources a sheet has taken or may yet take. Of deleted items, those that were asked for. */
export function resourcesIn(document: Document): number {
  const [tree, requests] = [document.tree(sheetTree), document.map('wishes')];
  const keys = requests.keys().map(name => requests.map(name).get('for'));
  return new Set([...tree.children().map(keyOf), ...keys]).size;
}
/** At least `resourcesIn`, without reading any item. */
export const resourcesAtMostIn = (document: Document): number =>
  document.tree(sheetTree).countIn('root') + document.map('wishes').crdt.children.size;

/** `over`: some of the slots could not be booked, since the Raft group would have no room for them. */
export type Fit = 'plain' | 'pooled' | 'over';

/** `used`: the sum of `resourcesIn` over the space. `places`: of each slot. */
export function fitOf(used: number, count: number, places: number): Fit {
  if (places > 1 || count === 1) return used + count > resourcesMax ? 'over' : 'plain';
  if (used + count <= resourcesMax - resourcesReserved) return 'plain';
  return used + Math.ceil(count / placesMax) > resourcesMax ? 'over' : 'pooled';
}

function chunks<T>(all: readonly T[], size: number): T[][] {
  return Array.from({ length: Math.ceil(all.length / size) }, (_, n) => all.slice(n * size, (n + 1) * size));
}

/** A slot to add: its time and name, and its descriptive fields. */
export interface DatedSlot extends Dated {
  readonly values?: SlotValues;
}

/** The transactions that add the slots, to be run in order. */
export function slotEdits(
  slots: readonly DatedSlot[],
  places: number,
  isPooled: boolean,
): ((document: Document) => void)[] {
  if (isPooled) return chunks(slots, placesMax).flatMap(poolEdits);
  const kind = places > 1 ? 'tickets' : 'slot';
  return chunks(slots, slotsPerEdit).map(some => document => {
    for (const { values, ...when } of some)
      addSlotNode(document, { ...values, title: datedTitle(when), kind, places, when });
  });
}

function poolEdits(slots: readonly DatedSlot[]): ((document: Document) => void)[] {
  const [first] = slots;
  if (first === undefined) return [];
  const title = `Times in order: 1 is ${spanText(first)}, ${String(slots.length)} is ${datedTitle(slots.at(-1) ?? first)}`;
  let pool: OpId | undefined;
  return chunks(slots, slotsPerEdit).map((some, n) => document => {
    const tree = document.tree(sheetTree);
    if (pool === undefined) {
      pool = addSlotNode(document, { title, kind: 'seats', places: slots.length });
      tree.set(pool, 'isPool', true);
    }
    for (const [at, { values = {}, ...when }] of some.entries())
      tree.create(
        { parent: pool, index: tree.countIn(pool) },
        {
          title: cleanTitle(datedTitle(when)),
          when: encodeSpan(when),
          pool: keyOf(pool),
          seat: n * slotsPerEdit + at + 1,
          ...pickSlotValues(values),
        },
      );
  });
}
