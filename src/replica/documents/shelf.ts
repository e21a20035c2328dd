/**
 * A replica's texts, or its documents of named values, by id. Each is saved bytes, a decoded value, or both. It is
 * decoded when somebody first asks for it, so opening a space costs what is opened.
 */
import { equalBytes } from '../../base/bytes.ts';
import type { DocumentId } from '../../base/ids.ts';
import { atOnce } from '../../base/steps.ts';

export interface ShelfCodec<Value> {
  create(): Value;
  /** Throws if the bytes are malformed. */
  open(bytes: Uint8Array): Value;
  /** `shrinks`: it may free the memory for what the result has too. */
  save(value: Value, shrinks?: boolean): Generator<void, Uint8Array>;
}

export class Shelf<Value extends object> {
  readonly #codec: ShelfCodec<Value>;
  readonly #decoded = new Map<DocumentId, Value>();
  /** What has not changed since it was last saved. */
  readonly #saved = new Map<DocumentId, Uint8Array>();
  /** Saved values that are still decoded for as long as somebody else holds them. */
  readonly #released = new Map<DocumentId, WeakRef<Value>>();
  /** Those that are being saved in steps. */
  readonly #saving = new Map<DocumentId, Generator<void, Uint8Array>>();

  constructor(codec: ShelfCodec<Value>) {
    this.#codec = codec;
  }

  /** Those that were restored, requested or edited. */
  ids(): Iterable<DocumentId> {
    return new Set([...this.#saved.keys(), ...this.#decoded.keys()]);
  }
  has(id: DocumentId): boolean {
    return this.#saved.has(id) || this.#decoded.has(id);
  }
  /** Undefined if it has changed since. */
  savedOf(id: DocumentId): Uint8Array | undefined {
    return this.#saved.get(id);
  }

  /** It exists as soon as it is requested, so two people who create it at once get one value. */
  get(id: DocumentId): Value {
    return this.#decoded.get(id) ?? this.#decode(id);
  }
  #decode(id: DocumentId): Value {
    const bytes = this.#saved.get(id);
    const value = this.#released.get(id)?.deref() ?? (bytes ? this.#codec.open(bytes) : this.#codec.create());
    this.#released.delete(id);
    this.#decoded.set(id, value);
    return value;
  }
  /** Call it for every change. */
  edit(id: DocumentId): Value {
    const value = this.get(id);
    this.#saved.delete(id);
    this.#saving.delete(id);
    return value;
  }

  restore(id: DocumentId, bytes: Uint8Array, value?: Value): void {
    this.#saved.set(id, bytes);
    if (value !== undefined) this.#decoded.set(id, value);
  }

  /** Lets the garbage collector have the saved values that nobody holds. */
  release(isNeeded: (id: DocumentId, value: Value) => boolean): void {
    for (const [id, held] of this.#released) if (held.deref() === undefined) this.#released.delete(id);
    for (const [id, value] of this.#decoded) {
      if (!this.#saved.has(id) || isNeeded(id, value)) continue;
      this.#decoded.delete(id);
      this.#released.set(id, new WeakRef(value));
    }
  }

  get isSaved(): boolean {
    return this.#decoded.keys().every(id => this.#saved.has(id));
  }
  /** One pass over what has changed. A value that is edited between two steps stays unsaved. */
  *saveInSteps(shrinks = true): Generator<void, void> {
    for (const [id, value] of this.#decoded) {
      if (this.#saved.has(id)) continue;
      const steps = this.#saving.get(id) ?? this.#codec.save(value, shrinks);
      this.#saving.set(id, steps);
      while (this.#saving.get(id) === steps) {
        const step = this.#step(id, steps);
        if (step.done === true) this.#saved.set(id, step.value);
        yield;
      }
    }
  }
  #step(id: DocumentId, steps: Generator<void, Uint8Array>): IteratorResult<void, Uint8Array> {
    // A generator that has thrown is over too.
    this.#saving.delete(id);
    const step = steps.next();
    if (step.done !== true) this.#saving.set(id, steps);
    return step;
  }

  /** Ascending, without those that are still empty. */
  save(): ReadonlyMap<DocumentId, Uint8Array> {
    atOnce(this.saveInSteps(false));
    const empty = atOnce(this.#codec.save(this.#codec.create()));
    const written = [...this.#saved].filter(([, bytes]) => !equalBytes(bytes, empty));
    return new Map(written.sort(([a], [b]) => (a < b ? -1 : 1)));
  }
}
