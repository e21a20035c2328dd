/**
 * Undoable edits of a document of named values. Applying an edit returns its inverse. An inverse is
 * an ordinary new edit, and does nothing if someone else has changed the same thing since.
 */
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { DocumentSet } from '../../crdt/document/handles/sets.ts';
import type { DocumentTree } from '../../crdt/document/handles/tree.ts';
import { parseOpId } from '../../crdt/parse-op-id.ts';
import type { Parent, Spot } from '../../crdt/tree/messages.ts';
import type { Value } from '../../crdt/value.ts';
import { keyOf } from '../../base/values.ts';
import { encodePerson, type Directory, type PersonRef } from './people.ts';
import { isEqual } from '../../base/sharing.ts';

/** Returns undefined if it changed nothing. */
export type Edit = (document: Document) => Edit | undefined;

/** Several edits that are undone as one. */
export const together =
  (edits: readonly Edit[]): Edit =>
  document => {
    const inverses = edits.flatMap(edit => edit(document) ?? []);
    return inverses.length === 0 ? undefined : together(inverses.reverse());
  };

/** Adds `value` to a set, or removes it. */
export const setMember =
  (setOf: (document: Document) => DocumentSet, value: Value, isMember: boolean): Edit =>
  document => {
    const set = setOf(document);
    if (set.has(value) === isMember) return undefined;
    if (isMember) set.add(value);
    else set.remove(value);
    return setMember(setOf, value, !isMember);
  };

/** The node that `keyOf` has named. */
export const nodeOf = parseOpId;

/** Whether this node exists and is not deleted. */
export const isLive = (tree: DocumentTree, node: OpId): boolean =>
  tree.crdt.parentOf(node) !== undefined && !tree.isDeleted(node);

export const parentKey = (parent: Parent): string => (typeof parent === 'string' ? parent : keyOf(parent));

/** `index` does not count the node itself. `expected`: moves it only if it is still in that parent. */
export const moveNode =
  (treeName: string, node: OpId, { parent, index }: Spot, expected?: Parent): Edit =>
  document => {
    const tree = document.tree(treeName);
    const from = tree.spotOf(node);
    if (from === undefined || tree.isDeleted(node)) return undefined;
    if (typeof parent !== 'string' && !(isLive(tree, parent) && tree.canMove(node, parent))) return undefined;
    if (expected !== undefined && parentKey(expected) !== parentKey(from.parent)) return undefined;
    const isWithin = parentKey(from.parent) === parentKey(parent);
    const to = Math.max(0, Math.min(index, tree.countIn(parent) - Number(isWithin)));
    if (isWithin && from.index === to) return undefined;
    tree.move(node, { parent, index: to });
    return moveNode(treeName, node, from, parent);
  };

/** Moves a node to the trash, and records who did it and where the node was. False if it is gone. */
export function trashNode(tree: DocumentTree, node: OpId, by: PersonRef): boolean {
  const spot = tree.spotOf(node);
  if (spot === undefined || tree.isDeleted(node)) return false;
  tree.set(node, 'by', by.name);
  tree.set(node, 'was', spot.index);
  tree.set(node, 'deleter', encodePerson(by));
  tree.set(node, 'from', parentKey(spot.parent));
  tree.delete(node);
  return true;
}

/** Empty if that is unknown, and for a card that has moved to another board, which a repair may have deleted. */
export function deleterOf(tree: DocumentTree, node: OpId, directory: Directory): string {
  if (tree.get(node, 'movedTo') !== undefined) return '';
  const by = tree.get(node, 'by') ?? '';
  const deleter = tree.get(node, 'deleter');
  // An older version may have deleted it again since.
  return directory.authorOf(tree.moveOf(node), Array.isArray(deleter) && deleter[0] === by ? deleter : [by]);
}

/**
 * Moves a node from the trash back to where it was. If its parent is deleted too, it goes to the
 * first top-level node. `isNested`: the tree has two levels. False if it is not in the trash.
 */
export function restoreNode(tree: DocumentTree, node: OpId, isNested: boolean): boolean {
  if (tree.spotOf(node)?.parent !== 'trash') return false;
  const [from, was] = [tree.get(node, 'from'), tree.get(node, 'was')];
  const former = nodeOf(from);
  let parent: Parent = former !== undefined && tree.spotOf(former) !== undefined ? former : 'root';
  // Older versions did not record the parent. Then only a node with children is taken for top-level.
  if (isNested && (from === undefined ? tree.countIn(node) === 0 : from !== 'root')) {
    if (former !== undefined && tree.countIn('root') === 0) restoreNode(tree, former, false);
    parent = former !== undefined && isLive(tree, former) ? former : (tree.children()[0] ?? 'root');
  }
  // A card that went to another board is now wanted here as well (board/moves.ts).
  if (tree.get(node, 'movedTo') !== undefined) tree.set(node, 'movedTo');
  const count = tree.countIn(parent);
  tree.move(node, {
    parent,
    index: typeof was === 'number' && was >= 0 && was < count ? Math.floor(was) : count,
  });
  return true;
}

type TreeNode = { readonly tree: string; readonly id: OpId } | undefined;

/** A value of a node or, without one, of the document. */
export const valueOf = (document: Document, node: TreeNode, key: string): Value =>
  (node ? document.tree(node.tree).get(node.id, key) : document.root.get(key)) ?? null;

/** Null clears it. `expected`: changes it only if it still is that. */
export const setValue =
  (node: TreeNode, key: string, value: Value, expected?: Value): Edit =>
  document => {
    const before = valueOf(document, node, key);
    if (isEqual(before, value) || (expected !== undefined && !isEqual(before, expected))) return undefined;
    if (node) document.tree(node.tree).set(node.id, key, value);
    else document.root.set(key, value);
    return setValue(node, key, before, value);
  };

/** The deleted nodes, without those that erasing history has emptied. */
export const trashOf = (tree: DocumentTree): OpId[] =>
  tree.children('trash').filter(node => (tree.get(node, 'title') ?? tree.get(node, 'by')) !== undefined);
