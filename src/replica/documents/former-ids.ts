/**
 * A fork renames the tree nodes that were made on its branches (SYNC55). What names such a node from outside its
 * document, as a link, a program or a guest's answer does, still has an earlier id.
 */
import { opKey, type OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { parseOpId } from '../../crdt/parse-op-id.ts';
import { hasNode } from './node-renaming.ts';

/** The node that had `former` as its id. Undefined if nodes of two branches had it, since it could mean either. */
export function renamedNodeOf(
  document: Document,
  former: OpId,
  exists = (id: OpId): boolean => hasNode(document, id),
): OpId | undefined {
  const [node, other] = [...document.version.keys()]
    .filter(name => document.context.forebears?.(name).includes(former.replicaId))
    .map(replicaId => ({ replicaId, counter: former.counter }))
    .filter(exists);
  return other === undefined ? node : undefined;
}

export const formerIdsOf = (document: Document, { replicaId, counter }: OpId): OpId[] =>
  (document.context.forebears?.(replicaId) ?? [])
    .map(former => ({ replicaId: former, counter }))
    .filter(former => renamedNodeOf(document, former)?.replicaId === replicaId);

/** `key` itself, unless it is the earlier key of a node. */
export function presentKeyOf(document: Document, key: string): string {
  const id = parseOpId(key);
  const node = id === undefined || hasNode(document, id) ? undefined : renamedNodeOf(document, id);
  return node === undefined ? key : opKey(node);
}

export function formerKeysOf(document: Document, key: string): string[] {
  const id = parseOpId(key);
  return id === undefined ? [] : formerIdsOf(document, id).map(opKey);
}
