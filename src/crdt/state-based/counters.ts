/**
 * The state-based G-Counter and PN-Counter (Shapiro, Preguiça, Baquero, Zawirski 2011, "A comprehensive study
 * of convergent and commutative replicated data types", sections 3.1.2 and 3.1.3). A replica sends its whole
 * state. Adding received totals would count a repeated message twice, so each replica has an entry that only
 * it raises, and a merge takes the maximum of each.
 *
 * Departure: entries are keyed by name, where the paper has a vector of fixed length.
 */
import { checkType } from '../../base/arguments.ts';
import { checkState } from './check-state.ts';

/** By replica: how much it has counted. Plain data, which JSON can carry. */
export type GCounterState = Readonly<Record<string, number>>;
/** The G-Counter of increments, and that of decrements. */
export interface PNCounterState {
  readonly p: GCounterState;
  readonly n: GCounterState;
}

const isPlainObject = (value: unknown): boolean =>
  value instanceof Object && Object.getPrototypeOf(value) === Object.prototype;

function checkCount(count: number): void {
  checkType('a count', count, 'number');
  if (!Number.isSafeInteger(count) || count < 0)
    throw new RangeError(`a count is a whole number from 0 up; got ${String(count)}`);
}

/** A state-based counter that only grows. States may be merged late, twice and in any order. */
export class StateGCounter {
  readonly #replica: string;
  readonly #counts = new Map<string, number>();

  /** `replica`: a name that no other replica has. After a restart, merge the stored state before counting. */
  constructor(replica: string) {
    checkType('replica', replica, 'string');
    this.#replica = replica;
  }

  get value(): number {
    return [...this.#counts.values()].reduce((sum, count) => sum + count, 0);
  }
  /** A copy, to send or to store. */
  get state(): GCounterState {
    return Object.fromEntries(this.#counts);
  }

  increment(by = 1): void {
    checkCount(by);
    this.merge({ [this.#replica]: (this.#counts.get(this.#replica) ?? 0) + by });
  }
  /** Takes the maximum of each entry. */
  merge(state: GCounterState): void {
    checkState(isPlainObject(state));
    Object.values(state).forEach(checkCount);
    for (const [replica, count] of Object.entries(state))
      if (count > (this.#counts.get(replica) ?? 0)) this.#counts.set(replica, count);
  }
}

/** A state-based counter that goes up and down: the difference of two G-Counters. */
export class StatePNCounter {
  readonly #p: StateGCounter;
  readonly #n: StateGCounter;

  /** `replica`: a name that no other replica has. After a restart, merge the stored state before counting. */
  constructor(replica: string) {
    this.#p = new StateGCounter(replica);
    this.#n = new StateGCounter(replica);
  }

  get value(): number {
    return this.#p.value - this.#n.value;
  }
  /** A copy, to send or to store. */
  get state(): PNCounterState {
    return { p: this.#p.state, n: this.#n.state };
  }

  increment(by = 1): void {
    this.#p.increment(by);
  }
  decrement(by = 1): void {
    this.#n.increment(by);
  }
  /** Merges both G-Counters. */
  merge(state: PNCounterState): void {
    const { p, n } = state;
    checkState([p, n].every(isPlainObject));
    Object.values(n).forEach(checkCount);
    this.#p.merge(p);
    this.#n.merge(n);
  }
}
