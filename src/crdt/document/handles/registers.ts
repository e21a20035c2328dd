import type { OpId } from '../../context.ts';
import type { ClearableMVRegister, ClearableRegister } from '../../registers/clearable-register.ts';
import { immutable, type Value } from '../../value.ts';
import { Handle, type Edited } from './handle.ts';

/** A register in which the last write wins. */
export class DocumentRegister extends Handle {
  get #register(): ClearableRegister {
    return this.container.leaf(this.document.context) as ClearableRegister;
  }

  /** `undefined` before the first write and after its key was removed. */
  get value(): Value | undefined {
    return immutable(this.#register.value);
  }

  toJSON(): Value {
    return this.value ?? null;
  }

  /** @internal The operation that wrote `value`. */
  get write(): OpId | undefined {
    return this.#register.write;
  }

  /**
   * This is an edit even if the register already shows the same value, since its later stamp can win over
   * concurrent writes.
   */
  set(value: Value): Edited {
    return this.edit(
      () => this.#register.localSet(value),
      () => [{ value: this.value }],
    );
  }
}

/**
 * A register that keeps everything that was written at the same time, until somebody who has seen
 * all of it decides.
 */
export class DocumentMVRegister extends Handle {
  get #register(): ClearableMVRegister {
    return this.container.leaf(this.document.context) as ClearableMVRegister;
  }

  /** In the order of their authors' ids, the same on every replica. */
  values(): readonly Value[] {
    return this.#register.values().map(immutable);
  }

  toJSON(): readonly Value[] {
    return this.values();
  }

  /** Overwrites everything that it holds now. */
  set(value: Value): Edited {
    return this.edit(
      () => this.#register.localSet(value),
      () => [{ values: this.values() }],
    );
  }
}
