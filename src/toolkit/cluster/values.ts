/** Checks and encodes the keys and values that pass between a program and a protocol. */
import { utf8 } from '../../base/bytes.ts';
import { decode, Writer } from '../../base/codec.ts';
import { readValue, storable, writeValue, type Value } from '../../crdt/value.ts';
import { keyBytesMax } from '../replication/wire.ts';

/** All siblings of a key must fit into one message. */
const valueBytesMax = 16_000;

export function checkedKey(key: unknown): string {
  if (typeof key !== 'string' || /\p{Surrogate}/u.test(key))
    throw new TypeError('a key must be a well-formed string');
  const { length } = utf8(key);
  if (length < 1 || length > keyBytesMax)
    throw new RangeError(`a key has 1 to ${keyBytesMax} bytes; got ${length}`);
  return key;
}

export function encodeValue(value: unknown): Uint8Array {
  const writer = new Writer();
  writeValue(writer, storable(value as Value));
  const bytes = writer.finish();
  if (bytes.length > valueBytesMax)
    throw new RangeError(`a value has at most ${valueBytesMax} bytes; got ${bytes.length}`);
  return bytes;
}

/** Bytes that are no value, which only a faulty member writes, read as themselves. */
export function decodeValue(bytes: Uint8Array): Value {
  const decoded = decode(bytes.slice(), reader => readValue(reader));
  return decoded.ok ? decoded.value : bytes.slice();
}

/** The keys of `records` that have a value, with it. */
export function valuesOf<T>(
  records: Iterable<readonly [string, T]>,
  valueOf: (record: T) => Uint8Array | undefined,
): Map<string, Uint8Array> {
  const values = new Map<string, Uint8Array>();
  for (const [key, record] of records) {
    const value = valueOf(record);
    if (value) values.set(key, value);
  }
  return values;
}
