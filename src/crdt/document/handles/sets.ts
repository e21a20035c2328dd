import { checkArgumentCount } from '../../../base/arguments.ts';
import type { GSet } from '../../sets/g-set.ts';
import type { ORSet } from '../../sets/or-set.ts';
import type { TwoPhaseSet } from '../../sets/two-phase-set.ts';
import { immutable, type Value } from '../../value.ts';
import { Handle, type Edited } from './handle.ts';

/** What all sets can answer. Values are equal if their encodings are equal. */
abstract class ReadableSet extends Handle {
  protected abstract readonly set: GSet | ORSet | TwoPhaseSet;

  get size(): number {
    return this.set.size;
  }

  toJSON(): readonly Value[] {
    return (this.binding.snapshot?.() as readonly Value[] | undefined) ?? this.values();
  }

  has(value: Value): boolean {
    return this.set.has(value);
  }

  /** In the order of their encodings, the same on every replica. */
  values(): readonly Value[] {
    return this.set.values().map(immutable);
  }
}

/**
 * A set whose values come and go. An addition wins over a removal that had not seen it (OR-Set).
 */
export class DocumentSet extends ReadableSet {
  protected get set(): ORSet {
    return this.container.leaf(this.document.context) as ORSet;
  }

  add(value: Value): Edited {
    checkArgumentCount('set.add(value)', arguments, 1);
    const had = this.has(value);
    return this.edit(
      () => this.set.localAdd(value),
      () => (had ? [] : [{ type: 'added', value }]),
    );
  }

  /** Does nothing if `value` is not here. */
  remove(value: Value): Edited {
    checkArgumentCount('set.remove(value)', arguments, 1);
    return this.edit(
      () => this.set.localRemove(value),
      () => [{ type: 'removed', value }],
    );
  }
}

/** A set that only grows. Without its key it is hidden, and an edit brings all of it back. */
export class DocumentGSet extends ReadableSet {
  protected get set(): GSet {
    return this.container.leaf(this.document.context) as GSet;
  }

  /** Does nothing if `value` is already here. */
  add(value: Value): Edited {
    checkArgumentCount('set.add(value)', arguments, 1);
    return this.editOrTouch(
      () => this.set.localAdd(value),
      () => [{ type: 'added', value }],
    );
  }
}

/** A set from which each value can be removed once, for good (2P-Set). */
export class DocumentTwoPhaseSet extends ReadableSet {
  protected get set(): TwoPhaseSet {
    return this.container.leaf(this.document.context) as TwoPhaseSet;
  }

  /** Whether `value` was removed, so that it cannot be added. */
  wasRemoved(value: Value): boolean {
    return this.set.wasRemoved(value);
  }

  /** Does nothing if `value` is already here or was removed. */
  add(value: Value): Edited {
    checkArgumentCount('set.add(value)', arguments, 1);
    return this.editOrTouch(
      () => this.set.localAdd(value),
      () => [{ type: 'added', value }],
    );
  }

  /** Does nothing if `value` is not here. */
  remove(value: Value): Edited {
    checkArgumentCount('set.remove(value)', arguments, 1);
    return this.edit(
      () => this.set.localRemove(value),
      () => [{ type: 'removed', value }],
    );
  }
}
