/**
 * Works out what a text would show without some edits. Comparing versions is not enough, since undo and repairs
 * bring characters back under new ids. So this follows each character that those edits touched through all its
 * restores, and asks what everyone else last did to it.
 */
import type { ReplicaId } from '../../base/ids.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import { knownText, type KnownText } from '../../crdt/text/deleted-text.ts';
import { idAt } from '../../crdt/text/id-range.ts';
import type { MarkOp, TextOp } from '../../crdt/text/messages.ts';
import { comparePoints, pointOf } from '../../crdt/text/points.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { TextEdit } from '../../crdt/undo/text-edit.ts';
import type { TextTransaction } from '../../crdt/undo/text-transaction.ts';
import { placeOfCharacter } from '../../space/tables/labels.ts';
import { lineAt } from '../../space/tables/syntax.ts';

/** One UTF-16 unit, under its latest id. */
interface Character {
  readonly id: OpId;
  /** Empty until its first insertion has been replayed. */
  text: string;
  /** That insertion is among the undone edits. */
  isUndone: boolean;
  /** The last edit of it that stays was an insertion. */
  isWanted: boolean;
}
type Placed = KnownText & { readonly at: number };

export interface TextUndoing {
  /** For `takeBack`. */
  readonly edit: TextEdit;
  /** The text that goes, and the text that comes back. */
  readonly removed: string;
  readonly restored: string;
  /** To be called afterwards. It keeps what others wrote since on lines of its own. */
  readonly separate: (transaction: TextTransaction) => void;
}

const textOf = (pieces: readonly KnownText[]): string => pieces.map(({ text }) => text).join('');

/** Joins characters with consecutive ids. */
function piecesOf(characters: readonly KnownText[]): KnownText[] {
  const pieces: { id: OpId; text: string }[] = [];
  for (const { id, text } of characters) {
    const last = pieces.at(-1);
    if (last?.id.replicaId === id.replicaId && last.id.counter + last.text.length === id.counter)
      last.text += text;
    else pieces.push({ id, text });
  }
  return pieces;
}

export class TextReplay {
  readonly #text: Text;
  readonly #restores: number;
  readonly #touched = new Map<string, Character>();
  /** Marks over the whole text, such as a table's moves. */
  readonly #flags: MarkOp[] = [];
  #hasBegun = false;
  /** By author, the first counter that was delivered after the first undone edit. */
  readonly #laterFrom = new Map<ReplicaId, number>();

  constructor(text: Text) {
    this.#text = text;
    this.#restores = this.#countRestored();
  }

  #countRestored(): number {
    return [...(this.#text.extras?.restores.all() ?? [])]
      .flatMap(({ restored }) => restored)
      .reduce((sum, { start, end }) => sum + end - start, 0);
  }
  /** Characters have changed their ids since it was made. */
  get isOutdated(): boolean {
    return this.#countRestored() !== this.#restores;
  }

  #current(id: OpId): OpId {
    return this.#text.extras?.restores.current(id) ?? id;
  }

  /** The latest ids of what `op` inserts or deletes. A refused deletion may name any number that do not exist. */
  *#idsOf(op: TextOp): Iterable<readonly [offset: number, id: OpId]> {
    if (op.type !== 'insert' && op.type !== 'delete') return;
    const first = op.type === 'insert' ? op.id : op.target;
    const length = op.type === 'insert' ? op.text.length : op.length;
    for (let offset = 0; offset < length; offset++) {
      if (this.#text.tree.agents.find(first.replicaId, first.counter + offset) < 0) return;
      yield [offset, this.#current(idAt(first, offset))];
    }
  }

  /** First pass: the edits to undo, in any order. */
  watch(ops: readonly TextOp[]): void {
    for (const op of ops)
      for (const [, id] of this.#idsOf(op))
        this.#touched.set(opKey(id), { id, text: '', isUndone: false, isWanted: false });
  }

  /** Second pass: all edits, in the order of delivery. */
  take(op: TextOp, isUndone: boolean): void {
    this.#hasBegun ||= isUndone;
    if (this.#hasBegun && !this.#laterFrom.has(op.id.replicaId))
      this.#laterFrom.set(op.id.replicaId, op.id.counter);
    if (isUndone && op.type === 'mark' && op.start.id === null && op.value === true) this.#flags.push(op);
    for (const [offset, id] of this.#idsOf(op)) {
      const character = this.#touched.get(opKey(id));
      if (character === undefined) continue;
      if (!isUndone) character.isWanted = op.type === 'insert';
      if (op.type !== 'insert' || character.text !== '') continue;
      character.text = op.text.charAt(offset);
      character.isUndone = isUndone;
    }
  }

  /** Whether others wrote all of `[from, to)` since the first undone edit. `restored`: keys that are older. */
  #isLater(from: number, to: number, restored?: ReadonlySet<string>): boolean {
    if (from < 0 || from >= to || to > this.#text.length) return false;
    return knownText(this.#text.tree, from, to).every(
      ({ id }) =>
        id.counter >= (this.#laterFrom.get(id.replicaId) ?? Infinity) &&
        !this.#touched.has(opKey(id)) &&
        restored?.has(opKey(id)) !== true,
    );
  }

  /** Someone has written the passage anew at its place, as restoring a version does. */
  #isRetyped(at: number, passage: string): boolean {
    const { length } = passage;
    return [at - length, at].some(
      from => this.#isLater(from, from + length) && this.#text.slice(from, from + length) === passage,
    );
  }

  /** Undefined if nothing of the edits is in effect. */
  finish(): TextUndoing | undefined {
    const { tree, extras } = this.#text;
    const removed: Placed[] = [];
    const missing: Placed[] = [];
    for (const { id, text, isUndone, isWanted } of this.#touched.values()) {
      const place = placeOfCharacter(this.#text, id);
      if (place === undefined || text === '' || place.isShown === (isWanted && !isUndone)) continue;
      (place.isShown ? removed : missing).push({ id, text, at: place.at });
    }
    const pointAt = ({ id }: Placed) => pointOf(tree, { id, assoc: 1 });
    removed.sort((a, b) => a.at - b.at);
    missing.sort((a, b) => comparePoints(tree, pointAt(a), pointAt(b)));
    const byPlace = new Map<number, Placed[]>();
    for (const one of missing) if (byPlace.get(one.at)?.push(one) === undefined) byPlace.set(one.at, [one]);
    const passages = [...byPlace].flatMap(([at, passage]) =>
      this.#isRetyped(at, textOf(passage)) ? [] : [passage],
    );
    const marked = this.#flags
      .filter(({ id, start, end, name }) =>
        extras?.marks.segments(start, end, name).some(({ op }) => op && opKey(op.id) === opKey(id)),
      )
      .map(op => ({ op, before: [{ start: op.start, end: op.end, op: undefined }] }));
    if (removed.length + passages.length + marked.length === 0) return undefined;
    const lineStarts = this.#lineStartsBehind(removed);
    return {
      edit: {
        inserted: piecesOf(removed).map(({ id, text }) => ({ target: id, length: text.length })),
        deleted: passages.flatMap(piecesOf),
        marked,
      },
      removed: textOf(removed),
      restored: passages.map(textOf).join(' '),
      separate: transaction => this.#separate(transaction, lineStarts, passages),
    };
  }

  /** The first characters that others wrote on lines whose break goes. */
  #lineStartsBehind(removed: readonly Placed[]): OpId[] {
    const starts: OpId[] = [];
    let hasBreak = false;
    for (const [n, { at, text }] of removed.entries()) {
      hasBreak ||= text === '\n';
      if (removed[n + 1]?.at === at + 1) continue;
      const { id } = this.#text.relativePosition(at + 1, 1);
      if (id !== null && hasBreak && this.#isLater(at + 1, at + 2)) starts.push(id);
      hasBreak = false;
    }
    return starts;
  }

  #separate(transaction: TextTransaction, lineStarts: readonly OpId[], passages: readonly Placed[][]): void {
    const whole = this.#text.toString();
    const indexOf = (id: OpId): number => this.#text.indexOf({ id, assoc: 1 }) ?? 0;
    const restored = new Set(passages.flat().map(({ id }) => opKey(this.#current(id))));
    // What was typed in place of deleted lines stands before them.
    const restoredLines = passages.flatMap(passage => {
      const at = indexOf((passage[0] as Placed).id);
      const { from, text } = lineAt(whole, at);
      return at + passage.length >= from + text.length && this.#isLater(from, at, restored) ? at : [];
    });
    for (const at of [...new Set([...lineStarts.map(indexOf), ...restoredLines])].sort((a, b) => b - a))
      if (at > 0 && !whole.slice(at - 1, at + 1).includes('\n') && !lineAt(whole, at).text.startsWith('|'))
        transaction.replace(at, at, '\n');
  }
}
