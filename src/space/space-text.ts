import type { TextSession } from './documents.ts';
import { ReadOnly } from './read-only.ts';

/**
 * A text that several people write at once. Places count UTF-16 code units. It is a separate
 * document, beside the values of the document that it was requested from. So what is written into
 * it during a `transact` is not part of that transaction.
 */
export class SpaceText {
  /**
   * Used by our bindings for editors.
   * @internal
   */
  readonly session: TextSession;
  readonly #subscribe: (notify: () => void) => () => void;

  /** @internal */
  constructor(session: TextSession, subscribe: (notify: () => void) => () => void) {
    this.session = session;
    this.#subscribe = subscribe;
  }

  toString(): string {
    return this.session.text();
  }
  get length(): number {
    return this.session.text().length;
  }

  insert(at: number, text: string): void {
    this.#write(at, at, text);
  }
  delete(at: number, length: number): void {
    this.#write(at, at + length, '');
  }
  /**
   * Makes the text say `text` with the smallest change. So what others write in the rest meanwhile
   * stays.
   */
  set(text: string): void {
    if (this.session.isReadOnly) throw new ReadOnly();
    this.session.replace(0, this.length, text);
  }
  #write(from: number, to: number, insert: string): void {
    if (this.session.isReadOnly) throw new ReadOnly();
    const { length } = this;
    if (!(Number.isInteger(from) && Number.isInteger(to) && 0 <= from && from <= to && to <= length))
      throw new RangeError(
        `the text has ${String(length)} units, and no place from ${String(from)} to ${String(to)}`,
      );
    this.session.write([{ from, to, insert }]);
  }

  /** Undoes our own last edits, as far as they still stand. False if nothing is left to undo. */
  undo(): boolean {
    return this.#revert('undo');
  }
  redo(): boolean {
    return this.#revert('redo');
  }
  #revert(which: 'undo' | 'redo'): boolean {
    const changes = this.session.revert(which);
    this.session.tell(changes, undefined);
    return changes.length > 0;
  }

  /** Called for every change, including our own. */
  subscribe(notify: () => void): () => void {
    return this.#subscribe(notify);
  }
}
