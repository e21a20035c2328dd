/**
 * The state-based G-Set and 2P-Set (Shapiro, Preguiça, Baquero, Zawirski 2011, sections 3.3.1 and 3.3.2), and
 * an OR-Set. A merge is a union. Deleting a value would not last, since the next merge brings it back, so a
 * removal adds a tombstone to a second set that only grows.
 *
 * Section 3.3.5 gives the OR-Set only by operations. This is its plain state-based form, whose tombstones
 * stay for ever. `sets/or-set.ts` needs none.
 */
import { checkType } from '../../base/arguments.ts';
import { immutable, storable, valueKey, type Value } from '../value.ts';
import { checkState } from './check-state.ts';

/** What was added, and what was removed. */
export interface TwoPhaseSetState {
  readonly added: readonly Value[];
  readonly removed: readonly Value[];
}
/** One addition to an OR-Set. The replica and its count of additions are the unique tag. */
export type TaggedValue = readonly [value: Value, replica: string, count: number];
/** Every addition, and those that a removal has observed. */
export interface ORSetState {
  readonly added: readonly TaggedValue[];
  readonly removed: readonly TaggedValue[];
}

/** A state-based set that only grows. States may be merged late, twice and in any order. */
export class StateGSet {
  readonly #values = new Map<string, Value>();

  constructor(values: readonly Value[] = []) {
    this.merge(values);
  }

  /** A copy, to send or to store: the values. */
  get state(): readonly Value[] {
    return this.values();
  }
  has(value: Value): boolean {
    return this.#values.has(valueKey(value));
  }
  /** In an order that is the same at every replica. */
  values(): Value[] {
    return [...this.#values].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, value]) => immutable(value));
  }

  add(value: Value): void {
    this.merge([value]);
  }
  /** Takes the union. */
  merge(state: readonly Value[]): void {
    checkState(Array.isArray(state));
    for (const value of state.map(storable)) this.#values.set(valueKey(value), value);
  }
}

/** A state-based set from which a value can be removed once, for good. */
export class StateTwoPhaseSet {
  readonly #added = new StateGSet();
  readonly #removed = new StateGSet();

  /** A copy, to send or to store. */
  get state(): TwoPhaseSetState {
    return { added: this.#added.state, removed: this.#removed.state };
  }
  has(value: Value): boolean {
    return this.#added.has(value) && !this.#removed.has(value);
  }
  /** In an order that is the same at every replica. */
  values(): Value[] {
    return this.#added.values().filter(value => !this.#removed.has(value));
  }

  add(value: Value): void {
    this.#added.add(value);
  }
  /** Does nothing unless the value is in the set. */
  remove(value: Value): void {
    if (this.has(value)) this.#removed.add(value);
  }
  /** Takes the union of the additions, and that of the removals. */
  merge({ added, removed }: TwoPhaseSetState): void {
    checkState([added, removed].every(Array.isArray));
    this.#added.merge(added);
    this.#removed.merge(removed);
  }
}

/** A state-based set in which an addition wins over a concurrent removal: a 2P-Set of tagged values. */
export class StateORSet {
  readonly #replica: string;
  readonly #tagged = new StateTwoPhaseSet();

  /** `replica`: a name that no other replica has. After a restart, merge the stored state before adding. */
  constructor(replica: string) {
    checkType('replica', replica, 'string');
    this.#replica = replica;
  }

  /** A copy, to send or to store. */
  get state(): ORSetState {
    return this.#tagged.state as ORSetState;
  }
  has(value: Value): boolean {
    return this.#additionsOf(value).length > 0;
  }
  /** In an order that is the same at every replica. */
  values(): Value[] {
    return new StateGSet(this.#present().map(([value]) => value)).values();
  }

  add(value: Value): void {
    const count = this.state.added.filter(([, replica]) => replica === this.#replica).length;
    this.#tagged.add([value, this.#replica, count + 1]);
  }
  /** Removes the additions of this value that this replica has observed. */
  remove(value: Value): void {
    for (const addition of this.#additionsOf(value)) this.#tagged.remove(addition);
  }
  /** Takes the union of the additions, and that of the removals. */
  merge(state: ORSetState): void {
    this.#tagged.merge(state);
  }

  #present(): readonly TaggedValue[] {
    return this.#tagged.values() as unknown as readonly TaggedValue[];
  }
  #additionsOf(value: Value): readonly TaggedValue[] {
    const key = valueKey(value);
    return this.#present().filter(([added]) => valueKey(added) === key);
  }
}
