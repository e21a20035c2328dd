/**
 * A fork renames the tree nodes that were made on its branches (SYNC55). What names such a node from outside its
 * document, as a link or a guest's answer does, still has an earlier id.
 */
import type { ReplicaId } from '../../base/ids.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { parseOpId } from '../../crdt/parse-op-id.ts';
import { hasNode } from './node-renaming.ts';

/** Without the ids that a node of another branch has had too, since those could mean either. */
export function formerIdsOf(document: Document, { replicaId, counter }: OpId): OpId[] {
  const forebearsOf = (name: ReplicaId) => document.context.forebears?.(name) ?? [];
  const isShared = (former: ReplicaId): boolean =>
    [...document.version.keys()].some(
      name =>
        name !== replicaId &&
        forebearsOf(name).includes(former) &&
        hasNode(document, { replicaId: name, counter }),
    );
  return forebearsOf(replicaId).flatMap(former => (isShared(former) ? [] : { replicaId: former, counter }));
}

export function formerKeysOf(document: Document, key: string): string[] {
  const id = parseOpId(key);
  return id === undefined ? [] : formerIdsOf(document, id).map(opKey);
}
