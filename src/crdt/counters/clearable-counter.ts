/**
 * A counter of a document, which is cleared when its key is removed. A clear that just counts back
 * what is shown is wrong: if two replicas clear at once, both count back, and the counter ends
 * below zero.
 *
 * So a clear names what it has seen: for each replica, how far its two sums had come. Sums only
 * grow, and a later clear has seen at least as much. So only the highest seen sums need to be
 * remembered, in whatever order clears come. The value is what was counted beyond them.
 */
import { assert } from '../../base/assert.ts';
import { isId, type ReplicaId } from '../../base/ids.ts';
import type { Applied, Context, OpId } from '../context.ts';
import { drawId, refuseId } from '../log-order.ts';
import type { CounterChange, PNCounterOp } from './messages.ts';
import { PNCounter } from './pn-counter.ts';

/** How far one replica's two sums had come. At least one is above 0. */
export interface ObservedSums {
  readonly replicaId: ReplicaId;
  readonly increments: number;
  readonly decrements: number;
}

/**
 * `clear`: removes what was counted up to `seen`, which rises by replica id and is never empty.
 * Uses one counter.
 */
export interface CounterClearOp {
  readonly type: 'clear';
  readonly id: OpId;
  readonly seen: readonly ObservedSums[];
}

/** An operation of a `ClearableCounter`. */
export type ClearableCounterOp = PNCounterOp | CounterClearOp;

/** A PN-Counter that can be reset without losing concurrent changes. */
export class ClearableCounter {
  readonly counter: PNCounter;
  /** The highest sums that any clear has seen. */
  readonly floors: Map<ReplicaId, ObservedSums>;
  readonly #context: Context;
  /**
   * The exact value. It is counted on first use and after a clear, and then kept: adding it up
   * visits every replica that ever counted.
   */
  #sum: bigint | undefined = undefined;

  constructor(
    context: Context,
    counter = new PNCounter(context),
    floors = new Map<ReplicaId, ObservedSums>(),
  ) {
    this.#context = context;
    this.counter = counter;
    this.floors = floors;
  }

  /** Exact while it is a safe integer; beyond that, the end of the safe range. */
  get value(): number {
    const sum = (this.#sum ??= this.#count());
    return Number(sum > most ? most : sum < -most ? -most : sum);
  }

  /** How much more this replica can ever count up and down. */
  get room(): { readonly increments: number; readonly decrements: number } {
    return this.counter.room;
  }

  /** `amount`: whole, not 0, within `room`; negative to count down. */
  localAdd(amount: number): readonly ClearableCounterOp[] {
    assert(
      Number.isSafeInteger(amount) && amount !== 0,
      `counter.add() takes a whole number other than 0; got ${String(amount)}`,
    );
    return this.#keepingSum([this.#context.replicaId], () =>
      amount > 0 ? this.counter.localIncrement(amount) : this.counter.localDecrement(-amount),
    );
  }

  /** Clears everything that was counted so far, by anyone. What others count meanwhile stays. */
  localClear(): readonly ClearableCounterOp[] {
    const seen: ObservedSums[] = [];
    for (const [replicaId, { increments, decrements }] of this.counter.tally.shares) {
      const floor = this.floors.get(replicaId);
      if (increments > (floor?.increments ?? 0) || decrements > (floor?.decrements ?? 0))
        seen.push({ replicaId, increments, decrements });
    }
    if (seen.length === 0) return [];
    seen.sort((a, b) => (a.replicaId < b.replicaId ? -1 : 1));
    const id = drawId(this.#context, this.counter.tally.shareOf(this.#context.replicaId).next);
    const op: CounterClearOp = { type: 'clear', id, seen };
    this.#clear(op);
    return [op];
  }

  refuse(ops: readonly ClearableCounterOp[]): string | undefined {
    for (const op of ops) {
      const reason = op.type === 'clear' ? (refuseId(op.id) ?? refuseSeen(op.seen)) : undefined;
      if (reason !== undefined) return reason;
    }
    return this.counter.refuse(counts(ops));
  }

  /** Applies all or none, and skips what is already here. */
  apply(ops: readonly ClearableCounterOp[]): Applied<CounterChange> {
    const reason = this.refuse(ops);
    if (reason !== undefined) return { ok: false, reason };
    const before = this.value;
    const authors = new Set(ops.map(({ id }) => id.replicaId));
    const applied = this.#keepingSum(authors, () => this.counter.apply(counts(ops)));
    assert(applied.ok, 'what was checked is applied');
    for (const op of ops) if (op.type === 'clear') this.#clear(op);
    const { value } = this;
    return { ok: true, changes: value === before ? [] : [{ value }] };
  }

  #clear({ seen }: CounterClearOp): void {
    for (const { replicaId, increments, decrements } of seen) {
      const floor = this.floors.get(replicaId);
      this.floors.set(replicaId, {
        replicaId,
        increments: Math.max(increments, floor?.increments ?? 0),
        decrements: Math.max(decrements, floor?.decrements ?? 0),
      });
    }
    this.#sum = undefined;
  }

  /** Runs `count`, in which only `authors` count further. */
  #keepingSum<T>(authors: Iterable<ReplicaId>, count: () => T): T {
    const shown = () => {
      let sum = 0n;
      for (const author of authors) sum += this.#shownOf(author);
      return sum;
    };
    const before = shown();
    const result = count();
    if (this.#sum !== undefined) this.#sum += shown() - before;
    return result;
  }

  #count(): bigint {
    let sum = 0n;
    for (const replicaId of this.counter.tally.shares.keys()) sum += this.#shownOf(replicaId);
    return sum;
  }

  /** What `replicaId` counted and nobody has cleared. */
  #shownOf(replicaId: ReplicaId): bigint {
    const { increments, decrements } = this.counter.tally.shareOf(replicaId);
    const floor = this.floors.get(replicaId);
    // If a clear claims more than was counted, it clears only what was counted.
    const up = Math.max(0, increments - (floor?.increments ?? 0));
    return BigInt(up) - BigInt(Math.max(0, decrements - (floor?.decrements ?? 0)));
  }
}

const most = BigInt(Number.MAX_SAFE_INTEGER);

function counts(ops: readonly ClearableCounterOp[]): readonly PNCounterOp[] {
  return ops.filter(op => op.type !== 'clear');
}

function refuseSeen(seen: readonly ObservedSums[]): string | undefined {
  let last = '';
  for (const { replicaId, increments, decrements } of seen) {
    if (!isId(replicaId) || replicaId <= last) return 'malformed clear';
    last = replicaId;
    const inRange = [increments, decrements].every(sum => Number.isSafeInteger(sum) && sum >= 0);
    if (!inRange || increments + decrements === 0) return 'amount out of range';
  }
  return seen.length > 0 ? undefined : 'malformed clear';
}
