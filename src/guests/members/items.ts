/**
 * The ids by which guests know a poll's answers and a sheet's slots. A node's key names the replica that made
 * it, so guests get a hash.
 */
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { formerIdsOf } from '../../replica/documents/former-ids.ts';
import { datedTitle, type Dated } from '../../base/time-span.ts';
import { keyOf } from '../../base/values.ts';
import { nodeHashOf } from '../../services/guest-links/answer.ts';
import { hashOf } from '../../services/guest-links/keys.ts';
import type { Item, View } from '../../services/guest-links/view.ts';
import { withoutInvitations } from './invitations.ts';

interface Source {
  readonly id: OpId;
  readonly title: string;
  readonly when?: Dated | undefined;
  readonly duplicates?: readonly OpId[] | undefined;
}

/** Each round needs the id of every slot several times, and a season has thousands. */
const knownIds = new Map<string, string>();
const knownIdsMax = 20_000;

/** It changes with the time, so a reply to another time finds no item (GUEST6). */
function itemIdOf(node: OpId, when: Dated | undefined): string {
  const key = keyOf(node);
  const time = [when?.startMs, when?.endMs].join();
  const known = knownIds.get(`${key} ${time}`);
  if (known !== undefined) return known;
  const id = hashOf(key, 10) + hashOf(time, 6);
  if (knownIds.size >= knownIdsMax) knownIds.clear();
  knownIds.set(`${key} ${time}`, id);
  return id;
}

/**
 * Its own id first. A guest may have answered a duplicate while that was the one to show, or a node that a fork has
 * renamed since.
 */
export const itemIdsOf = (
  document: Document,
  { id, duplicates = [], when }: Omit<Source, 'title'>,
): string[] =>
  [id, ...duplicates]
    .flatMap(node => [node, ...formerIdsOf(document, node)])
    .map(node => itemIdOf(node, when));

/** By the `nodeHashOf` of every id that a guest may have for it. */
export const slotsByNode = <Slot extends Source>(
  document: Document,
  slots: readonly Slot[],
): Map<string, Slot> =>
  new Map(slots.flatMap(slot => itemIdsOf(document, slot).map(id => [nodeHashOf(id), slot] as const)));

export function itemOf({ id, title, when }: Source): Item {
  if (when === undefined) return { id: itemIdOf(id, when), label: title };
  const { label, ...span } = when;
  return { id: itemIdOf(id, when), label, when: span };
}

/** Finds the view that a guest saw, by the `sequence` that their answer or request names. */
export type ViewLookup = (sequence: number | undefined) => View | undefined;

/** The title under which `view` shows it, if that is another than its own by now. */
export function formerTitleIn({ content }: View, source: Source): string | undefined {
  const { id, label } = itemOf(source);
  const shown: Item | undefined = 'items' in content ? content.items.find(item => item.id === id) : undefined;
  if (shown === undefined || shown.label === withoutInvitations(label)) return undefined;
  return shown.when ? datedTitle({ ...shown.when, label: shown.label }) : shown.label;
}
