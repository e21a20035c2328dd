import type { ClearableCounter } from '../../counters/clearable-counter.ts';
import type { GCounter } from '../../counters/g-counter.ts';
import { Handle, type Edited } from './handle.ts';

/** A counter that goes up and down; removing its key clears it (src/crdt/counters). */
export class DocumentCounter extends Handle {
  get #counter(): ClearableCounter {
    return this.container.leaf(this.document.context) as ClearableCounter;
  }

  /** Exact while it is a safe integer; beyond that, the end of the safe range. */
  get value(): number {
    return this.#counter.value;
  }

  toJSON(): number {
    return this.value;
  }

  /** How much more this replica can ever count up and down. */
  get room(): { readonly increments: number; readonly decrements: number } {
    return this.#counter.room;
  }

  /** `amount`: whole, within `room`; negative to count down. 0 changes nothing. */
  add(amount = 1): Edited {
    if (!Number.isSafeInteger(amount))
      throw new TypeError(
        `counter.add() takes a whole number; got ${typeof amount === 'number' ? amount : typeof amount}`,
      );
    return this.edit(
      () => (amount === 0 ? [] : this.#counter.localAdd(amount)),
      () => [{ value: this.#counter.value }],
    );
  }
}

/**
 * A counter that only grows. Without its key it is hidden, and later counts on from where it was.
 */
export class DocumentGCounter extends Handle {
  get #counter(): GCounter {
    return this.container.leaf(this.document.context) as GCounter;
  }

  /** Exact up to `Number.MAX_SAFE_INTEGER`; if more was counted, it is that number. */
  get value(): number {
    return this.#counter.value;
  }

  toJSON(): number {
    return this.value;
  }

  /** How much more this replica can ever count. */
  get room(): number {
    return this.#counter.room;
  }

  /** `amount`: whole, `1 <= amount <= room`. */
  increment(amount = 1): Edited {
    return this.edit(
      () => this.#counter.localIncrement(amount),
      () => [{ value: this.value }],
    );
  }
}
