/**
 * Compares a tree that was replayed without a person's undone edits with the live one, and says what becomes
 * of each node (WHO5, WHO6, WHO15).
 */
import { decodeSpan, identityOf } from '../../base/time-span.ts';
import { cleanTitle } from '../../base/values.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import type { DocumentTree } from '../../crdt/document/handles/tree.ts';
import type { Parent } from '../../crdt/tree/messages.ts';
import type { Value } from '../../crdt/value.ts';
import { restoreNode, trashNode } from '../model/edits.ts';
import type { PersonRef } from '../model/people.ts';
import type { TouchedNode, TreeReplay } from './tree-replay.ts';
import { isSame, type ValueHistory } from './value-history.ts';
import type { Write } from './value-replays.ts';

export interface NodeStep {
  readonly effect:
    | ('item-restored' | 'item-moved' | 'item-changed' | 'item-deleted')
    | ('item-kept' | 'item-left' | 'item-added-again' | 'item-elsewhere');
  readonly title: string;
  readonly node: OpId;
  readonly earlier?: string;
  readonly write?: Write;
}

export interface TreeContext {
  readonly by: PersonRef;
  /** Its nodes are a poll's answers or a booking sheet's slots. */
  readonly hasChoices: boolean;
  /** Its nodes are columns and cards, of which only those in one parent can be the same. */
  readonly isBoard: boolean;
  /** When someone else last wrote in a card's note, or in a field's cells; -1 if nobody has. */
  readonly usedOutsideAt: (node: OpId) => number;
  /** Whether a deleted card lives on as its copy on another board. */
  readonly isElsewhere: (node: OpId) => boolean;
}

/** What a vote or a booking is for. They change together. */
const identityKeys = ['title', 'when'];

const parentKey = (parent: Parent | undefined): string | undefined =>
  typeof parent === 'object' ? opKey(parent) : parent;

/** Two nodes are the same choice or slot if they have one of these in common. A slot's title includes its time. */
function identitiesOf(title: Value | undefined, span?: Value): string[] {
  const when = decodeSpan(span, cleanTitle(title));
  const spelling = cleanTitle(title).normalize('NFKC').toLowerCase().replace(/\s/g, '');
  return when ? [spelling, identityOf(when)] : [spelling];
}

export class TreePlan {
  readonly #replay: TreeReplay;
  readonly #live: DocumentTree;
  readonly #context: TreeContext;
  /** By identity: the nodes that others have given it, and when. */
  readonly #titled = new Map<string, { readonly node: OpId; readonly time: number }[]>();

  constructor(replay: TreeReplay, live: DocumentTree, context: TreeContext) {
    this.#replay = replay;
    this.#live = live;
    this.#context = context;
    for (const { node, title, time } of context.hasChoices || context.isBoard ? replay.keptTitles : []) {
      for (const identity of identitiesOf(title, replay.tree.get(node, 'when')))
        this.#titled.set(identity, [...(this.#titled.get(identity) ?? []), { node, time }]);
    }
  }

  #touched(id: OpId): TouchedNode | undefined {
    return this.#replay.touched.get(opKey(id));
  }
  #childrenOf(parent: Parent): OpId[] {
    return this.#replay.tree.children(parent).filter(id => this.#live.spotOf(id) !== undefined);
  }
  #isMoved(id: OpId): boolean {
    return this.#replay.undoneMoves.has(opKey(this.#live.moveOf(id)));
  }
  #isInTrash(id: OpId): boolean {
    return this.#live.spotOf(id)?.parent === 'trash';
  }
  /** Only undone edits took it out of the trash, so it has no position to go back to. */
  #isRevived(id: OpId): boolean {
    return this.#isMoved(id) && this.#replay.tree.isDeleted(id);
  }
  #isAdded(id: OpId): boolean {
    return this.creatorOf(id) !== undefined || this.#isRevived(id);
  }
  #isUsed(id: OpId, since = this.#touched(id)?.since ?? Infinity): boolean {
    return this.usedAt(id) > since || this.#childrenOf(id).some(child => this.#isUsed(child, since));
  }
  #isNeeded(id: OpId): boolean {
    return (
      this.#isUsed(id) ||
      this.#live.children(id).some(child => this.#isRevived(child) && this.#isNeeded(child))
    );
  }

  /** `Origin.author`, if the node's creation is undone. */
  creatorOf(id: OpId): string | undefined {
    return this.#touched(id)?.creator;
  }
  /** When others last worked on it; -1 if they have not. */
  usedAt(id: OpId): number {
    return Math.max(this.#replay.usedAt.get(opKey(id)) ?? -1, this.#context.usedOutsideAt(id));
  }
  /** When others deleted it, if it stays deleted; otherwise -1. */
  deletedAt(id: OpId): number {
    return this.#replay.tree.isDeleted(id) ? (this.#replay.deletedAt.get(opKey(id)) ?? -1) : -1;
  }
  /** When the undone edits of it began. */
  undoneSince(id: OpId): number {
    return this.#touched(id)?.since ?? Infinity;
  }
  /** Undone edits added it, and nobody else needs it. */
  isDropped(id: OpId): boolean {
    return this.#live.spotOf(id) !== undefined && this.#isAdded(id) && !this.#isNeeded(id);
  }
  /** Undone edits deleted it, and it would be there without them. */
  isMissing(id: OpId): boolean {
    return this.#isInTrash(id) && this.#isMoved(id) && !this.isDropped(id);
  }

  #wantedValue(id: OpId, key: string): Value | undefined {
    const creator = key === 'movedTo' ? undefined : this.creatorOf(id);
    const kept = this.#replay.tree.get(id, key);
    const history = this.#touched(id)?.keys.get(key);
    const wanted = history === undefined ? kept : history.wanted(kept, creator);
    // A raised number of places stays: it takes nothing from those who have booked.
    return key === 'places' && Number(kept) > Number(wanted) ? kept : wanted;
  }
  /** What others have since added that this node would be after the undo, or was under one of `otherTitles`. */
  #twinOf(id: OpId, otherTitles: Iterable<Value | undefined> = []): OpId | undefined {
    const identities = [
      ...identitiesOf(this.#wantedValue(id, 'title'), this.#wantedValue(id, 'when')),
      ...[...otherTitles].flatMap(title => identitiesOf(title)),
    ];
    const { tree } = this.#replay;
    const standsInItsPlace = (node: OpId): boolean =>
      identitiesOf(tree.get(node, 'title')).some(
        identity => identity !== '' && identities.includes(identity),
      ) && parentKey(tree.spotOf(node)?.parent) === parentKey(this.#homeOf(id));
    const since = Math.min(this.undoneSince(id), this.#columnMissingSince(id));
    return identities
      .flatMap(identity => this.#titled.get(identity) ?? [])
      .find(
        ({ node, time }) =>
          opKey(node) !== opKey(id) && time > since && (!this.#context.isBoard || standsInItsPlace(node)),
      )?.node;
  }
  #isAddedAgain(id: OpId, otherTitles?: Iterable<Value | undefined>): boolean {
    return this.#twinOf(id, otherTitles) !== undefined;
  }
  #columnMissingSince(id: OpId): number {
    const parent = this.#replay.tree.spotOf(id)?.parent;
    return this.#context.isBoard && typeof parent === 'object' && this.isMissing(parent)
      ? this.undoneSince(parent)
      : Infinity;
  }
  /** The column that someone has added in place of this missing one. It gets the cards. */
  #successorOf(column: Parent | undefined): OpId | undefined {
    const isColumn =
      this.#context.isBoard &&
      typeof column === 'object' &&
      this.#replay.tree.spotOf(column)?.parent === 'root';
    return isColumn && this.isMissing(column)
      ? this.#twinOf(column, this.#replay.titles.get(opKey(column)))
      : undefined;
  }
  /** Its parent after the undo. */
  #homeOf(id: OpId): Parent | undefined {
    const parent = this.#replay.tree.spotOf(id)?.parent;
    return this.#successorOf(parent) ?? parent;
  }
  /** A card that was moved away stays there, if someone has added it again where it was. */
  #isReplacedAtHome(id: OpId): boolean {
    const isAway = parentKey(this.#live.spotOf(id)?.parent) !== parentKey(this.#homeOf(id));
    return (
      this.#context.isBoard && this.#isMoved(id) && !this.#isInTrash(id) && isAway && this.#isAddedAgain(id)
    );
  }
  /** Why a missing node does not come back. */
  #obstacleTo(id: OpId): 'item-added-again' | 'item-elsewhere' | undefined {
    if (!this.isMissing(id)) return undefined;
    const elsewhere = this.#context.isElsewhere(id) ? 'item-elsewhere' : undefined;
    return (
      elsewhere ??
      (this.#isAddedAgain(id, this.#replay.titles.get(opKey(id))) ? 'item-added-again' : undefined)
    );
  }

  #step(effect: NodeStep['effect'], node: OpId, write?: Write): NodeStep {
    const title = cleanTitle(this.#replay.tree.get(node, 'title') ?? this.#live.get(node, 'title'));
    return { effect, node, title, ...(write && { write }) };
  }
  #left(node: OpId, earlier: Value | undefined): NodeStep {
    const title = cleanTitle(this.#live.get(node, 'title'));
    const isShown = typeof earlier === 'string' || typeof earlier === 'number';
    return { effect: 'item-left', node, title, ...(isShown && { earlier: String(earlier) }) };
  }

  steps(): NodeStep[] {
    const touched = [...this.#replay.touched.values()];
    return [
      ...this.#moves(),
      ...this.#childrenOf('root').flatMap(column => this.#toSuccessor(column)),
      // A pool node only groups the slots of a series, and does not show.
      ...touched
        .toReversed()
        .flatMap(node => (this.#live.get(node.id, 'isPool') === true ? [] : this.#ofNode(node))),
      ...touched.flatMap(({ id }) => this.#ofRevived(id)),
    ];
  }

  #moves(): NodeStep[] {
    const live = this.#live;
    const steps: NodeStep[] = [];
    // The loop also visits what it adds, so parents are in place before their children.
    const parents: Parent[] = ['root'];
    for (const parent of parents) {
      const wanted = this.#childrenOf(parent).filter(
        id => !this.isDropped(id) && !this.#obstacleTo(id) && !this.#isReplacedAtHome(id),
      );
      for (const id of wanted) parents.push(id);
      const wantedKeys = new Set(wanted.map(opKey));
      // The wanted children, in their order after the steps so far.
      const order = live
        .children(parent)
        .map(opKey)
        .filter(key => wantedKeys.has(key));
      for (const [at, id] of wanted.entries()) {
        if (!this.#isMoved(id)) continue;
        const previous = wanted[at - 1];
        const indexOfPrevious = (): number => (previous ? order.indexOf(opKey(previous)) : -1);
        const from = order.indexOf(opKey(id));
        if (from === indexOfPrevious() + 1) continue;
        if (from >= 0) order.splice(from, 1);
        order.splice(indexOfPrevious() + 1, 0, opKey(id));
        const effect = live.isDeleted(id) ? 'item-restored' : 'item-moved';
        steps.push(this.#step(effect, id, () => moveBehind(live, id, parent, previous)));
      }
    }
    return steps;
  }

  #toSuccessor(column: OpId): NodeStep[] {
    const live = this.#live;
    const parent = this.#successorOf(column);
    if (parent === undefined) return [];
    return this.#childrenOf(column).flatMap(id => {
      const isThere = parentKey(live.spotOf(id)?.parent) === opKey(parent);
      if (isThere || this.isDropped(id) || this.#obstacleTo(id) || this.#isReplacedAtHome(id)) return [];
      if (this.#isAddedAgain(id)) return this.#step('item-added-again', id);
      const effect = live.isDeleted(id) ? 'item-restored' : 'item-moved';
      return this.#step(effect, id, () => moveBehind(live, id, parent, live.children(parent).at(-1)));
    });
  }

  #ofRevived(id: OpId): NodeStep[] {
    const live = this.#live;
    if (!this.#isRevived(id) || !this.isMissing(id) || this.#obstacleTo(id)) return [];
    return [this.#step('item-restored', id, () => restoreNode(live, id, live.get(id, 'from') !== undefined))];
  }

  #ofNode(node: TouchedNode): NodeStep[] {
    const { id, creator, keys, isRequested, earlierParent } = node;
    const live = this.#live;
    const obstacle = this.#obstacleTo(id);
    if (obstacle !== undefined) return isRequested ? [this.#step(obstacle, id)] : [];
    const steps: NodeStep[] = [];
    const isDropped = this.isDropped(id);
    if (isDropped && !this.#isInTrash(id)) {
      const write = () =>
        trashNode(live, id, this.#context.by) || live.move(id, { parent: 'trash', index: 0 });
      steps.push(this.#step('item-deleted', id, write));
    }
    if (isDropped && creator !== undefined) return steps;
    if (!isDropped && isRequested && this.#isAdded(id)) {
      if (!live.isDeleted(id)) steps.push(this.#step('item-kept', id));
    } else if (
      earlierParent !== undefined &&
      (parentKey(earlierParent) !== parentKey(this.#replay.tree.spotOf(id)?.parent) ||
        this.#isReplacedAtHome(id))
    )
      steps.push(
        this.#left(id, typeof earlierParent === 'object' ? live.get(earlierParent, 'title') : undefined),
      );
    return steps.concat([...keys].flatMap(([key, history]) => this.#ofKey(node, key, history)));
  }

  #ofKey({ id, creator, isRequested }: TouchedNode, key: string, history: ValueHistory): NodeStep[] {
    const live = this.#live;
    // A card with `movedTo` is deleted by a repair, so one that stays must not get it back.
    const isStaying = this.#isRevived(id) && !this.isDropped(id);
    const value = key === 'movedTo' && isStaying ? undefined : this.#wantedValue(id, key);
    const isOverwritten = history.earlier !== undefined && !isSame(history.earlier.value, value);
    const isListed = isOverwritten && creator === undefined && key !== 'movedTo' && key !== 'wasMoved';
    const steps = isListed ? [this.#left(id, history.earlier?.value)] : [];
    if (isSame(value, live.get(id, key))) return steps;
    if (!identityKeys.includes(key) || !this.#isAddedAgain(id))
      return [...steps, this.#step('item-changed', id, () => live.set(id, key, value))];
    return isRequested && key !== 'when' ? [this.#left(id, value)] : [];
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
