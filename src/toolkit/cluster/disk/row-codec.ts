/**
 * The plain data that protocols store, as bytes (docs/protocols/cluster.md). A field name or a long byte
 * array is written once, and later rows refer to it: a Byzantine engine stores each batch with its vote and
 * again with its decision. So one codec reads the rows that one codec wrote, in the same order.
 */
import { assert } from '../../../base/assert.ts';
import { decode, readSome, Writer, type Reader } from '../../../base/codec.ts';
import { readValue, writeValue, type Value } from '../../../crdt/value.ts';

/** Lower tags are those of scalar values. */
const tags = { undefined: 16, array: 17, map: 18, object: 19, shared: 20, repeated: 21 };
const sharedBytesMin = 128;

export class RowCodec {
  readonly #names: string[] = [];
  /** The shared arrays, numbered from 0 as they first appear. */
  readonly #numbers = new WeakMap<Uint8Array, number>();
  #sharedCount = 0;

  encode(row: unknown): Uint8Array {
    const writer = new Writer();
    this.#write(writer, row);
    return writer.finish();
  }
  /** All rows so far. `encode` then continues after them. */
  decode(rows: readonly Uint8Array[]): unknown[] {
    const shared: Uint8Array[] = [];
    return rows.map(bytes => {
      const row = decode(bytes, reader => this.#read(reader, shared));
      if (!row.ok) throw new Error(`a record cannot be decoded: ${row.reason}`);
      return row.value;
    });
  }

  #write(writer: Writer, value: unknown): void {
    if (value === undefined) writer.byte(tags.undefined);
    else if (typeof value !== 'object' || value === null) writeValue(writer, value as Value);
    else if (value instanceof Uint8Array) this.#writeBytes(writer, value);
    else if (Array.isArray(value)) {
      writer.byte(tags.array).varUint(value.length);
      for (const item of value) this.#write(writer, item);
    } else if (value instanceof Map) {
      writer.byte(tags.map).varUint(value.size);
      for (const entry of value) for (const item of entry) this.#write(writer, item);
    } else this.#writeObject(writer, value);
  }
  #writeBytes(writer: Writer, bytes: Uint8Array): void {
    const number = this.#numbers.get(bytes);
    if (number !== undefined) writer.byte(tags.repeated).varUint(number);
    else if (bytes.length < sharedBytesMin) writeValue(writer, bytes);
    else {
      this.#numbers.set(bytes, this.#sharedCount++);
      writer.byte(tags.shared).varBytes(bytes);
    }
  }
  #writeObject(writer: Writer, object: object): void {
    assert(!(Symbol.iterator in object), 'a stored collection is an array or a map');
    const fields = Object.entries(object);
    writer.byte(tags.object).varUint(fields.length);
    for (const [name, value] of fields) {
      const number = this.#names.indexOf(name) + 1;
      writer.varUint(number);
      if (number === 0) {
        this.#names.push(name);
        writer.varString(name);
      }
      this.#write(writer, value);
    }
  }

  #read(reader: Reader, shared: Uint8Array[]): unknown {
    if (reader.peek() < tags.undefined) return readValue(reader);
    const next = () => this.#read(reader, shared);
    switch (reader.byte()) {
      case tags.undefined:
        return undefined;
      case tags.array:
        return readSome(reader, reader.left, next);
      case tags.map:
        return new Map(readSome(reader, reader.left, () => [next(), next()] as const));
      case tags.object:
        return Object.fromEntries(readSome(reader, reader.left, () => [this.#readName(reader), next()]));
      case tags.shared: {
        const bytes = reader.varBytes(reader.left).slice();
        this.#numbers.set(bytes, this.#sharedCount++);
        shared.push(bytes);
        return bytes;
      }
      case tags.repeated:
        return shared[reader.varUint()] ?? reader.fail('unknown byte array');
      default:
        return reader.fail('unknown tag');
    }
  }
  #readName(reader: Reader): string {
    const number = reader.varUint() || this.#names.push(reader.varString(reader.left));
    return this.#names[number - 1] ?? reader.fail('unknown field name');
  }
}
