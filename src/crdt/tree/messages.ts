/**
 * The operations of a tree, and what applying them changed. See SPEC.md for the rules and
 * docs/protocols/tree.md for the bytes. Each takes one counter. A node is named by the id of the operation
 * that created it, for ever. A slot is a position with a permanent id, and siblings are ordered by their
 * slots.
 */
import type { HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import type { OpId } from '../context.ts';
import type { InsertPosition } from '../text/gap.ts';
import type { Value } from '../value.ts';

/** What a node can be in: another node, the root, or the trash, which has the deleted nodes. */
export type Parent = OpId | 'root' | 'trash';

/**
 * `create`: the node `id` is created in `parent`, in the slot `id`. That is its position before every move.
 */
export interface TreeCreateOp {
  readonly type: 'create';
  readonly id: OpId;
  readonly parent: Exclude<Parent, 'trash'>;
  readonly place: InsertPosition;
}

/**
 * `move`: `node`, with everything in it, goes to `parent`, in the slot `id`, unless it would then
 * be inside itself.
 */
export interface TreeMoveOp {
  readonly type: 'move';
  readonly id: OpId;
  readonly stamp: HybridTime;
  readonly node: OpId;
  readonly parent: Parent;
  readonly place: InsertPosition;
}

/** `set`: `key` of `node` has `value`, or none, unless a later set says otherwise. */
export interface TreeSetOp {
  readonly type: 'set';
  readonly id: OpId;
  readonly stamp: HybridTime;
  readonly node: OpId;
  readonly key: string;
  readonly value?: Value;
}

/** An operation of a `Tree`. */
export type TreeOp = TreeCreateOp | TreeMoveOp | TreeSetOp;

/** The position of the `index`-th child of `parent`. */
export interface Spot {
  readonly parent: Parent;
  readonly index: number;
}

/**
 * One change. Lists of changes are in the order in which they happened, and a spot counts what is
 * there after the changes before it.
 */
export type TreeChange =
  /** `node` is taken out of `from` (null if it is new), then put into `to`. */
  | { readonly type: 'place'; readonly node: OpId; readonly from: Spot | null; readonly to: Spot }
  | { readonly type: 'set'; readonly node: OpId; readonly key: string; readonly value?: Value };

/** How many counters `ops` use: one each. */
export function countersOfTreeOps(ops: readonly TreeOp[]): number {
  return ops.length;
}
