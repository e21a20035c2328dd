/** Replays a tree of cards, answers, slots or folders without the undone operations. Moves are treated as in `ListReplay`. */
import { assert } from '../../base/assert.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import type { DocumentTree } from '../../crdt/document/handles/tree.ts';
import type { Parent, TreeOp } from '../../crdt/tree/messages.ts';
import { Tree } from '../../crdt/tree/tree.ts';
import { isSameValue } from '../../crdt/undo/cells.ts';
import { cleanTitle } from '../../base/values.ts';
import { restoreNode, trashNode } from '../model/edits.ts';
import type { PersonRef } from '../model/people.ts';
import { derivedNodeKeys } from './personal-edits.ts';
import { scratchContext, type Write } from './value-replays.ts';

export interface NodeStep {
  readonly effect: 'item-restored' | 'item-moved' | 'item-changed' | 'item-deleted' | 'item-kept';
  readonly title: string;
  readonly node: OpId;
  readonly write?: Write;
}

interface Touched {
  readonly id: OpId;
  readonly isCreated: boolean;
  readonly keys: Set<string>;
}

export class TreeReplay {
  readonly #tree = new Tree(scratchContext());
  readonly #placeholder = this.#tree.localCreate({ parent: 'root', index: 0 })[0].id;
  readonly #touched = new Map<string, Touched>();
  /** The nodes that others have worked on since the first undone operation, and not deleted. */
  readonly #used = new Set<string>();
  readonly #undoneMoves = new Set<string>();

  take(op: TreeOp, isUndone: boolean): void {
    const id = op.type === 'create' ? op.id : op.node;
    const applied = this.#tree.apply([
      isUndone && op.type !== 'create' ? { ...op, node: this.#placeholder } : op,
    ]);
    assert(applied.ok, 'a tree accepts what its document has accepted');
    if (op.type === 'set' && derivedNodeKeys.has(op.key)) return;
    if (!isUndone) {
      if (op.type === 'move' && op.parent === 'trash') this.#used.delete(opKey(id));
      else this.markUsed(opKey(id));
      return;
    }
    const touched = this.#touched.get(opKey(id)) ?? {
      id,
      isCreated: op.type === 'create',
      keys: new Set(),
    };
    this.#touched.set(opKey(id), touched);
    if (op.type === 'set') touched.keys.add(op.key);
    if (op.type === 'move') this.#undoneMoves.add(opKey(op.id));
  }

  /** `key`: any string, which may name a node. */
  markUsed(key: string): void {
    if (this.#touched.size > 0) this.#used.add(key);
  }

  get created(): OpId[] {
    return [...this.#touched.values()].flatMap(({ id, isCreated }) => (isCreated ? id : []));
  }

  /** `isHeld`: others rely on a node in a way that this tree does not show, such as a booking. */
  steps(live: DocumentTree, by: PersonRef, isHeld: (node: OpId) => boolean): NodeStep[] {
    const tree = this.#tree;
    const childrenOf = (parent: Parent): OpId[] =>
      tree.children(parent).filter(id => live.spotOf(id) !== undefined);
    const isMoved = (id: OpId): boolean => this.#undoneMoves.has(opKey(live.moveOf(id)));
    /** Only undone edits took it out of the trash, so it has no place to go back to. */
    const isRevived = (id: OpId): boolean => isMoved(id) && tree.isDeleted(id);
    const isAdded = (id: OpId): boolean => this.#touched.get(opKey(id))?.isCreated === true || isRevived(id);
    const isUsed = (id: OpId): boolean => this.#used.has(opKey(id)) || childrenOf(id).some(isUsed);
    const isNeeded = (id: OpId): boolean =>
      isUsed(id) ||
      [id, ...childrenOf(id)].some(isHeld) ||
      live.children(id).some(child => isRevived(child) && isNeeded(child));
    const isDropped = (id: OpId): boolean => isAdded(id) && !isNeeded(id);
    const step = (effect: NodeStep['effect'], node: OpId, write?: Write): NodeStep => ({
      effect,
      node,
      title: cleanTitle(tree.get(node, 'title') ?? live.get(node, 'title')),
      ...(write && { write }),
    });

    const steps: NodeStep[] = [];
    // The loop also visits what it adds, so parents are in place before their children.
    const parents: Parent[] = ['root'];
    for (const parent of parents) {
      const wanted = childrenOf(parent).filter(id => !isDropped(id));
      for (const id of wanted) parents.push(id);
      const present = live.children(parent).filter(id => !isDropped(id));
      if (wanted.map(opKey).join() === present.map(opKey).join()) continue;
      for (const [at, id] of wanted.entries())
        if (isMoved(id))
          steps.push(
            step(live.isDeleted(id) ? 'item-restored' : 'item-moved', id, () =>
              moveBehind(live, id, parent, wanted[at - 1]),
            ),
          );
    }
    for (const { id, keys, isCreated } of [...this.#touched.values()].reverse()) {
      // A pool only holds slots, and does not show.
      if (live.get(id, 'isPool') === true) continue;
      if (isDropped(id)) {
        // One that is in the trash again is deleted once more, or a second undo would take the edits below for use.
        if (!isCreated || live.spotOf(id)?.parent !== 'trash')
          steps.push(
            step(
              'item-deleted',
              id,
              () => trashNode(live, id, by) || live.move(id, { parent: 'trash', index: 0 }),
            ),
          );
        if (isCreated) continue;
      } else if (isAdded(id) && !live.isDeleted(id)) steps.push(step('item-kept', id));
      for (const key of keys) {
        const value = tree.get(id, key);
        if (isSameValue(value ?? null, live.get(id, key) ?? null)) continue;
        if (isCreated && value === undefined && key !== 'movedTo') continue;
        const takesPlaces = key === 'places' && Number(value) < Number(live.get(id, key)) && isHeld(id);
        steps.push(
          takesPlaces ? step('item-kept', id) : step('item-changed', id, () => live.set(id, key, value)),
        );
      }
    }
    for (const { id } of this.#touched.values())
      if (isRevived(id) && isUsed(id) && live.spotOf(id)?.parent === 'trash')
        steps.push(
          step('item-restored', id, () => restoreNode(live, id, live.get(id, 'from') !== undefined)),
        );
    return steps;
  }
}

function moveBehind(tree: DocumentTree, node: OpId, parent: Parent, previous: OpId | undefined): void {
  const siblings = tree
    .children(parent)
    .map(opKey)
    .filter(key => key !== opKey(node));
  if (tree.canMove(node, parent))
    tree.move(node, { parent, index: previous ? siblings.indexOf(opKey(previous)) + 1 : 0 });
}
