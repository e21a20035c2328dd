/**
 * What a register, a set or a list holds: plain data with exactly one encoding. So equal values
 * have equal bytes, and a set can compare values by them. Numbers are doubles, as in JavaScript; -0
 * is 0.
 */
import { decode, isShortAscii, Writer, type Reader } from '../base/codec.ts';
import { assert } from '../base/assert.ts';

/** What registers, sets and lists can hold: JSON and bytes. */
export type Value =
  | null
  | boolean
  | number
  | string
  | Uint8Array
  | readonly Value[]
  | { readonly [key: string]: Value };

/**
 * `T`, if it is plain data. TypeScript gives an `interface` no index signature, so it is not a `Value`
 * even if all of its fields are. Parameters therefore take this, which checks field by field.
 */
export type Storable<T> = Value | (T & NoInfer<Plain<T>>);
type Plain<T> = T extends Value
  ? T
  : T extends CallableFunction
    ? never
    : T extends object
      ? { readonly [Key in keyof T]: Plain<T[Key]> }
      : never;

/** Deeper values are refused, because a reader recurses once per level. */
export const valueDepthMax = 32;

const NULL = 0;
const FALSE = 1;
const TRUE = 2;
/** A whole number >= 0 in a varint. */
const WHOLE = 3;
/** A whole number < 0: its distance from -1 in a varint. */
const NEGATIVE = 4;
/** Any other number: eight bytes, big-endian, in IEEE 754 format. */
const DOUBLE = 5;
const STRING = 6;
const BYTES = 7;
const ARRAY = 8;
/** Keys rise strictly by code unit, so one record has one encoding. */
const RECORD = 9;

export function writeValue(writer: Writer, value: Value, depth = 0): void {
  assert(depth <= valueDepthMax, 'a value is not nested too deeply (32 levels), and has no cycle');
  if (value === null) writer.byte(NULL);
  else if (typeof value === 'boolean') writer.byte(value ? TRUE : FALSE);
  else if (typeof value === 'number') writeNumber(writer, value);
  else if (typeof value === 'string') {
    writer.byte(STRING).varString(value.toWellFormed());
  } else if (value instanceof Uint8Array) writer.byte(BYTES).varBytes(value);
  else if (isArray(value)) {
    writer.byte(ARRAY).varUint(value.length);
    for (const item of value) writeValue(writer, item, depth + 1);
  } else {
    if (!isRecord(value)) throw notAValue(value);
    const keys = Object.keys(value).sort();
    writer.byte(RECORD).varUint(keys.length);
    for (const key of keys) {
      if (value[key] === undefined) throw notAValue(undefined, ` under the key "${key}"`);
      writer.varString(key.toWellFormed());
      writeValue(writer, value[key], depth + 1);
    }
  }
}

/** Refuses what `writeValue` would not have written. */
export function readValue(reader: Reader, depth = 0): Value {
  if (depth > valueDepthMax) reader.fail('value nested too deeply');
  switch (reader.byte()) {
    case NULL:
      return null;
    case FALSE:
      return false;
    case TRUE:
      return true;
    case WHOLE:
      return reader.varUint();
    case NEGATIVE:
      return -1 - reader.varUint(Number.MAX_SAFE_INTEGER - 1);
    case DOUBLE:
      return readDouble(reader);
    case STRING:
      return reader.varString(reader.left);
    case BYTES:
      return copyOf(reader, reader.varBytes(reader.left));
    case ARRAY:
      return readArray(reader, depth);
    case RECORD:
      return readRecord(reader, depth);
    default:
      return reader.fail('unknown kind of value');
  }
}

/**
 * If an array comes next, how many items it has, and the reader then stands at the first; otherwise
 * `undefined`, and nothing is read.
 */
export function readArrayHead(reader: Reader): number | undefined {
  if (reader.left === 0 || reader.peek() !== ARRAY) return undefined;
  reader.byte();
  return reader.varUint(reader.left);
}

/**
 * `value` as every replica will read it: a copy that the caller cannot change later, with -0 as 0
 * and lone surrogates as U+FFFD. A local write keeps this copy and not the original.
 */
export function storable(value: Value): Value {
  if (value === null || typeof value === 'boolean') return value;
  if (typeof value === 'number') return value + 0;
  if (typeof value === 'string') return value.toWellFormed();
  // What a register holds: its value, between stamps.
  // Spread, because `map` would skip the holes of a sparse array.
  if (!(value instanceof Uint8Array) && isArray(value) && value.every(isFlat))
    return [...value].map(storable);
  const writer = new Writer();
  writeValue(writer, value);
  const copy = decode(writer.finish(), reader => readValue(reader));
  assert(copy.ok, 'a value that was written can be read');
  return copy.value;
}

/**
 * A stored value in a form through which callers cannot change the document. Arrays and records are
 * frozen in place, so reading twice gives the same object. Bytes cannot be frozen: they are copied,
 * as is whatever contains them.
 */
export function immutable<V extends Value | undefined>(value: V): V;
export function immutable(value: Value | undefined): Value | undefined {
  if (typeof value !== 'object' || value === null) return value;
  if (value instanceof Uint8Array) return value.slice();
  if (Object.isFrozen(value)) return value;
  let copy: Record<string, Value> | undefined;
  for (const key of Object.keys(value)) {
    const item = (value as Readonly<Record<string, Value>>)[key] as Value;
    const safe = immutable(item);
    if (Object.is(safe, item)) continue;
    copy ??= Object.assign(isArray(value) ? [] : Object.create(null), value) as Record<string, Value>;
    copy[key] = safe;
  }
  return Object.freeze(copy ?? value);
}

/**
 * Equal only for equal values, and in the order of their bytes. Sets and maps compare and sort by
 * it. It has one character per byte of the encoding.
 */
export function valueKey(value: Value): string {
  // Most sets hold ASCII strings, which need no encoder: their characters are their bytes.
  if (typeof value === 'string' && isShortAscii(value))
    return String.fromCharCode(STRING, value.length) + value;
  const writer = new Writer();
  writeValue(writer, value);
  const bytes = writer.finish();
  let key = '';
  // In slices, since a function accepts only a limited number of arguments. `apply` reads the
  // array; spreading would copy it.
  for (let at = 0; at < bytes.length; at += 4096)
    key += String.fromCharCode.apply(null, bytes.subarray(at, at + 4096) as unknown as number[]);
  return key;
}

function isArray(value: readonly Value[] | Readonly<Record<string, Value>>): value is readonly Value[] {
  return Array.isArray(value);
}

/** Whether `value` is a plain object, of this realm or another. */
function isRecord(value: unknown): boolean {
  if (typeof value !== 'object') return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

function notAValue(value: unknown, where = ''): TypeError {
  const name = value instanceof Object && typeof value === 'object' ? value.constructor.name : typeof value;
  return new TypeError(
    `cannot store a value of type ${name}${where}; use null, a boolean, a number, a string, a Uint8Array, or arrays and plain objects of these`,
  );
}

/** Whether there is nothing inside `value`. */
function isFlat(value: Value): boolean {
  return typeof value !== 'object' || value === null;
}

function writeNumber(writer: Writer, value: number): void {
  if (Number.isSafeInteger(value)) {
    if (value >= 0) writer.byte(WHOLE).varUint(value + 0);
    else writer.byte(NEGATIVE).varUint(-1 - value);
    return;
  }
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setFloat64(0, Number.isNaN(value) ? Number.NaN : value);
  writer.byte(DOUBLE).bytes(bytes);
}

function readDouble(reader: Reader): number {
  const bytes = reader.bytes(8);
  const value = new DataView(bytes.buffer, bytes.byteOffset, 8).getFloat64(0);
  const again = new Writer();
  writeNumber(again, value);
  const canonical = again.finish();
  const same = canonical.length === 9 && bytes.every((byte, at) => byte === canonical[at + 1]);
  return same ? value : reader.fail('number not in its one form');
}

function readArray(reader: Reader, depth: number): readonly Value[] {
  const length = reader.varUint(reader.left);
  const items: Value[] = [];
  for (let i = 0; i < length; i++) {
    const item = readValue(reader, depth + 1);
    if (!reader.looks) items.push(item);
  }
  return items;
}

function copyOf(reader: Reader, bytes: Uint8Array): Uint8Array {
  return reader.looks ? bytes : bytes.slice();
}

function readRecord(reader: Reader, depth: number): Readonly<Record<string, Value>> {
  const length = reader.varUint(reader.left);
  // Without a prototype, a key called __proto__ is a key like any other.
  const record = Object.create(null) as Record<string, Value>;
  let last: string | undefined;
  for (let i = 0; i < length; i++) {
    const key = reader.varString(reader.left);
    if (last !== undefined && key <= last) reader.fail('record not sorted');
    last = key;
    const value = readValue(reader, depth + 1);
    if (!reader.looks) record[key] = value;
  }
  return record;
}
