/** Moving a card to another board copies it. Of the copies of one card, an undo leaves one (WHO16). */
import type { DocumentId } from '../../base/ids.ts';
import type { Replica } from '../../replica/replica.ts';
import { boardTree } from '../model/board.ts';
import { nameOf, type CardMove, type CardRef } from '../model/card-moves.ts';
import type { TreePlan } from './tree-plan.ts';

export class MovedCards {
  readonly #replica: Pick<Replica, 'document'>;
  readonly #planOf: (board: DocumentId) => TreePlan | undefined;
  /** By name: the cards that a card was moved from or to. */
  readonly #links = new Map<string, CardRef[]>();

  constructor(
    replica: Pick<Replica, 'document'>,
    moves: readonly CardMove[],
    planOf: (board: DocumentId) => TreePlan | undefined,
  ) {
    this.#replica = replica;
    this.#planOf = planOf;
    for (const { from, to } of moves) {
      this.#link(from, to);
      this.#link(to, from);
    }
  }

  #link(card: CardRef, other: CardRef): void {
    this.#links.set(nameOf(card), [...(this.#links.get(nameOf(card)) ?? []), other]);
  }

  /** All copies of a card but itself. */
  copiesOf(card: CardRef): CardRef[] {
    const reached = new Map([[nameOf(card), card]]);
    // The loop also visits what it adds.
    for (const name of reached.keys())
      for (const other of this.#links.get(name) ?? []) reached.set(nameOf(other), other);
    return [...reached.values()].slice(1);
  }

  /** Whether a deleted card stays deleted, because another copy is the one that others have acted on. */
  isElsewhere(card: CardRef): boolean {
    const own = this.#planOf(card.documentId);
    const usedAt = own?.usedAt(card.id) ?? -1;
    return this.copiesOf(card).some(copy => {
      const plan = this.#planOf(copy.documentId);
      const parent = this.#replica.document(copy.documentId).tree(boardTree).spotOf(copy.id)?.parent;
      if (parent === undefined) return false;
      if (parent !== 'trash' && plan?.isDropped(copy.id) !== true) return true;
      if (plan === undefined) return false;
      if (!plan.isMissing(copy.id)) return plan.deletedAt(copy.id) > (own?.undoneSince(card.id) ?? Infinity);
      const difference = plan.usedAt(copy.id) - usedAt;
      return difference > 0 || (difference === 0 && nameOf(copy) < nameOf(card));
    });
  }
}
