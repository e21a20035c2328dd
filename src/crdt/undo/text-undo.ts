/**
 * Undo and redo for a text. Edits go through here with the time, so that the text which they delete
 * can be kept. They return the same operations as the text's own methods.
 *
 * To undo an insertion, we delete the part of it that is still shown. To undo a deletion, we insert
 * the text again where it was (`Text.localRestore`). To undo a mark, we write what was there
 * before, wherever nobody has written over it since.
 */
import { assert } from '../../base/assert.ts';
import { opKey, type OpId } from '../context.ts';
import { ChangeList } from '../text/changes.ts';
import { knownText, shownOf } from '../text/deleted-text.ts';
import type { KnownText } from '../text/deleted-text.ts';
import type { Expand } from '../text/expand.ts';
import { idAt } from '../text/id-range.ts';
import { Redraw } from '../text/extras.ts';
import { insertMarked } from '../text/marked-text.ts';
import type { MarkedText } from '../text/marked-text.ts';
import type { IdRange, MarkChange, MarkOp, TextChange, TextOp } from '../text/messages.ts';
import { mergeOps } from '../text/op-log.ts';
import type { Text } from '../text/text.ts';
import type { Value } from '../value.ts';
import { isEmpty, isFlagEdit, joinEdits, textEdit } from './text-edit.ts';
import type { MarkEdit, TextEdit } from './text-edit.ts';
import { UndoStack } from './undo-stack.ts';
import type { UndoOptions } from './undo-stack.ts';

/** Operations for the log, and the visible changes, as `Text.apply` would report them. */
export interface TextReverted {
  readonly ops: readonly TextOp[];
  readonly changes: readonly TextChange[];
  readonly marks: readonly MarkChange[];
}

/**
 * Decides what of an undo step is taken back. Undefined uses the step up without any effect, whereas an
 * edit without effect passes on to the step before it.
 */
export type AdjustEdit = (edit: TextEdit) => TextEdit | undefined;

/** Undo and redo of one replica's edits of a text. */
export class TextUndo {
  readonly #text: Text;
  readonly #stack: UndoStack<TextEdit, TextReverted>;
  /**
   * By the id of a mark that an undo or redo wrote: the operation whose value it restored;
   * `undefined` if there was none.
   */
  readonly #standsFor = new Map<string, MarkOp | undefined>();

  constructor(text: Text, options: UndoOptions = {}) {
    this.#text = text;
    this.#stack = new UndoStack({ join: joinEdits, revert: edit => this.#revert(edit) }, options);
  }

  get canUndo(): boolean {
    return this.#stack.undoable > 0;
  }

  get canRedo(): boolean {
    return this.#stack.redoable > 0;
  }

  /** What can be undone, the oldest first. */
  get edits(): readonly TextEdit[] {
    return this.#stack.edits;
  }

  /**
   * Goes on with what another instance could undo, such as the one before a reload. It leaves out
   * what this text does not know: that was never kept.
   */
  resume(edits: readonly TextEdit[]): void {
    this.#stack.resume(edits.filter(edit => this.#knows(edit)));
  }
  #knows({ inserted, deleted, marked }: TextEdit): boolean {
    const { agents } = this.#text.tree;
    const isKnown = ({ replicaId, counter }: OpId, length: number): boolean =>
      agents.find(replicaId, counter) >= 0 && agents.find(replicaId, counter + length - 1) >= 0;
    return (
      marked.every(isFlagEdit) &&
      inserted.every(({ target, length }) => isKnown(target, length)) &&
      deleted.every(({ id, text }) => isKnown(id, text.length))
    );
  }

  /** Like `Text.localInsert`. `nowMs`: any clock that does not go back. */
  localInsert(position: number, text: string, nowMs: number): readonly TextOp[] {
    const ops = this.#text.localInsert(position, text);
    this.#record(textEdit({ inserted: insertedBy(ops) }), nowMs);
    return ops;
  }

  /** Like `Text.localInsertBefore`. */
  localInsertBefore(id: OpId, text: string, nowMs: number): readonly TextOp[] {
    const ops = this.#text.localInsertBefore(id, text);
    this.#record(textEdit({ inserted: insertedBy(ops) }), nowMs);
    return ops;
  }

  /** @internal Like `Text.localInsertBehind`. */
  localInsertBehind(id: OpId, text: string, nowMs: number): readonly TextOp[] {
    const ops = this.#text.localInsertBehind(id, text);
    this.#record(textEdit({ inserted: insertedBy(ops) }), nowMs);
    return ops;
  }

  /** Like `Text.localDelete`. */
  localDelete(position: number, length: number, nowMs: number): readonly TextOp[] {
    const deleted = knownText(this.#text.tree, position, position + length);
    const ops = this.#text.localDelete(position, length);
    this.#record(textEdit({ deleted }), nowMs);
    return ops;
  }

  /** @internal Like `Text.localRestore`, within the present undo step. */
  localRestore(deleted: KnownText[], nowMs: number): TextReverted | undefined {
    const done = this.#revert(textEdit({ deleted }));
    if (done !== undefined) this.#record(done.edit, nowMs);
    return done?.reverted;
  }

  /** Like `Text.localMark`. */
  localMark(
    from: number,
    to: number,
    name: string,
    value: Value,
    nowMs: number,
    expand?: Expand,
  ): readonly TextOp[] {
    const span = this.#text.spanToMark(from, to, name, value, expand);
    return span === undefined ? [] : this.localMarkSpan(span, name, value, nowMs);
  }

  /** Like `Text.localMarkSpan`. */
  localMarkSpan(
    span: Pick<MarkOp, 'start' | 'end'>,
    name: string,
    value: Value,
    nowMs: number,
  ): readonly TextOp[] {
    const edit = this.#mark(span, name, value);
    this.#record(textEdit({ marked: [edit] }), nowMs);
    return [edit.op];
  }

  /** Like `Text.localInsertMarked`. */
  localInsertMarked(position: number, pieces: readonly MarkedText[], nowMs: number): readonly TextOp[] {
    const target = {
      localInsert: (at: number, text: string) => this.localInsert(at, text, nowMs),
      localMark: (from: number, to: number, name: string, value: Value) =>
        this.localMark(from, to, name, value, nowMs),
      spans: (from: number, to: number) => this.#text.spans(from, to),
      indexOf: this.#text.indexOf.bind(this.#text),
    };
    return insertMarked(target, position, pieces);
  }

  closeGroup(): void {
    this.#stack.closeGroup();
  }

  /** Undoes our own last group of edits that still has an effect; `undefined` if there is none. */
  undo(): TextReverted | undefined {
    return this.#stack.undo();
  }

  redo(): TextReverted | undefined {
    return this.#stack.redo();
  }

  /** @internal */
  revert(which: 'undo' | 'redo', adjust: AdjustEdit): TextReverted | undefined {
    return this.#stack[which](edit => {
      const adjusted = adjust(edit);
      if (adjusted !== undefined) return this.#revert(adjusted);
      return { edit: textEdit({}), reverted: { ops: [], changes: [], marks: [] } };
    });
  }

  /**
   * Takes back what anybody did, as far as it still stands, with an edit of our own. That edit is
   * returned as `edit`, and taking it back restores exactly what went. If a time is given, it is a
   * group of its own that can be undone like any other.
   */
  takeBack(edit: TextEdit, nowMs?: number): (TextReverted & { readonly edit: TextEdit }) | undefined {
    const done = this.#revert(edit);
    if (done === undefined) return undefined;
    this.closeGroup();
    if (nowMs !== undefined) this.#record(done.edit, nowMs);
    this.closeGroup();
    return { ...done.reverted, edit: done.edit };
  }

  #record(edit: TextEdit, nowMs: number): void {
    if (!isEmpty(edit)) this.#stack.record(edit, nowMs);
  }

  #revert(edit: TextEdit): { edit: TextEdit; reverted: TextReverted } | undefined {
    const redraw = new Redraw();
    const marked = [...edit.marked].reverse().flatMap(each => this.#revertMark(each));
    const ops: TextOp[] = marked.map(({ op }) => op);
    const marks = this.#text.extras?.marks;
    if (marks !== undefined) for (const { op } of marked) redraw.add(() => marks.extentOf(op));
    const changes = new ChangeList();
    const restored = this.#text.localRestore(edit.deleted);
    // The inserts are in the order of the text, so none moves the index of an earlier one.
    for (const op of restored)
      if (op.type === 'insert') {
        const at = this.#text.indexOf({ id: op.id, assoc: 1 });
        assert(at !== undefined, 'restored text is there');
        changes.insert(at, op.text);
      }
    const deleted: KnownText[] = [];
    const deletions: TextOp[] = [];
    for (const range of edit.inserted) this.#deleteShown(range, deleted, deletions, changes);
    ops.push(...restored, ...mergeOps(deletions));
    if (ops.length === 0) return undefined;
    const restoring = textEdit({ marked, inserted: insertedBy(restored) });
    return {
      edit: joinEdits(restoring, textEdit({ deleted })),
      reverted: { ops, changes: changes.finish(), marks: redraw.finish() },
    };
  }

  /** Deletes the part of `range`, or of what it was restored as, that is shown. */
  #deleteShown(range: IdRange, deleted: KnownText[], ops: TextOp[], changes: ChangeList): void {
    const { tree, extras } = this.#text;
    let cutAt = Infinity;
    for (const { target, length } of shownOf(tree, extras?.restores, range)) {
      const from = this.#text.indexOf({ id: target, assoc: 1 });
      assert(from !== undefined, 'shown text is there');
      const known = knownText(tree, from, from + length);
      const [first, ...more] = known;
      assert(first !== undefined, 'shown text has characters');
      // What others wrote into the range stays. If somebody types after that later, it must not separate the
      // deleted text from the rest.
      const [kept] = from > cutAt ? knownText(tree, from - 1, from) : [];
      const behind = kept && idAt(kept.id, kept.text.length - 1);
      deleted.push(behind === undefined ? first : { ...first, behind }, ...more);
      cutAt = from;
      changes.delete(
        from,
        known.reduce((sum, { text }) => sum + text.length, 0),
      );
      ops.push(...this.#text.localDelete(from, length));
    }
  }

  /**
   * Writes what was there before `edit`, wherever the value of `edit` or its replacement still
   * counts.
   */
  #revertMark(edit: MarkEdit): readonly MarkEdit[] {
    const { name } = edit.op;
    const own = this.#writerOf(edit.op);
    const written: MarkEdit[] = [];
    for (const before of edit.before)
      for (const now of this.#text.extras?.marks.segments(before.start, before.end, name) ?? []) {
        if (now.op === undefined || this.#writerOf(now.op) !== own) continue;
        const back = this.#mark(now, name, before.op?.value ?? null);
        this.#standsFor.set(keyOf(back.op), before.op);
        written.push(back);
      }
    return written;
  }

  /** Marks a span, and remembers what was there. */
  #mark(span: Pick<MarkOp, 'start' | 'end'>, name: string, value: Value): MarkEdit {
    const { start, end } = span;
    const before = this.#text.extras?.marks.segments(start, end, name) ?? [{ start, end, op: undefined }];
    const [op] = this.#text.localMarkSpan(start, end, name, value);
    assert(op?.type === 'mark', 'a mark is one operation');
    return { op, before };
  }

  /** Where the value of `op` comes from: `op` itself, or the operation whose value it restored. */
  #writerOf(op: MarkOp): string | undefined {
    let writer: MarkOp | undefined = op;
    while (writer !== undefined && this.#standsFor.has(keyOf(writer)))
      writer = this.#standsFor.get(keyOf(writer));
    return writer === undefined ? undefined : keyOf(writer);
  }
}

function insertedBy(ops: readonly TextOp[]): readonly IdRange[] {
  return ops.flatMap(op => (op.type === 'insert' ? [{ target: op.id, length: op.text.length }] : []));
}

function keyOf({ id }: MarkOp): string {
  return opKey(id);
}
