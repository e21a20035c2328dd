/** Answers and slots as guests know them. A node's key names the replica that made it, so guests get a hash. */
import { toHex, utf8 } from '../../base/bytes.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Dated } from '../../ui/time-span.ts';
import { keyOf } from '../../ui/values.ts';
import { derive } from '../keys.ts';
import type { Item } from '../view.ts';

interface Source {
  readonly id: OpId;
  readonly title: string;
  readonly when?: Dated | undefined;
  readonly duplicates?: readonly OpId[] | undefined;
}

export const hashOf = (text: string, digits: number): string =>
  toHex(derive('name', utf8(text))).slice(0, digits);

/** It changes with the time, so a reply to another time finds no item (GUEST6). */
const itemIdOf = (node: OpId, when: Dated | undefined): string =>
  hashOf(keyOf(node), 10) + hashOf([when?.startMs, when?.endMs].join(), 6);

/** Its own id first. A guest may have answered a duplicate while that was the one to show. */
export const itemIdsOf = ({ id, duplicates = [], when }: Source): string[] =>
  [id, ...duplicates].map(node => itemIdOf(node, when));

export function itemOf({ id, title, when }: Source): Item {
  if (when === undefined) return { id: itemIdOf(id, when), label: title };
  const { label, ...span } = when;
  return { id: itemIdOf(id, when), label, when: span };
}
