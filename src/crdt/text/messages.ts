/**
 * The operations of a text, and what applying them changed. See SPEC.md beside the engine for the
 * rules and docs/protocols/text-operations.md for the bytes.
 */
import type { HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import type { OpId } from '../context.ts';
import type { Value } from '../value.ts';

/**
 * `insert`: `text` becomes the characters `id`, `id + 1`, … The first hangs on `parent` at `side`
 * (Fugue; `null` is the root, always `right`), and each further one is the right child of the one
 * before.
 */
export interface InsertOp {
  readonly type: 'insert';
  readonly id: OpId;
  readonly parent: OpId | null;
  readonly side: 'left' | 'right';
  /**
   * Non-empty, well-formed UTF-16. Its length in code units is how many counters the operation
   * uses.
   */
  readonly text: string;
}

/**
 * `delete`: characters `target`, `target + 1`, … (`length` of them) become tombstones. Uses
 * `length` counters.
 */
export interface DeleteOp {
  readonly type: 'delete';
  readonly id: OpId;
  readonly target: OpId;
  readonly length: number;
}

/**
 * `mark`: everything between `start` and `end` has `value` under `name`, or nothing if `value` is
 * null, unless a later stamp says otherwise (Peritext). Uses one counter.
 */
export interface MarkOp {
  readonly type: 'mark';
  readonly id: OpId;
  /** `id` null: from the start of the text. */
  readonly start: RelativePosition;
  /** `id` null: to the end of the text, including whatever is typed there later. */
  readonly end: RelativePosition;
  /** Each name is a separate register. Comments that overlap have different names, `comment:ID`. */
  readonly name: string;
  readonly value: Value;
  readonly stamp: HybridTime;
  /**
   * Only for a mark with the last possible stamp: the highest such mark that it was written over,
   * if any.
   */
  readonly follows?: OpId;
}

/**
 * `restore`: the characters just before `id`, by the same author, replace those of `ranges`, one
 * after the other. From now on, anything that names a deleted character means the new one. Uses one
 * counter.
 */
export interface RestoreOp {
  readonly type: 'restore';
  readonly id: OpId;
  readonly ranges: readonly IdRange[];
}

/**
 * An operation of a newer version. It is kept and passed on, but has no effect here. Uses
 * `counters` counters, >= 1.
 */
export interface UnknownOp {
  readonly type: 'unknown';
  readonly id: OpId;
  /** The number of its type in bytes. */
  readonly kind: number;
  readonly counters: number;
  readonly bytes: Uint8Array;
}

/** Operations that neither insert nor delete. They are rare, and kept beside the text. */
export type ExtensionOp = MarkOp | RestoreOp | UnknownOp;

/** An operation of a `Text`. */
export type TextOp = InsertOp | DeleteOp | ExtensionOp;

/** The `length` (>= 1) characters from `target` on. */
export interface IdRange {
  readonly target: OpId;
  readonly length: number;
}

/**
 * Where speed matters, operations are only made here. V8 gives the objects of each literal in the
 * source their own shape, and code that meets more than four shapes looks every field up by name.
 */
export function insertOp(id: OpId, parent: OpId | null, side: InsertOp['side'], text: string): InsertOp {
  return { type: 'insert', id, parent, side, text };
}

export function deleteOp(id: OpId, target: OpId, length: number): DeleteOp {
  return { type: 'delete', id, target, length };
}

/**
 * One visible change, in UTF-16 code units of the text just before it: `[from, to)` became
 * `insert`. Lists of changes are in the order in which they happened, and each refers to the text
 * after the ones before it.
 */
export interface TextChange {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/**
 * A position between two characters that survives edits: just after (`assoc` -1) or just before (`assoc` 1)
 * the character `id`. If `id` is null, it is the start of the text (-1) or its end (1).
 */
export interface RelativePosition {
  readonly id: OpId | null;
  readonly assoc: -1 | 1;
}

/** `[from, to)` of the current text may look different, because its marks changed. */
export interface MarkChange {
  readonly from: number;
  readonly to: number;
}

/**
 * `marks`: what to redraw beside `changes`, in order and without touching each other. Absent if
 * there is nothing.
 */
export type TextApplied =
  | { readonly ok: true; readonly changes: readonly TextChange[]; readonly marks?: readonly MarkChange[] }
  | { readonly ok: false; readonly reason: string };
