/**
 * Two kinds under one key are two values, of which a snapshot shows one (DOC2). So a write can hide what was
 * there, or be hidden by it.
 */
import type { Container } from '../../crdt/document/container.ts';
import { pathOf } from '../../crdt/document/messages.ts';
import { warnOnce } from '../warnings.ts';
import { collectionKeys } from './collection-layout.ts';

const isReserved = ({ id }: Container): boolean => Object.values<string>(collectionKeys).includes(id.key);

/** The value under whose key a write into `one` makes two kinds, if there is one. */
function clashAt(one: Container, parent: Container): Container | undefined {
  if (parent.under(one.id.key).some(other => other !== one && other.present)) return one;
  // A collection is a map too, and hides that map's own keys.
  const rivals = isReserved(one)
    ? [...parent.sortedChildren()].filter(other => !isReserved(other))
    : parent.under(collectionKeys.order);
  return rivals.some(({ present }) => present) ? parent : undefined;
}

/** For a local write into `written`. It checks that value, and each map around it. */
export function warnIfHidden(documentName: string, written: Container): void {
  for (let one = written; one.parent !== undefined; one = one.parent) {
    const clash = clashAt(one, one.parent);
    if (clash !== undefined)
      warnOnce(
        `in the document "${documentName}", ${JSON.stringify(pathOf(clash.id))} now holds two kinds of value, and toJSON() shows only one. Delete a key before you change its kind. For records whose fields change, use document.collection().`,
      );
  }
}
