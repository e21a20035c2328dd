/**
 * A set from which a value can be removed once, for good (2P-Set; Shapiro et al. 2011, section
 * 3.3.2): one set of values added and one of values removed, each of which only grows. Removal
 * wins, and what was removed cannot come back; for values that may come back, use the OR-Set beside
 * it.
 *
 * Departures: a removed value leaves the set of added ones, so the state holds it once. And a
 * removal needs no earlier addition, so the order of arrival makes no difference.
 */
import { assertNever } from '../../base/assert.ts';
import type { Applied, Context } from '../context.ts';
import { drawId, refuseId } from '../log-order.ts';
import { storable, valueKey, type Value } from '../value.ts';
import { Elements, type Element } from './elements.ts';
import type { SetChange, TwoPhaseSetOp } from './messages.ts';

/** A set to which a removed element cannot be added again. */
export class TwoPhaseSet {
  /** The state itself, for the codec. Invariant: no value is in both. */
  readonly present: Elements<Element>;
  readonly removed: Elements<Element>;
  readonly #context: Context;
  /** From the first removal by a hash on: every member, and maybe former ones. */
  #byErasedName: Map<string, Value> | undefined = undefined;

  constructor(context: Context, present = new Elements(), removed = new Elements()) {
    this.#context = context;
    this.present = present;
    this.removed = removed;
  }

  get size(): number {
    return this.present.size;
  }

  has(value: Value): boolean {
    return this.present.has(valueKey(value));
  }

  /** Whether `value` was removed, so that it cannot be added. */
  wasRemoved(value: Value): boolean {
    if (this.removed.size === 0) return false;
    const erased = this.#context.erasedNameOf?.(value);
    return this.removed.has(valueKey(value)) || (erased !== undefined && this.removed.has(valueKey(erased)));
  }

  /** In the order of their encodings, the same on every replica. */
  values(): readonly Value[] {
    return this.present.values();
  }

  /** No operation if `value` is already here or was removed. */
  localAdd(value: Value): readonly TwoPhaseSetOp[] {
    return this.has(value) || this.wasRemoved(value) ? [] : this.#make('add', value);
  }

  /** No operation if `value` is not here. */
  localRemove(value: Value): readonly TwoPhaseSetOp[] {
    return this.has(value) ? this.#make('remove', value) : [];
  }

  /** The reason why `apply` would refuse `ops`. Changes nothing. */
  refuse(ops: readonly TwoPhaseSetOp[]): string | undefined {
    for (const { id } of ops) {
      const reason = refuseId(id);
      if (reason !== undefined) return reason;
    }
    return undefined;
  }

  /** Applies all or none, and skips what is already here. */
  apply(ops: readonly TwoPhaseSetOp[]): Applied<SetChange> {
    const reason = this.refuse(ops);
    if (reason !== undefined) return { ok: false, reason };
    const changes: SetChange[] = [];
    for (const { type, value } of ops) {
      const key = valueKey(value);
      switch (type) {
        case 'add':
          if (this.present.has(key) || this.wasRemoved(value)) break;
          this.present.add(key, { value });
          this.#index(value);
          changes.push({ type: 'added', value });
          break;
        case 'remove':
          if (this.removed.has(key)) break;
          this.removed.add(key, { value });
          for (const member of this.#membersNamed(value)) {
            this.present.delete(valueKey(member));
            changes.push({ type: 'removed', value: member });
          }
          break;
        default:
          assertNever(type);
      }
    }
    return { ok: true, changes };
  }

  /**
   * A removal that an erasure has carried over names its member by a hash. The set may have both: the hash from the
   * same carrier, and the member from a device that had not seen the removal.
   */
  #membersNamed(name: Value): Value[] {
    if (this.#context.erasedNameOf?.(name) !== name) return this.has(name) ? [name] : [];
    if (this.#byErasedName === undefined) {
      this.#byErasedName = new Map();
      for (const value of this.values()) this.#index(value);
    }
    const member = this.#byErasedName.get(name);
    return (member === undefined ? [name] : [name, member]).filter(value => this.has(value));
  }
  #index(value: Value): void {
    const name = this.#byErasedName && this.#context.erasedNameOf?.(value);
    if (name !== undefined && name !== value) this.#byErasedName?.set(name, value);
  }

  #make(type: TwoPhaseSetOp['type'], value: Value): readonly TwoPhaseSetOp[] {
    const ops: readonly TwoPhaseSetOp[] = [{ type, id: drawId(this.#context, 0), value: storable(value) }];
    this.apply(ops);
    return ops;
  }
}
