/**
 * The Replicated Growable Array (Roh, Jeon, Kim, Lee 2011), as Shapiro et al. 2011 specify it in section
 * 3.5.1. An index means something else at each replica, so an insert names the element that it follows.
 * Elements that follow the same one stand in descending order of their timestamps. A deleted element stays as
 * a tombstone, because a concurrent insert may name it.
 *
 * Runs that are inserted backwards at one position can interleave (Kleppmann et al. 2019). `Text` is Fugue,
 * which avoids that.
 *
 * Departures: timestamps are Lamport times, where Roh et al. derive theirs from vector clocks, and their update
 * operation is left out. Elements are in a plain array, without the paper's hash table, so an edit takes linear time.
 */
import { checkType } from '../../base/arguments.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { compareLamportTime, LamportClock, type LamportTime } from '../../clocks/lamport-clock.ts';
import { counterMax } from '../../base/limits.ts';
import { immutable, storable, valueKey, type Value } from '../value.ts';

/** An element's timestamp is its id. `after` is null at the start of the list. */
export type RGAOp =
  | {
      readonly type: 'insert';
      readonly id: LamportTime;
      readonly after: LamportTime | null;
      readonly value: Value;
    }
  | { readonly type: 'delete'; readonly id: LamportTime };

interface Element {
  readonly id: LamportTime;
  readonly value: Value;
  isDeleted: boolean;
}

const keyOf = ({ time, replicaId }: LamportTime): string => `${String(time)} ${replicaId}`;

/** A sequence CRDT that orders concurrent inserts by their timestamps. */
export class RGA {
  readonly #clock: LamportClock;
  /** In list order, with tombstones. */
  readonly #elements: Element[] = [];

  /** After a restart, apply the replica's earlier operations before it edits. */
  constructor(replicaId: ReplicaId) {
    checkType('replicaId', replicaId, 'string');
    this.#clock = new LamportClock(replicaId);
  }

  get length(): number {
    return this.#visible().length;
  }
  toArray(): Value[] {
    return this.#visible().map(({ value }) => immutable(value));
  }
  /** The timestamp of the element at `index`. */
  idAt(index: number): LamportTime | undefined {
    return this.#visible()[index]?.id;
  }

  /** Inserts here, and returns the operations for the other replicas. */
  localInsert(index: number, values: readonly Value[]): readonly RGAOp[] {
    this.#checkRange(index, 0);
    if (!Array.isArray(values)) throw new TypeError('localInsert(index, values) takes an array of values');
    let after = this.idAt(index - 1) ?? null;
    return values.map(storable).map(value => {
      const op: RGAOp = { type: 'insert', id: this.#clock.tick(), after, value };
      this.#integrate(op);
      after = op.id;
      return op;
    });
  }
  /** Deletes here, and returns the operations for the other replicas. */
  localDelete(index: number, count: number): readonly RGAOp[] {
    this.#checkRange(index, count);
    const deleted = this.#visible().slice(index, index + count);
    for (const element of deleted) element.isDeleted = true;
    return deleted.map(({ id }) => ({ type: 'delete', id }));
  }

  /** Applies all or none, and skips what is already here. An operation ahead of its cause is refused. */
  apply(ops: readonly RGAOp[]): { readonly ok: true } | { readonly ok: false; readonly reason: string } {
    const known = new Map(this.#elements.map(({ id, value }) => [keyOf(id), value]));
    for (const op of ops) {
      const cause = op.type === 'insert' ? op.after : op.id;
      if (cause !== null && !known.has(keyOf(cause)))
        return { ok: false, reason: 'an operation that came before its cause' };
      if (op.type === 'delete') continue;
      // Each tick is an insert, so no honest time is far ahead. One near the limit would leave the clock none.
      if (!Number.isInteger(op.id.time) || op.id.time <= (cause?.time ?? 0) || op.id.time > counterMax / 2)
        return { ok: false, reason: 'a timestamp that is out of range, or not later than its cause' };
      const same = known.get(keyOf(op.id));
      if (same !== undefined && valueKey(same) !== valueKey(op.value))
        return { ok: false, reason: 'another value under a known timestamp: two replicas have one id' };
      known.set(keyOf(op.id), op.value);
    }
    for (const op of ops) this.#integrate(op);
    return { ok: true };
  }

  #integrate(op: RGAOp): void {
    const elements = this.#elements;
    const same = elements[this.#indexOf(op.id)];
    if (same !== undefined) same.isDeleted ||= op.type === 'delete';
    if (same !== undefined || op.type === 'delete') return;
    this.#clock.observe(op.id.time, Infinity);
    let at = op.after === null ? 0 : this.#indexOf(op.after) + 1;
    // Skips the later siblings. All that follows one of them is later still, and is skipped with it.
    while (compareLamportTime(elements[at]?.id ?? op.id, op.id) > 0) at++;
    elements.splice(at, 0, { id: op.id, value: storable(op.value), isDeleted: false });
  }
  #indexOf(id: LamportTime): number {
    return this.#elements.findIndex(element => compareLamportTime(element.id, id) === 0);
  }
  #visible(): readonly Element[] {
    return this.#elements.filter(({ isDeleted }) => !isDeleted);
  }
  #checkRange(index: number, count: number): void {
    if (![index, count].every(n => Number.isInteger(n) && n >= 0) || index + count > this.length)
      throw new RangeError(`Index ${index} and count ${count} do not fit a list of length ${this.length}.`);
  }
}
