/** The operations of the sets. SPEC.md has the rules, docs/protocols/values.md the bytes. */
import type { OpId } from '../context.ts';
import type { Value } from '../value.ts';

/** Uses one counter, like every operation here. */
export interface AddOp {
  readonly type: 'add';
  readonly id: OpId;
  readonly value: Value;
}

/** 2P-Set: `value` is removed for good. */
export interface RemoveOp {
  readonly type: 'remove';
  readonly id: OpId;
  readonly value: Value;
}

/**
 * OR-Set: removes the additions `dots`, at least one, which its author had seen. Other additions of
 * the same values stay.
 */
export interface RemoveDotsOp {
  readonly type: 'remove';
  readonly id: OpId;
  readonly dots: readonly OpId[];
}

/** An operation of a `GSet`. */
export type GSetOp = AddOp;
/** An operation of a `TwoPhaseSet`. */
export type TwoPhaseSetOp = AddOp | RemoveOp;
/** An operation of an `ORSet`. */
export type ORSetOp = AddOp | RemoveDotsOp;

/** `value` is now in the set, or no longer is. */
export interface SetChange {
  readonly type: 'added' | 'removed';
  readonly value: Value;
}
