/** `SpaceText`: a collaborative text of a space, as programs use it. */
import { checkArgumentCount } from '../base/arguments.ts';
import type { DocumentId } from '../base/ids.ts';
import type { TextSession } from './document-sessions.ts';
import { checkFunction, type Edits } from './edits.ts';
import { markOverwritten, openConflicts, type Conflict } from './pages/conflicts.ts';
import { withStoredVersions } from './pages/shown-markdown.ts';
import { clearMoves } from './tables/labels.ts';
import { ordered, tableOrders } from './tables/order.ts';
import { exposeContent } from './values/content.ts';
import { diffText } from './text-diff.ts';
import { inStoredOrder } from './pages/stored-order.ts';
import { tableLines } from './tables/syntax.ts';
import type { Participant } from './transactions.ts';

interface HeldEdit {
  readonly run: () => void;
  /** What `run` will make of a text. */
  readonly preview: (text: string) => string;
  /** Of the text after it. */
  readonly length: number;
}

/**
 * A text that several people write at once. Positions count UTF-16 code units. It is a separate document,
 * beside the values of the document that it was requested from. What is written into it during a
 * `transact` is dropped if that throws, but others may get it apart from the values.
 */
export class SpaceText {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'SpaceText';
  /**
   * Used by our bindings for editors.
   * @internal
   */
  readonly session: TextSession;
  /** @internal */
  readonly edits: Edits;
  /**
   * Called when `draft` has changed.
   * @internal
   */
  onDraft: (() => void) | undefined;
  /** Edits that wait for the end of a transaction. A text cannot be rolled back, so it does not have them yet. */
  readonly #held: HeldEdit[] = [];
  readonly #lengthMax: number;
  /** The text after the first `count` of them. */
  #draft: { readonly count: number; readonly text: string } | undefined;
  readonly #participant: Participant = {
    savepoint: () => {
      const { length } = this.#held;
      const draft = this.#draft;
      return {
        rollBack: () => {
          this.#held.length = length;
          this.#draft = draft;
          this.onDraft?.();
        },
        close: () => undefined,
      };
    },
    end: () => {
      this.#draft = undefined;
      this.onDraft?.();
      for (const { run } of this.#held.splice(0)) run();
    },
  };

  /** @internal */
  constructor(edits: Edits, documentId: DocumentId, lengthMax = Infinity) {
    this.#lengthMax = lengthMax;
    this.session = edits.documents.textOf(documentId);
    this.edits = edits;
    exposeContent(this);
  }

  /** The present text. */
  toString(): string {
    if (this.#held.length === 0) return this.session.text();
    const { count = 0, text = this.session.text() } = this.#draft ?? {};
    const previewed = this.#held.slice(count).reduce((before, { preview }) => preview(before), text);
    this.#draft = { count: this.#held.length, text: previewed };
    return previewed;
  }
  /**
   * The text as the open transaction would leave it. Undefined if that has not edited it.
   * @internal
   */
  get draft(): string | undefined {
    return this.#held.length === 0 ? undefined : this.toString();
  }
  /** The text itself, so that it can be used wherever a document's snapshot can. */
  toJSON(): string {
    return this.toString();
  }
  /** In UTF-16 code units. */
  get length(): number {
    return this.#held.at(-1)?.length ?? this.session.crdt().length;
  }

  /** Inserts `text` before the position `at`. */
  insert(at: number, text: string): void {
    checkArgumentCount('text.insert(at, text)', arguments, 2);
    this.#write(at, at, text);
  }
  /** Deletes `length` code units, from `at` on. */
  delete(at: number, length: number): void {
    this.#write(at, at + length, '');
  }
  /**
   * Replaces the content by `text`, and edits only the lines and words that differ. So what others do in the
   * rest meanwhile stays. A competing value that is unchanged from `toMarkdown()` stays as it is.
   */
  set(text: string): void {
    checkArgumentCount('text.set(text)', arguments, 1);
    checkText(text);
    this.setAround(text, write => write());
  }
  /**
   * Like `set`. `around` runs when the text is written, which a transaction puts off, and must call `write`.
   * @internal
   */
  setAround(text: string, around: (write: () => void) => void): void {
    this.#edit({ run: () => around(() => this.#set(text)), preview: () => text, length: text.length });
  }
  #set(text: string): void {
    const { documents, catalogueId } = this.edits;
    const { session } = this;
    const stored = this.toString();
    const orders = tableOrders(session.crdt());
    const drawn = ordered(stored, orders);
    const conflicts = text.includes(' /')
      ? openConflicts(
          { catalogue: documents.valuesOf(catalogueId), pageOf: () => session },
          session.documentId,
        )
      : [];
    const wanted = this.#withStoredVersions(text, drawn, conflicts);
    // An export has its tables in their drawn order. Written back, they must not be rearranged again.
    const isExport = drawn !== stored && sizeOf(diffText(drawn, wanted)) < sizeOf(diffText(stored, wanted));
    if (!isExport) {
      session.write(diffText(stored, wanted));
      return;
    }
    const rewritten = conflicts.filter(({ to }) =>
      orders.some(({ from }) => from < to && to < (tableLines(stored, from).at(-1)?.to ?? 0)),
    );
    const spelledOut = this.#withStoredVersions(
      text,
      drawn,
      conflicts.filter(one => !rewritten.includes(one)),
    );
    const inPlace = inStoredOrder(drawn, orders, wanted);
    if (inPlace !== undefined) session.write(diffText(stored, inPlace));
    if (ordered(this.toString(), tableOrders(session.crdt())) === wanted) return;
    // The drawn order becomes the stored one. That rewrites the cells, so their versions all stay as text.
    session.transact(edit => {
      clearMoves(edit);
      markOverwritten(
        edit,
        rewritten.flatMap(({ keys }) => keys),
      );
    });
    session.write(diffText(this.toString(), spelledOut));
  }
  /** An export spells out every competing version. Written back, they would be drawn a second time. */
  #withStoredVersions(text: string, drawn: string, conflicts: readonly Conflict[]): string {
    const reduced = withStoredVersions(this.session.crdt(), conflicts, text);
    return reduced !== text && sizeOf(diffText(drawn, reduced)) < sizeOf(diffText(drawn, text))
      ? reduced
      : text;
  }

  #write(from: number, to: number, insert: string): void {
    checkText(insert);
    const { length } = this;
    if (!(Number.isInteger(from) && Number.isInteger(to) && 0 <= from && from <= to && to <= length))
      throw new RangeError(
        `the text has ${String(length)} units, and no place from ${String(from)} to ${String(to)}`,
      );
    this.#edit({
      run: () => this.session.write([{ from, to, insert }]),
      preview: text => text.slice(0, from) + insert + text.slice(to),
      length: length - (to - from) + insert.length,
    });
  }

  #edit(edit: HeldEdit): void {
    const { transactions } = this.edits;
    if (edit.length > this.#lengthMax && edit.length > this.length)
      throw new RangeError(`a page has at most ${this.#lengthMax} characters, and would have ${edit.length}`);
    this.edits.run(() => {
      if (!transactions.isOpen) {
        edit.run();
        return;
      }
      transactions.join(this.#participant);
      this.#held.push(edit);
      this.onDraft?.();
    });
  }

  /** Undoes our own last edits, as far as they still stand. False if nothing is left to undo. */
  undo(): boolean {
    return this.#revert('undo');
  }
  /** Reverts the last `undo`. False if there is none. */
  redo(): boolean {
    return this.#revert('redo');
  }
  #revert(which: 'undo' | 'redo'): boolean {
    if (this.session.isReadOnly) return false;
    if (this.edits.transactions.isOpen) throw new Error(`${which}() cannot be called inside a transaction`);
    return this.edits.run(() => {
      const changes = this.session.revert(which);
      this.session.notify(changes, undefined);
      return changes.length > 0;
    });
  }

  /** Called for every change, including our own. */
  subscribe(notify: () => void): () => void {
    checkFunction('the argument of subscribe()', notify);
    return this.edits.subscribe(this.session.documentId, notify);
  }
}

const sizeOf = (changes: ReturnType<typeof diffText>): number =>
  changes.reduce((sum, { from, to, insert }) => sum + to - from + insert.length, 0);

function checkText(text: unknown): void {
  if (typeof text !== 'string') throw new TypeError(`a text takes a string; got ${typeof text}`);
}
