/**
 * A map whose keys are values. Values are equal if their encodings are, and are read in the order
 * of these. That order is the same on every replica, and makes a state's encoding canonical.
 * JavaScript's own maps compare objects by identity.
 */
import { compareBytes } from '../../base/bytes.ts';
import type { Reader, Writer } from '../../base/codec.ts';
import { SortedItems } from '../../base/sorted-items.ts';
import type { Journal } from '../journal.ts';
import { readValue, valueKey, writeValue, type Value } from '../value.ts';

export interface Element {
  /** In the form that `storable` makes. */
  readonly value: Value;
}

/** Beyond this many changes between two reads, the elements are sorted anew. */
const patchesMax = 64;

/** Keys are `valueKey(value)`: callers that need a key twice compute it once. */
export class Elements<E extends Element> {
  readonly #byKey = new Map<string, E>();
  /** @internal The values that came or went. */
  journal: Journal<Value> | undefined = undefined;
  /** In the order of reading; `undefined` until somebody reads. */
  #sorted: SortedItems<E> | undefined = undefined;
  /** Changes of `#sorted` since it was last read. */
  #patches = 0;

  get size(): number {
    return this.#byKey.size;
  }

  get(key: string): E | undefined {
    return this.#byKey.get(key);
  }

  has(key: string): boolean {
    return this.#byKey.has(key);
  }

  /** `key` must not be here yet. */
  add(key: string, element: E): void {
    this.#byKey.set(key, element);
    this.#changed(key, element.value);
  }

  delete(key: string): void {
    const element = this.#byKey.get(key);
    if (element === undefined) return;
    this.#byKey.delete(key);
    this.#changed(key, element.value);
  }

  #changed(key: string, value: Value): void {
    this.journal?.record(value);
    if (this.#patches++ < patchesMax) this.#sorted?.set(key, this.#byKey.get(key));
    else this.#sorted = undefined;
  }

  values(): readonly Value[] {
    return this.inOrder().map(({ value }) => value);
  }

  /** Valid until the next change. */
  inOrder(): readonly E[] {
    return this.sorted().items;
  }

  /** @internal The same with their keys. */
  sorted(): SortedItems<E> {
    this.#patches = 0;
    if (this.#sorted !== undefined) return this.#sorted;
    this.#sorted = new SortedItems();
    for (const key of [...this.#byKey.keys()].sort()) this.#sorted.set(key, this.#byKey.get(key));
    return this.#sorted;
  }

  /** @internal In no particular order. */
  all(): Iterable<E> {
    return this.#byKey.values();
  }

  /** A count, then each value and what `write` adds to it. */
  write(writer: Writer, write?: (element: E) => void): void {
    writer.varUint(this.size);
    for (const element of this.inOrder()) {
      writeValue(writer, element.value);
      write?.(element);
    }
  }
}

/**
 * The inverse of `Elements.write`. Values must rise by key, so there is one encoding. `read` also gets the
 * value's own bytes; in the validation pass there is no key.
 */
export function readElements<E extends Element>(
  reader: Reader,
  read: (value: Value, key: string, bytes: Uint8Array) => E,
): Elements<E> {
  const elements = new Elements<E>();
  const count = reader.varUint(reader.left);
  if (reader.looks) {
    validateElements(reader, count, read);
    return elements;
  }
  let last = '';
  for (let i = 0; i < count; i++) {
    const from = reader.at;
    const value = readValue(reader);
    const bytes = reader.since(from);
    const key = valueKey(value);
    if (key <= last) reader.fail('values not sorted');
    last = key;
    elements.add(key, read(value, key, bytes));
  }
  return elements;
}

/**
 * The same for the validation pass, which keeps no values. A value has one encoding, which is also its key,
 * so the bytes themselves are compared.
 */
function validateElements(
  reader: Reader,
  count: number,
  read: (value: Value, key: string, bytes: Uint8Array) => Element,
): void {
  let last = new Uint8Array();
  for (let i = 0; i < count; i++) {
    const from = reader.at;
    const value = readValue(reader);
    const bytes = reader.since(from);
    if (compareBytes(bytes, last) <= 0) reader.fail('values not sorted');
    last = bytes as Uint8Array<ArrayBuffer>;
    read(value, '', bytes);
  }
}
