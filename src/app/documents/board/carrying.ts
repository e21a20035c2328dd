/**
 * Moves a card by keyboard: arrows move it, Space drops it, Escape puts it back where it came from. Each step
 * is announced to screen readers.
 */
import type { OpId } from '../../../crdt/context.ts';
import { keyOf } from '../../../base/values.ts';
import type { Board, Card, Column } from '../../../workspace/model/board.ts';
import { strings as all } from './strings.ts';

interface Surface {
  readonly board: () => Board;
  readonly move: (card: OpId, column: OpId, index: number) => void;
  /** Renders synchronously. */
  readonly draw: () => void;
  readonly focus: (key: string) => void;
  /** The held card or the announcement has changed. */
  readonly changed: () => void;
}

/** The held card, and where it came from. */
interface Held {
  readonly card: OpId;
  readonly column: OpId;
  readonly index: number;
}

const strings = all.carrying;
const ordinal = ({ cards }: Column, index: number): string => strings.place(index + 1, cards.length);

export class Carrying {
  announcement = '';
  readonly #surface: Surface;
  #held: Held | undefined;

  constructor(surface: Surface) {
    this.#surface = surface;
  }

  /** The key of the held card. */
  get key(): string | undefined {
    return this.#held && keyOf(this.#held.card);
  }

  /** The card stays where it is now. */
  letGo(): void {
    if (this.#held === undefined) return;
    this.#held = undefined;
    this.#surface.changed();
  }
  #announce(announcement: string): void {
    this.announcement = announcement;
    this.#surface.changed();
  }

  #positionOf(key: string): { column: Column; at: number; index: number; card: Card } | undefined {
    for (const [at, column] of this.#surface.board().columns.entries()) {
      const index = column.cards.findIndex(card => card.key === key);
      const card = column.cards[index];
      if (card !== undefined) return { column, at, index, card };
    }
    return undefined;
  }

  pickUpOrDrop(card: Card): void {
    const position = this.#positionOf(card.key);
    if (position === undefined) return;
    if (this.#held === undefined) {
      this.#held = { card: card.id, column: position.column.id, index: position.index };
      this.#announce(strings.pickedUp(card.title));
    } else {
      this.#held = undefined;
      this.#announce(
        strings.dropped(card.title, position.column.title, ordinal(position.column, position.index)),
      );
    }
  }

  putBack(): void {
    const held = this.#held;
    if (held === undefined) return;
    this.#held = undefined;
    this.#surface.move(held.card, held.column, held.index);
    this.#announce(strings.putBack);
    this.#surface.draw();
    this.#surface.focus(keyOf(held.card));
  }

  /** Moves the held card. If there is none, the focus moves to the next card. */
  arrow(key: string, card: Card): void {
    const position = this.#positionOf(card.key);
    if (position === undefined) return;
    const down = key === 'ArrowDown' ? 1 : key === 'ArrowUp' ? -1 : 0;
    const right = key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : 0;
    const column = this.#surface.board().columns[position.at + right];
    if (column === undefined) return;
    if (this.#held === undefined) {
      const index = right === 0 ? position.index + down : Math.min(position.index, column.cards.length - 1);
      const next = column.cards[index];
      if (next !== undefined) this.#surface.focus(next.key);
      return;
    }
    const index = right === 0 ? position.index + down : Math.min(position.index, column.cards.length);
    if (index < 0 || (right === 0 && index >= column.cards.length)) return;
    this.#surface.move(card.id, column.id, index);
    // The next keystroke may already be waiting, and goes to whatever has the focus.
    this.#surface.draw();
    this.#surface.focus(card.key);
    const now = this.#positionOf(card.key);
    if (now !== undefined) this.#announce(strings.at(now.column.title, ordinal(now.column, now.index)));
  }
}
