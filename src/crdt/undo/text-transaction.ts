/**
 * Several local edits of one text that are stored and sent together. Unlike a list of changes, each
 * step can read what the steps before it did, such as the ids of new characters.
 */
import { assert } from '../../base/assert.ts';
import type { OpId } from '../context.ts';
import { knownText, type KnownText } from '../text/deleted-text.ts';
import type { RelativePosition, TextChange, TextOp } from '../text/messages.ts';
import { pointBefore, positionOf, previousPoint } from '../text/points.ts';
import { splitsPair } from '../text/surrogates.ts';
import type { Text } from '../text/text.ts';
import type { Value } from '../value.ts';
import type { TextEdit } from './text-edit.ts';
import { TextUndo, type AdjustEdit, type TextReverted } from './text-undo.ts';

/**
 * UTF-16 units of text per insert. Each takes at most three bytes, so an insert fits into a batch,
 * and a paste of megabytes becomes many batches instead of one that everyone refuses.
 */
const insertUnitsMax = 128 * 1024;

/** Cuts a long insert, never inside a surrogate pair. */
export function piecesOf(insert: string): { at: number; text: string }[] {
  const pieces: { at: number; text: string }[] = [];
  for (let at = 0; at < insert.length;) {
    let end = Math.min(insert.length, at + insertUnitsMax);
    if (splitsPair(insert, end)) end--;
    pieces.push({ at, text: insert.slice(at, end) });
    at = end;
  }
  return pieces;
}

const wholeText = { start: { id: null, assoc: -1 }, end: { id: null, assoc: 1 } } as const;

export class TextTransaction {
  /** For reading. */
  readonly text: Text;
  readonly ops: TextOp[] = [];
  /** Each refers to the text after the one before it. */
  readonly changes: TextChange[] = [];
  readonly #nowMs: number;
  #undo: TextUndo;

  constructor(text: Text, undo: TextUndo, nowMs: number) {
    this.text = text;
    this.#undo = undo;
    this.#nowMs = nowMs;
  }

  /** Undo skips what `edits` does. */
  untracked(edits: () => void): void {
    const undo = this.#undo;
    this.#undo = new TextUndo(this.text);
    edits();
    this.#undo = undo;
  }

  /** The next edit begins a new undo step. */
  closeGroup(): void {
    this.#undo.closeGroup();
  }

  /** The id of the shown character at `index`. */
  idAt(index: number): OpId {
    const { id } = this.text.relativePosition(index, 1);
    assert(id !== null, 'a character of the text');
    return id;
  }

  replace(from: number, to: number, insert = ''): void {
    if (to > from) this.#add(this.#undo.localDelete(from, to - from, this.#nowMs));
    for (const { at, text } of piecesOf(insert))
      this.#add(this.#undo.localInsert(from + at, text, this.#nowMs));
    if (to > from || insert !== '') this.changes.push({ from, to, insert });
  }

  /**
   * Inserts after any tombstones at `index`, where `replace` inserts before them, or before the tombstone
   * `next`.
   */
  insertBefore(index: number, insert: string, next = this.idAt(index)): void {
    for (const { text } of piecesOf(insert)) this.#add(this.#undo.localInsertBefore(next, text, this.#nowMs));
    this.changes.push({ from: index, to: index, insert });
  }

  /** @internal Inserts directly after `tombstone`, which is at `index`. */
  insertBehind(index: number, insert: string, tombstone: OpId): void {
    for (const { text } of piecesOf(insert).reverse())
      this.#add(this.#undo.localInsertBehind(tombstone, text, this.#nowMs));
    this.changes.push({ from: index, to: index, insert });
  }

  /**
   * Deletes `[from, to)` and restores it (see `restore`) after any tombstones at `0 < target < from`. Anchors
   * and undo follow the characters. Concurrent edits do not, so this is for automatic repairs after a merge.
   */
  relocate(from: number, to: number, target: number): void {
    const { tree } = this.text;
    const pieces = knownText(tree, from, to);
    this.untracked(() => this.replace(from, to));
    for (const piece of pieces) {
      const next = pointBefore(tree, target);
      const place = next && positionOf(previousPoint(tree, next)).id;
      assert(place !== undefined && place !== null, 'text is relocated between two characters');
      this.restore([{ ...piece, place }]);
      target += piece.text.length;
    }
  }

  /**
   * Inserts copies of deleted characters, and records which replaces which, so that anchors follow. Undo
   * skips it.
   */
  restore(deleted: KnownText[]): void {
    this.untracked(() => this.takeBack({ inserted: [], deleted, marked: [] }, false));
  }

  /** @internal Like `restore`, as a part of the person's own edit, which undo reverts. */
  bringBack(deleted: KnownText[]): void {
    this.#addReverted(this.#undo.localRestore(deleted, this.#nowMs));
  }

  /** Attaches a name to a character for good: a mark of no width, which typed text never joins. */
  tag(id: OpId, name: string, value: Value = true): void {
    const place: RelativePosition = { id, assoc: 1 };
    this.#add(this.text.localMarkSpan(place, place, name, value));
  }

  /** Sets or removes a mark over the whole text, present and future. */
  flag(name: string, isSet: boolean): void {
    this.#add(this.#undo.localMarkSpan(wholeText, name, isSet || null, this.#nowMs));
  }

  revert(which: 'undo' | 'redo', adjust: AdjustEdit): void {
    this.#addReverted(this.#undo.revert(which, adjust));
  }

  /** As `TextUndo.takeBack`. Returns the inverse edit. */
  takeBack(edit: TextEdit, isUndoable: boolean): TextEdit | undefined {
    const taken = this.#undo.takeBack(edit, isUndoable ? this.#nowMs : undefined);
    this.#addReverted(taken);
    return taken?.edit;
  }

  #addReverted(reverted: TextReverted | undefined): void {
    this.#add(reverted?.ops ?? []);
    for (const change of reverted?.changes ?? []) this.changes.push(change);
  }

  #add(ops: readonly TextOp[]): void {
    for (const op of ops) this.ops.push(op);
  }
}
