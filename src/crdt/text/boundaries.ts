/**
 * Which marks apply where. A mark covers everything between two positions, so the marks of a text change only
 * where some mark begins or ends. These positions are kept in text order, each with the marks that apply from
 * there to the next. A character that is typed later has no entry here, but still has marks: those of the
 * position before it.
 *
 * Peritext (Litt, Lim, Kleppmann, van Hardenberg 2022, section 4) keeps every operation at every position
 * that it covers, and compares them on reading. Here a position keeps only the winning one, since an
 * operation that has lost once has lost for good.
 */
import { lastWhere } from '../../base/search.ts';
import type { MarkOrder } from './mark-order.ts';
import type { MarkOp } from './messages.ts';
import { comparePoints, indexOfPoint } from './points.ts';
import type { Point } from './points.ts';
import type { RunTree } from './run-tree.ts';

/** By name: the operation that counts. It may be one that removed a mark. */
export type Winners = ReadonlyMap<string, MarkOp>;

export interface Boundary {
  readonly point: Point;
  readonly winners: Winners;
}

interface OwnBoundary extends Boundary {
  readonly winners: Map<string, MarkOp>;
}

export class Boundaries {
  readonly #tree: RunTree;
  readonly #order: MarkOrder;
  readonly #list: OwnBoundary[] = [];

  constructor(tree: RunTree, order: MarkOrder) {
    this.#tree = tree;
    this.#order = order;
  }

  get list(): readonly Boundary[] {
    return this.#list;
  }

  /**
   * `op` applies from `start` to `end` wherever it wins, and nowhere if `end` does not come after
   * `start`.
   */
  cover(start: Point, end: Point, op: MarkOp): void {
    if (comparePoints(this.#tree, start, end) >= 0) return;
    const from = this.#ensure(start);
    const to = this.#ensure(end);
    for (let i = from; i < to; i++) {
      const { winners } = this.#list[i] as OwnBoundary;
      const known = winners.get(op.name);
      if (known === undefined || this.#order.isLater(op, known)) winners.set(op.name, op);
    }
  }

  /** The index in `list` of the last position at or before `point`; -1 if `point` is before all of them. */
  slotOf(point: Point): number {
    return lastWhere(
      this.#list.length,
      at => comparePoints(this.#tree, (this.#list[at] as Boundary).point, point) <= 0,
    );
  }

  /**
   * The last position with at most `index` characters shown before it. The character at `index` has its
   * marks.
   */
  slotAt(index: number): number {
    return lastWhere(
      this.#list.length,
      at => indexOfPoint(this.#tree, (this.#list[at] as Boundary).point) <= index,
    );
  }

  /** The index of `point` in the list. If it is missing, it is added. */
  #ensure(point: Point): number {
    const slot = this.slotOf(point);
    const before = this.#list[slot];
    if (before !== undefined && comparePoints(this.#tree, before.point, point) === 0) return slot;
    this.#list.splice(slot + 1, 0, { point, winners: new Map(before?.winners) });
    return slot + 1;
  }
}
