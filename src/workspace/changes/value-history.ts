/**
 * For the undo of one person's changes: what their edits did to one register or one key of a tree node, and
 * who has relied on that since.
 */
import { isSameValue } from '../../crdt/undo/cells.ts';
import type { Value } from '../../crdt/value.ts';
import type { Origin } from './origins.ts';

export const isSame = (a: Value | undefined, b: Value | undefined): boolean =>
  isSameValue(a ?? null, b ?? null);

export class ValueHistory {
  /**
   * The value before the first write that this undo is asked to revert. Undefined if there is no such write.
   */
  earlier: { readonly value: Value | undefined } | undefined;
  /** When the first undone write since the last one that stays was delivered. */
  undoneSince = Infinity;
  /** Each author's last undone write. */
  readonly #byAuthor = new Map<string, Value | undefined>();
  /** The undone write that people see at this point of the replay. */
  #inEffect: { readonly value: Value | undefined } | undefined;
  /**
   * The last undone write under which someone has voted or booked. It stays, or their vote or booking would
   * mean something else.
   */
  agreed: { readonly value: Value | undefined } | undefined;

  /** `kept`: the value without undone writes. */
  noteUndone(value: Value | undefined, kept: Value | undefined, { role, author, time }: Origin): void {
    if (role === 'requested') this.earlier ??= { value: kept };
    this.undoneSince = Math.min(this.undoneSince, time);
    this.#byAuthor.set(author, value);
    this.#inEffect = { value };
  }
  takeKept(): void {
    this.undoneSince = Infinity;
    this.#inEffect = undefined;
    this.agreed = undefined;
  }
  /** Someone has voted or booked. */
  noteAgreement(): void {
    this.agreed = this.#inEffect;
  }

  /**
   * The value after the undo. `kept`: without undone writes. `creator`: the undone author of the node or document,
   * which keeps the values that they gave it.
   */
  wanted(kept: Value | undefined, creator: string | undefined): Value | undefined {
    if (this.agreed !== undefined) return this.agreed.value;
    return kept ?? (creator === undefined ? undefined : this.#byAuthor.get(creator));
  }
}
