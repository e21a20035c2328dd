/**
 * Logoot (Weiss, Urso and Molli 2009): a list in which each element has a position from a dense order, and
 * the list is its elements sorted. Nothing refers to a neighbour, so a deleted element leaves no tombstone.
 * The price is a position on every element, and that two runs inserted at one position at once interleave
 * (Kleppmann et al. 2019). `List` and `Text` have neither problem.
 */
import type { VectorClock } from '../../clocks/vector-clock.ts';
import type { Applied, Context, OpId } from '../context.ts';
import { ListChanges } from '../list/changes.ts';
import type { ListChange } from '../list/messages.ts';
import { drawId, refuseId, SeenThen } from '../log-order.ts';
import { immutable, storable, type Value } from '../value.ts';
import { Elements } from './elements.ts';
import { digitBase, positionBetween, type Position } from './position.ts';

/** Each uses one counter. An insert's position ends with its own id. */
export type LogootOp = {
  readonly id: OpId;
  /**
   * How many counters the author spent on other values since its previous operation on this list.
   * It tells such a gap from a missing operation. Absent in operations of format version 1.
   */
  readonly skipped?: number;
  readonly position: Position;
} & ({ readonly type: 'insert'; readonly value: Value } | { readonly type: 'delete' });

/** A sequence CRDT with dense position identifiers instead of tombstones. */
export class Logoot {
  /** The state itself, for the codec. */
  readonly elements = new Elements();
  /** Each replica's first counter that is not applied. Without it a repeated insert would undo a delete. */
  readonly seen: VectorClock = new Map();
  readonly #context: Context;

  constructor(context: Context) {
    this.#context = context;
  }

  get length(): number {
    return this.elements.length;
  }
  toArray(): Value[] {
    return Array.from(this.elements, ({ value }) => immutable(value));
  }
  positionAt(index: number): Position | undefined {
    return this.elements.at(index)?.position;
  }

  localInsert(index: number, values: readonly Value[]): readonly LogootOp[] {
    this.#checkRange(index, 0);
    let left = this.positionAt(index - 1) ?? [];
    const right = this.positionAt(index) ?? [];
    return values.map(storable).map(value => {
      const { id, skipped } = this.#drawId();
      const position = (left = positionBetween(left, right, id));
      this.elements.add({ position, value });
      return { type: 'insert', id, skipped, position, value };
    });
  }
  localDelete(index: number, count: number): readonly LogootOp[] {
    this.#checkRange(index, count);
    return Array.from({ length: count }, () => {
      const position = this.positionAt(index) as Position;
      this.elements.remove(position);
      return { type: 'delete', ...this.#drawId(), position };
    });
  }

  /** Applies all or none, and skips what is already here. An operation ahead of its causes is refused. */
  apply(ops: readonly LogootOp[]): Applied<ListChange> {
    const seen = new SeenThen(this.seen);
    const fresh: LogootOp[] = [];
    for (const op of ops) {
      const reason = refuseId(op.id) ?? (seen.has(op.id) ? undefined : refuseOp(op, seen));
      if (reason !== undefined) return { ok: false, reason };
      if (seen.has(op.id)) continue;
      seen.add(op.id);
      fresh.push(op);
    }
    const changes = new ListChanges();
    for (const op of fresh) {
      const { id, position } = op;
      this.seen.set(id.replicaId, id.counter + 1);
      if (op.type === 'insert')
        changes.insert(this.elements.add({ position, value: op.value }), [immutable(op.value)]);
      else {
        const index = this.elements.remove(position);
        if (index !== undefined) changes.delete(index, 1);
      }
    }
    return { ok: true, changes: changes.finish() };
  }

  #drawId(): { id: OpId; skipped: number } {
    const unseen = this.seen.get(this.#context.replicaId) ?? 0;
    const id = drawId(this.#context, unseen);
    this.seen.set(id.replicaId, id.counter + 1);
    return { id, skipped: id.counter - unseen };
  }
  #checkRange(index: number, count: number): void {
    if (![index, count].every(n => Number.isInteger(n) && n >= 0) || index + count > this.length)
      throw new RangeError(`Index ${index} and count ${count} do not fit a list of length ${this.length}.`);
  }
}

function refuseOp(
  { type, id, skipped = id.counter, position }: LogootOp,
  seen: SeenThen,
): string | undefined {
  const last = position.at(-1);
  const hasDigits = position.every(({ digit }) => Number.isInteger(digit) && digit >= 0 && digit < digitBase);
  if (last === undefined || last.digit === 0 || !hasDigits) return 'malformed position';
  if (type === 'insert' && (last.replicaId !== id.replicaId || last.counter !== id.counter))
    return 'the position of another insert';
  const causes = type === 'insert' ? position.slice(0, -1) : position;
  const previous = { ...id, counter: id.counter - skipped - 1 };
  return seen.has(previous) && causes.every(cause => refuseId(cause) === undefined && seen.has(cause))
    ? undefined
    : 'an operation that came before its cause';
}
