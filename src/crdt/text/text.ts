/**
 * A text that many replicas edit at once, and that ends the same for all of them: Fugue (Weidner and
 * Kleppmann 2023). Like RGA (`rga/rga.ts`) it has ids and tombstones. Where RGA orders siblings by timestamp,
 * Fugue gives each insert a side, and orders siblings by id. So two runs that are typed at one position at the
 * same time stay whole, forwards or backwards. With more concurrent edits some interleaving is unavoidable,
 * and this is not FugueMax, which has the least.
 *
 * A local edit takes effect at once and returns the operations for the log. `apply` takes those of others, in
 * any order in which each operation comes after the ones that it builds on. SPEC.md has the rules, and
 * `runs.ts` the idea behind the layout.
 */
import { assert, assertNever } from '../../base/assert.ts';
import { utf8 } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { counterMax, markNameBytesMax } from '../../base/limits.ts';
import { isLastHybridTime } from '../../clocks/hybrid-logical-clock.ts';
import { opId } from '../context.ts';
import type { Context, OpId } from '../context.ts';
import type { Counter } from '../counter.ts';
import type { Value } from '../value.ts';
import { storable } from '../value.ts';
import { ChangeList } from './changes.ts';
import type { KnownText } from './deleted-text.ts';
import { expandOf, spanOver } from './expand.ts';
import type { Expand } from './expand.ts';
import { Extras, Redraw } from './extras.ts';
import { assertInside, LocalEdits, snap } from './local-edits.ts';
import { insertBefore, insertBehind } from './gap.ts';
import { insertMarked } from './marked-text.ts';
import type { MarkedText } from './marked-text.ts';
import { noMarks } from './marks.ts';
import type { MarkSet, MarkSpan } from './marks.ts';
import { insertOp } from './messages.ts';
import type { MarkOp, RelativePosition, TextApplied, TextOp } from './messages.ts';
import { applyEdit } from './remote-edits.ts';
import { restoreText } from './restore-text.ts';
import { RunTree } from './run-tree.ts';
import { isSurrogate } from './surrogates.ts';
import { isChained, Validator } from './validate.ts';

export interface TextOptions {
  /** Needed to write marks: see `Context.stamp`. */
  readonly stamp?: Context['stamp'];
  /** Where the marks of a name grow, if that differs from `expandOf`. */
  readonly expand?: Readonly<Record<string, Expand>>;
}

export interface LoadedText {
  readonly tree: RunTree;
  readonly extras: Extras | undefined;
}

/** A text CRDT: Fugue. */
export class Text {
  /**
   * An instance that is never dropped. When the last object of a shape goes, V8 drops the code that
   * it compiled for that shape. So after closing a text and opening another, everything would be
   * compiled again: a session of 26,000 edits took a third longer.
   */
  static get kept(): Text {
    return kept;
  }

  /**
   * The state itself, for the modules of this folder (snapshots, checkers). Everything outside uses
   * the methods.
   */
  readonly tree: RunTree;
  readonly #local: LocalEdits;
  readonly #options: TextOptions;
  /** Marks and the like; `undefined` while there is only text. */
  #extras: Extras | undefined;
  readonly #validator: Validator;
  /** The changes of the current call of `apply`. */
  readonly #changes = new ChangeList();

  /**
   * All documents of the log that `replicaId` writes share `counter`. `loaded`: a state that was
   * read back.
   */
  constructor(replicaId: ReplicaId, counter: Counter, options: TextOptions = {}, loaded?: LoadedText) {
    this.tree = loaded?.tree ?? new RunTree();
    this.#extras = loaded?.extras;
    this.#local = new LocalEdits(this.tree, this.tree.agents.intern(replicaId), counter);
    this.#options = options;
    this.#validator = new Validator(this.tree.agents, id => this.#extras?.marks.order.has(id) === true);
  }

  /** Like `tree`, for the modules of this folder and the undo. */
  get extras(): Extras | undefined {
    return this.#extras;
  }

  /** In UTF-16 code units. */
  get length(): number {
    return this.tree.blocks.visible;
  }

  toString(): string {
    return this.tree.text();
  }

  /** Ends outside the text are moved to its edges, and fractions are cut off. */
  slice(from: number, to: number = this.length): string {
    return this.tree.slice(this.#clamped(from), this.#clamped(to));
  }
  #clamped(position: number): number {
    return Math.min(Math.max(0, Math.trunc(position) || 0), this.length);
  }

  /**
   * Inserts at `0 <= position <= length`. Inside a surrogate pair, it inserts before the pair. A
   * lone surrogate in `text` becomes U+FFFD.
   */
  localInsert(position: number, text: string): readonly TextOp[] {
    return this.#local.insert(position, text, this.#extras);
  }

  /**
   * Inserts just before the character `id`, whether that is deleted or not. The text is not tied to
   * what stands before it. So if others type there at the same time, their text stays with its own.
   */
  localInsertBefore(id: OpId, text: string): readonly TextOp[] {
    return this.#insertBeside(insertBefore, id, text);
  }

  /**
   * Inserts just after the character `id`, whether that is deleted or not.
   * @internal
   */
  localInsertBehind(id: OpId, text: string): readonly TextOp[] {
    return this.#insertBeside(insertBehind, id, text);
  }

  #insertBeside(insert: typeof insertBefore, id: OpId, text: string): readonly TextOp[] {
    const { agent } = this.#local;
    const wellFormed = text.toWellFormed();
    const counter = this.#local.draw(text.length);
    const { parent, side } = insert(this.tree, agent, counter, wellFormed, id);
    return [insertOp(opId(agent.replicaId, counter), parent, side, wellFormed)];
  }

  /**
   * Deletes `length` code units from `position` on. If an end lies inside a surrogate pair, the
   * whole pair goes.
   */
  localDelete(position: number, length: number): readonly TextOp[] {
    return this.#local.delete(position, length);
  }

  /**
   * Applies operations of others, or of our own log after it was read back. All or none: if one
   * breaks a rule, it refuses them before anything changes. Skips what is already here.
   */
  apply(ops: readonly TextOp[]): TextApplied {
    const only = ops.length === 1 ? ops[0] : undefined;
    // Nearly every batch has one operation: one more character after the author's last one. These
    // tests are all that `validate.ts` would check for it.
    if (only?.type === 'insert' && only.text.length === 1 && this.#extras === undefined && isChained(only)) {
      const { tree } = this;
      const { text } = only;
      const { replicaId, counter } = only.id;
      const agent = tree.agents.get(replicaId);
      // Nothing is known at or after the counter, so this is neither a repeat nor a clash.
      if (agent?.end === counter && counter < counterMax && !isSurrogate(text.charCodeAt(0))) {
        const run = agent.find(counter - 1);
        const from = run < 0 ? 0 : tree.blocks.startOf(run) + (tree.runs.visible[run] as number);
        if (run >= 0 && tree.append(run, text)) {
          // Not written as one literal inside the other: until the code is compiled, V8 makes those
          // slowly.
          this.#changes.insert(from, text);
          return { ok: true, changes: this.#changes.finish() };
        }
      }
    }
    const reason = this.refuse(ops);
    if (reason !== undefined) return { ok: false, reason };
    const changes = this.#changes;
    let redraw: Redraw | undefined;
    for (let i = 0; i < ops.length; i++) {
      const op = ops[i] as TextOp;
      switch (op.type) {
        case 'insert':
        case 'delete':
          applyEdit(this.tree, op, changes);
          break;
        case 'mark':
        case 'restore':
        case 'unknown':
          this.#withExtras().apply(op, (redraw ??= new Redraw()));
          break;
        default:
          assertNever(op);
      }
    }
    const marks = redraw?.finish();
    if (marks === undefined || marks.length === 0) return { ok: true, changes: changes.finish() };
    return { ok: true, changes: changes.finish(), marks };
  }

  /**
   * Marks `[from, to)` with `value` under `name`; null removes the mark. If an end lies inside a
   * surrogate pair, the whole pair is marked. Needs `TextOptions.stamp`.
   */
  localMark(from: number, to: number, name: string, value: Value, expand?: Expand): readonly TextOp[] {
    const span = this.spanToMark(from, to, name, value, expand);
    return span === undefined ? [] : this.localMarkSpan(span.start, span.end, name, value);
  }

  /** The ends that `localMark` would choose; `undefined` for an empty range. */
  spanToMark(
    from: number,
    to: number,
    name: string,
    value: Value,
    expand = expandOf(name, this.#options.expand),
  ): Pick<MarkOp, 'start' | 'end'> | undefined {
    assertInside(to, this.length);
    assertInside(from, to);
    if (from === to) return undefined;
    const restores = this.#extras?.restores;
    return spanOver(
      this.tree,
      restores,
      snap(this.tree, from),
      snap(this.tree, to, -1),
      expand,
      value === null,
    );
  }

  /** Marks everything from one known position to another. */
  localMarkSpan(
    start: RelativePosition,
    end: RelativePosition,
    name: string,
    value: Value,
  ): readonly TextOp[] {
    const { stamp } = this.#options;
    assert(stamp !== undefined, 'a text that is marked is given stamps');
    assert(name.length > 0 && utf8(name).length <= markNameBytesMax, 'a mark has a name, and no long one');
    const extras = this.#withExtras();
    const wellFormed = name.toWellFormed();
    const id = opId(this.#local.agent.replicaId, this.#local.draw(1));
    const written = { name: wellFormed, value: storable(value) };
    const overwritten = extras.marks.latestIn(start, end, wellFormed);
    const stamped = { type: 'mark', id, start, end, ...written, stamp: stamp(overwritten?.stamp) } as const;
    const follows =
      overwritten !== undefined && isLastHybridTime(overwritten.stamp) ? overwritten.id : undefined;
    const op: TextOp = follows === undefined ? stamped : { ...stamped, follows };
    extras.apply(op);
    return [op];
  }

  /** Inserts text with its own marks and none of those around it. */
  localInsertMarked(position: number, pieces: readonly MarkedText[]): readonly TextOp[] {
    return insertMarked(this, position, pieces);
  }

  /**
   * Inserts deleted text again where it was. The characters are new, and the operation says which
   * old one each replaces, so marks and relative positions follow. It leaves out what is already
   * shown because somebody else has restored it.
   */
  localRestore(deleted: readonly KnownText[]): readonly TextOp[] {
    const restored = restoreText(this.tree, this.#local, this.#extras?.restores, deleted);
    if (restored === undefined) return [];
    this.#withExtras().apply(restored.restore);
    return [...restored.inserts, restored.restore];
  }

  /** The marks of the character at `0 <= index < length`. */
  marksAt(index: number): MarkSet {
    assert(Number.isInteger(index) && index >= 0 && index < this.length, 'a character of the text');
    return this.#extras?.marks.marksAt(index) ?? noMarks;
  }

  /** All of `[from, to)`, split wherever the marks change. */
  spans(from = 0, to: number = this.length): readonly MarkSpan[] {
    const [start, end] = [this.#clamped(from), this.#clamped(to)];
    if (this.#extras !== undefined) return this.#extras.marks.spans(start, end);
    return start < end ? [{ from: start, to: end, marks: noMarks }] : [];
  }

  /** The marks that text typed at `0 <= position <= length` would have. */
  insertedMarks(position: number): MarkSet {
    assertInside(position, this.length);
    return this.#extras?.marks.insertedMarks(snap(this.tree, position)) ?? noMarks;
  }

  /** The reason why `apply` would refuse `ops`. Changes nothing. */
  refuse(ops: readonly TextOp[]): string | undefined {
    return this.#validator.refuse(ops);
  }

  /**
   * The position before (`assoc` 1) or after (-1) the character that is there now. Inside a pair, it is the
   * position before the pair.
   */
  relativePosition(index: number, assoc: -1 | 1): RelativePosition {
    assertInside(index, this.length);
    const at = snap(this.tree, index) + (assoc === 1 ? 0 : -1);
    if (at < 0 || at === this.length) return { id: null, assoc };
    const { tree } = this;
    const run = tree.blocks.locate(at);
    return { id: tree.idAt(run, at - tree.blocks.cursorStart), assoc };
  }

  /**
   * Where `position` is now. If its character is deleted, where that was; `undefined` if it is
   * unknown here.
   */
  indexOf(position: RelativePosition): number | undefined {
    const { assoc } = position;
    if (position.id === null) return assoc === 1 ? this.length : 0;
    const id = this.#extras?.restores.current(position.id) ?? position.id;
    const { agents, blocks, runs } = this.tree;
    const run = agents.find(id.replicaId, id.counter);
    if (run < 0) return undefined;
    const at = blocks.startOf(run);
    if (runs.visible[run] === 0) return at;
    return snap(this.tree, at + id.counter - (runs.start[run] as number) + (assoc === 1 ? 0 : 1), assoc);
  }

  #withExtras(): Extras {
    return (this.#extras ??= new Extras(this.tree));
  }
}

// Not a static field: its initializer would keep the class in bundles that never use it.
const kept = /* @__PURE__ */ new Text('' as ReplicaId, { next: 0 });
