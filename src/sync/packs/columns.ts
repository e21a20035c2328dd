/**
 * The compression of the columns in which a pack (pack.ts) stores its batches' fields: DEFLATE, after a
 * transposition for operations.
 */
import { deflateSync, Inflate, inflateSync } from 'fflate';
import { Reader, Writer } from '../../base/codec.ts';
import { packInflatedBytesMax } from '../../base/limits.ts';

/** DEFLATE expands at most 1,032 times, so a bomb is stopped after about 4 MB. */
const inflateStepBytes = 4096;
/** Longer operations are pastes or pictures, whose bytes do not line up. */
const transposedBytesMax = 128;

export function writeColumn(writer: Writer, column: Uint8Array): void {
  writer.varUint(column.length).varBytes(deflateSync(column));
}

/** Returns a function that reads the next column. All columns share one limit. */
export function columnsOf(reader: Reader): () => Reader {
  let room = packInflatedBytesMax;
  return () => {
    const length = reader.varUint();
    if ((room -= length) < 0) reader.fail('inflates past the limit');
    return new Reader(inflate(reader.varBytes(reader.left), length) ?? reader.fail('damaged column'));
  };
}

/** Undefined unless the result has exactly `length` bytes. */
export function inflate(deflated: Uint8Array, length: number): Uint8Array | undefined {
  try {
    // Streaming allocates 160 kB for each column, and most have a few hundred bytes.
    const column =
      deflated.length <= inflateStepBytes
        ? inflateSync(deflated, { out: new Uint8Array(length + 1) })
        : inflateInSteps(deflated, new Uint8Array(length));
    return column.length === length ? column : undefined;
  } catch {
    return undefined;
  }
}

/** Throws at the first piece that does not fit into `column`. */
function inflateInSteps(deflated: Uint8Array, column: Uint8Array): Uint8Array {
  let filled = 0;
  const inflater = new Inflate(piece => {
    column.set(piece, filled);
    filled += piece.length;
  });
  for (let at = 0; at < deflated.length; at += inflateStepBytes)
    inflater.push(deflated.subarray(at, at + inflateStepBytes), at + inflateStepBytes >= deflated.length);
  return column.subarray(0, filled);
}

/** Operations of one length are nearly always of one form, so their n-th bytes resemble each other. */
function byLength(values: readonly Uint8Array[]): Map<number, Uint8Array[]> {
  const groups = new Map<number, Uint8Array[]>();
  for (const value of values)
    if (groups.get(value.length)?.push(value) === undefined) groups.set(value.length, [value]);
  return groups;
}

const repeatsIn = (bytes: readonly number[]): number =>
  bytes.reduce((count, byte, at) => count + Number(byte === bytes[at - 1]), 0);

/**
 * Writes the first bytes of all values of one length, then their second bytes, and so on. A row that
 * counts up is written as differences. This needs no knowledge of what the operations mean.
 */
export function transpose(values: readonly Uint8Array[]): Uint8Array {
  const writer = new Writer();
  for (const [length, group] of byLength(values)) {
    if (length > transposedBytesMax) for (const value of group) writer.bytes(value);
    else
      for (let at = 0; at < length; at++) {
        const row = group.map(value => value[at] as number);
        const deltas = row.map((byte, n) => (byte - (row[n - 1] ?? 0)) & 255);
        const isDelta = repeatsIn(deltas) > repeatsIn(row) + row.length / 8;
        writer.byte(Number(isDelta)).bytes(Uint8Array.from(isDelta ? deltas : row));
      }
  }
  return writer.finish();
}

export function untranspose(reader: Reader, lengths: readonly number[]): Uint8Array[] {
  if (lengths.reduce((sum, length) => sum + length, 0) > reader.left) reader.fail('short');
  const buffer = new ArrayBuffer(reader.left);
  let end = 0;
  const values = lengths.map(length => new Uint8Array(buffer, (end += length) - length, length));
  for (const [length, group] of byLength(values)) {
    if (length > transposedBytesMax) for (const value of group) value.set(reader.bytes(length));
    else
      for (let at = 0; at < length; at++) {
        const carry = reader.varUint(1);
        let last = 0;
        for (const value of group) value[at] = last = (reader.byte() + carry * last) & 255;
      }
  }
  reader.end();
  return values;
}
