/**
 * A counter that only grows (G-Counter; Shapiro, Preguiça, Baquero, Zawirski 2011, "A comprehensive
 * study of convergent and commutative replicated data types", section 3.1.2). If everybody
 * overwrote one shared number, all but one of several concurrent counts would be lost.
 *
 * Departure: it is operation-based, like the counter of section 3.1.1. An operation says how much to
 * add, and its id makes a repeat harmless. `state-based/counters.ts` has the paper's form.
 */
import { assert } from '../../base/assert.ts';
import type { Applied, Context } from '../context.ts';
import { drawId } from '../log-order.ts';
import type { CounterChange, GCounterOp } from './messages.ts';
import { Tally } from './tally.ts';

/** A grow-only counter. */
export class GCounter {
  /** The state itself, for the codec. */
  readonly tally: Tally;
  readonly #context: Context;

  constructor(context: Context, tally = new Tally()) {
    this.#context = context;
    this.tally = tally;
  }

  /** Exact up to `Number.MAX_SAFE_INTEGER`; if more was counted, it is that number. */
  get value(): number {
    return this.tally.value;
  }

  /**
   * How much more this replica may count: everything that one replica ever counts stays within the
   * safe range.
   */
  get room(): number {
    return Number.MAX_SAFE_INTEGER - this.tally.shareOf(this.#context.replicaId).increments;
  }

  /** `amount`: whole, `1 <= amount <= room`. */
  localIncrement(amount = 1): readonly GCounterOp[] {
    assert(
      Number.isSafeInteger(amount) && amount > 0 && amount <= this.room,
      'the amount must be a whole number from 1 to `room`',
    );
    const id = drawId(this.#context, this.tally.shareOf(this.#context.replicaId).next);
    const ops: readonly GCounterOp[] = [{ type: 'increment', id, amount }];
    this.tally.apply(ops);
    return ops;
  }

  /** The reason why `apply` would refuse `ops`. Changes nothing. */
  refuse(ops: readonly GCounterOp[]): string | undefined {
    return this.tally.refuse(ops);
  }

  /** Applies all or none, and skips what is already here. */
  apply(ops: readonly GCounterOp[]): Applied<CounterChange> {
    return this.tally.apply(ops);
  }
}
