/**
 * Reads and writes bytes under one rule: everything from outside is hostile. Every decoder runs
 * inside `decode`, which turns input that is short, overlong or out of range into a reason, and
 * checks each length against what is left **before** it allocates.
 *
 * The bytes are lib0's, and the tests compare them with it. lib0's own encoder starts with a buffer
 * of a hundred bytes outside the heap, and each call goes through a closure or two. For an
 * operation of ten bytes that costs more than the operation.
 */
import { checkBytes } from './arguments.ts';
import { hexByte, idAt, utf8 } from './bytes.ts';

/** A decoded value, or the reason why the bytes were refused. */
export type Decoded<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly reason: string };

/** Thrown only inside `decode`, to leave a nested reader. It never crosses a module's boundary. */
class Malformed extends Error {
  override readonly name = 'Malformed';
  reason = '';
}
/**
 * One error for all cases, since `decode` catches and reads it at once. A new error's stack costs
 * more than everything that was read, and a sender of rubbish could make us pay that any number of
 * times.
 */
const malformed = new Malformed();

/** The state of `decodeTwice`. */
let pass: 'none' | 'look' | 'keep' = 'none';

/** Reads encoded fields from bytes, with bounds checks. */
export class Reader {
  /**
   * True in the validating pass: what is read is thrown away, and nothing that grows with the input may be
   * kept. See `decodeTwice`.
   */
  readonly looks = pass === 'look';
  /** @internal True in the pass after that one, whose checks need not be repeated. */
  readonly isValidated = pass === 'keep';
  readonly #bytes: Uint8Array;
  #at = 0;
  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }
  /** How many bytes are not read yet. */
  get left(): number {
    return this.#bytes.length - this.#at;
  }
  /** How many bytes were read so far. */
  get at(): number {
    return this.#at;
  }
  fail(reason: string): never {
    malformed.reason = reason;
    throw malformed;
  }
  /** The next byte, without reading it. */
  peek(): number {
    return this.#bytes[this.#at] ?? this.fail('short');
  }
  byte(): number {
    return this.#bytes[this.#at++] ?? this.fail('short');
  }
  /** An unsigned integer of at most `max`. */
  varUint(max: number = integerMax): number {
    const bytes = this.#bytes;
    let byte = bytes[this.#at] as number;
    // Most take one byte. Past the end of the input, it is `undefined`, which is not below
    // anything.
    if (byte < 128 && byte <= max) {
      this.#at++;
      return byte;
    }
    let value = 0;
    let scale = 1;
    do {
      byte = bytes[this.#at++] ?? this.fail('short');
      value += (byte & 127) * scale;
      scale *= 128;
      // This check comes before the value could become inexact.
      if (value > max) this.fail('number too large');
    } while (byte >= 128);
    // A number has exactly one form, the one that lib0 writes.
    return byte === 0 && scale > 128 ? this.fail('not the shortest form') : value;
  }
  /** Zig-zag: 0, -1, 1, -2, … as 0, 1, 2, 3, …; at most `max` in either direction. */
  varInt(max: number): number {
    const value = this.varUint(2 * max);
    return (value & 1) === 0 ? value / 2 : -(value + 1) / 2;
  }
  /** Exactly `length` bytes, as a view into the input. */
  bytes(length: number): Uint8Array {
    if (length > this.left) this.fail('short');
    const at = this.#at;
    this.#at = at + length;
    return this.#bytes.subarray(at, at + length);
  }
  /** @internal */
  skip(length: number): void {
    if (length > this.left) this.fail('short');
    this.#at += length;
  }
  /** `length` bytes of UTF-8; ill-formed text is refused. */
  text(length: number): string {
    if (length > this.left) this.fail('short');
    const bytes = this.#bytes;
    const at = this.#at;
    const end = (this.#at = at + length);
    const first = bytes[at] as number;
    // Most typed text is one character.
    if (length === 1 && first < 0x80) return String.fromCharCode(first);
    if (length <= byHandMax) {
      const units = new Array<number>(length);
      let i = 0;
      for (; i < length && (bytes[at + i] as number) < 0x80; i++) units[i] = bytes[at + i] as number;
      if (i === length) return String.fromCharCode(...units);
    }
    try {
      return utf8Decoder.decode(bytes.subarray(at, end));
    } catch {
      return this.fail('ill-formed UTF-8');
    }
  }
  /** An id of `length` bytes, as hex. */
  id(length: number): string {
    if (length > this.left) this.fail('short');
    const at = this.#at;
    this.#at = at + length;
    return idAt(this.#bytes, at, length);
  }
  /** Another reader of the same bytes, which begins at `at`. */
  again(at: number): Reader {
    const reader = new Reader(this.#bytes);
    reader.#at = at;
    return reader;
  }
  /** Everything that was read since `from`, as a view into the input. */
  since(from: number): Uint8Array {
    return this.#bytes.subarray(from, this.#at);
  }
  /** Bytes preceded by their length ≤ `max`, as a view into the input. */
  varBytes(max: number): Uint8Array {
    return this.bytes(this.varUint(max));
  }
  /** Bytes preceded by their length, to be read separately. */
  part(): Reader {
    return new Reader(this.varBytes(this.left));
  }
  /** UTF-8 preceded by its length in bytes ≤ `max`; ill-formed UTF-8 is refused. */
  varString(max: number): string {
    return this.text(this.varUint(max));
  }
  end(): void {
    if (this.left > 0) this.fail('trailing bytes');
  }
}

/** A constant, because reading the property of `Number` makes a number on the heap each time. */
const integerMax = Number.MAX_SAFE_INTEGER;

const utf8Decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/**
 * Up to this length, a loop is faster than a call of the platform's codecs or of `slice`.
 * V8 keeps arrays up to this length in its own heap, where one costs a tenth.
 */
const byHandMax = 64;
const bufferBytes = 4096;
/** A buffer that has grown beyond this is not kept. */
const keptBytesMax = 16 * 1024;
/**
 * Buffers of finished writers, for the next ones. There are as many as there are nested writers at
 * one time.
 */
const spare: Uint8Array<ArrayBuffer>[] = [];
const spareMax = 8;
const noBytes = new Uint8Array();

/** Whether `text` is ASCII, and short enough to be written by hand. */
export function isShortAscii(text: string): boolean {
  if (text.length > byHandMax) return false;
  for (let i = 0; i < text.length; i++) if (text.charCodeAt(i) >= 0x80) return false;
  return true;
}

/**
 * Writes one message, which `finish` ends. With `begin` and `piece`, it writes one after another.
 */
export class Writer {
  #buffer = spare.pop() ?? noBytes;
  /**
   * The memory under `#buffer`, kept here because reading it from the array leaves V8's compiled
   * code.
   */
  #memory = this.#buffer.buffer;
  /** Where the message begins. Before that are pieces that were handed out. */
  #start = 0;
  /** Where it ends. */
  #end = 0;
  get length(): number {
    return this.#end - this.#start;
  }
  byte(value: number): this {
    if (this.#end === this.#buffer.length) this.reserve(1);
    this.#buffer[this.#end++] = value;
    return this;
  }
  /** `0 <= value <= Number.MAX_SAFE_INTEGER`. */
  varUint(value: number): this {
    let left = value;
    // Switches to 32 bits as soon as the value fits: a division of doubles costs more than the
    // rest.
    for (; left > 0x7fffffff; left = Math.floor(left / 128)) this.byte(128 | (left & 127));
    for (; left > 127; left >>>= 7) this.byte(128 | (left & 127));
    return this.byte(left);
  }
  /** In the form that `Reader.varInt` reads. */
  varInt(value: number): this {
    return this.varUint(value < 0 ? -2 * value - 1 : 2 * value);
  }
  bytes(bytes: Uint8Array): this {
    const { length } = bytes;
    this.reserve(length);
    this.#buffer.set(bytes, this.#end);
    this.#end += length;
    return this;
  }
  /** The bytes of an id. */
  id(hex: string): this {
    for (let n = 0, { length } = hex; 2 * n < length; n++) this.byte(hexByte(hex, n));
    return this;
  }
  /** Writes `text`, which must be ASCII only. */
  ascii(text: string): this {
    this.reserve(text.length);
    for (let i = 0; i < text.length; i++) this.#buffer[this.#end++] = text.charCodeAt(i);
    return this;
  }
  varBytes(bytes: Uint8Array): this {
    checkBytes('a value', bytes);
    return this.varUint(bytes.length).bytes(bytes);
  }
  varString(text: string): this {
    return isShortAscii(text) ? this.varUint(text.length).ascii(text) : this.varBytes(utf8(text));
  }
  /** Returns what was written, and empties the writer. */
  finish(): Uint8Array<ArrayBuffer> {
    const buffer = this.#buffer;
    const start = this.#start;
    const { length } = this;
    this.#buffer = noBytes;
    this.#start = this.#end = 0;
    if (start === 0 && buffer.length <= keptBytesMax && spare.length < spareMax) spare.push(buffer);
    if (length > byHandMax) return buffer.slice(start, start + length);
    const copy = new Uint8Array(length);
    for (let i = 0; i < length; i++) copy[i] = buffer[start + i] as number;
    return copy;
  }
  /**
   * Begins the next message of a reused writer. Anything that was written but not handed out is
   * forgotten.
   */
  begin(): this {
    // Written without a branch, for the same reason as in `reserve`.
    const outgrown = this.#buffer.length > keptBytesMax;
    this.#buffer = outgrown ? noBytes : this.#buffer;
    this.#end = this.#start = outgrown ? 0 : this.#start;
    return this;
  }
  /**
   * What was written since `begin`, as a piece of the buffer that is never overwritten. Each
   * keystroke is encoded separately. With a new buffer for each, there would be three objects
   * instead of one, and collecting them would cost more than encoding. Keeping such a piece also
   * keeps the rest of the buffer and, for a long message, up to as much again.
   */
  piece(): Uint8Array<ArrayBuffer> {
    const start = this.#start;
    const { length } = this;
    this.#start = this.#end;
    return new Uint8Array(this.#memory, start, length);
  }
  /** Makes room for `count` more bytes, and for as many again if it has to allocate. */
  reserve(count: number): void {
    if (this.#end + count <= this.#buffer.length) return;
    const written = this.#buffer.subarray(this.#start, this.#end);
    // Small sizes come first: V8 throws compiled code away when it meets a call that was never
    // made, and this call then comes early.
    const usual = Math.min(bufferBytes, 2 * this.#buffer.length);
    const larger = new Uint8Array(Math.max(usual, 2 * (written.length + count)));
    larger.set(written);
    this.#buffer = larger;
    this.#memory = larger.buffer;
    this.#start = 0;
    this.#end = written.length;
  }
}
/** Runs `read` over `bytes`; malformed input becomes a reason. `read` must use the whole input. */
export function decode<T>(bytes: Uint8Array, read: (reader: Reader) => T): Decoded<T> {
  const reader = new Reader(bytes);
  try {
    const value = read(reader);
    reader.end();
    return { ok: true, value };
  } catch (error) {
    if (error instanceof Malformed) return { ok: false, reason: error.reason };
    throw error;
  }
}

/** Shorter input is read at once: whatever it becomes takes only a few pages of memory. */
const readAtOnceMax = 512;

/**
 * Like `decode`, for input that becomes many times as large when it is read: an operation of one
 * byte becomes an object of a hundred. A sender of a megabyte of them, with one mistake at the end,
 * must not make us hold a hundred megabytes. So `read` first goes through everything and keeps
 * nothing, and runs again only if nothing is wrong. If `reader.looks`, it must check the same, and
 * its result is not used.
 */
export function decodeTwice<T>(bytes: Uint8Array, read: (reader: Reader) => T): Decoded<T> {
  // This is part of something that is being checked, or was.
  if (pass !== 'none' || bytes.length <= readAtOnceMax) return decode(bytes, read);
  try {
    pass = 'look';
    const validated = decode(bytes, read);
    pass = 'keep';
    return validated.ok ? decode(bytes, read) : validated;
  } finally {
    pass = 'none';
  }
}

/**
 * Like `decodeTwice`, for a state whose parts refer to each other. `validate` goes through the whole input,
 * however short, and refuses anything that `read` could not handle; it keeps only a few bytes per input byte.
 * `read` then trusts what it finds. Inside an outer validating pass, nothing is read, and the value is
 * `undefined`.
 */
export function decodeValidated<T>(
  bytes: Uint8Array,
  validate: (reader: Reader) => void,
  read: (reader: Reader) => T,
): Decoded<T> {
  if (pass === 'keep') return decode(bytes, read);
  const outside = pass;
  try {
    pass = 'look';
    const validated = decode(bytes, validate);
    if (!validated.ok) return validated;
    if (outside === 'look') return { ok: true, value: undefined as T };
    pass = 'keep';
    return decode(bytes, read);
  } finally {
    pass = outside;
  }
}

/** A count of at most `max`, and as many of what `read` reads. */
export function readSome<T>(reader: Reader, max: number, read: () => T): T[] {
  const some: T[] = [];
  for (let left = reader.varUint(max); left > 0; left--) some.push(read());
  return some;
}
