/**
 * Interval tree clocks as bytes: a version byte, then both trees in preorder as bits, in the manner
 * of the paper's appendix (docs/protocols/interval-tree-clock.md). Only normal forms are accepted, so
 * equal stamps have equal bytes.
 */
import { decodeTwice, Writer, type Decoded, type Reader } from '../base/codec.ts';
import { counterMax } from '../base/limits.ts';
import {
  IntervalTreeClock,
  minOf,
  treeDepthMax,
  type EventTree,
  type IdTree,
} from './interval-tree-clock.ts';

const version = 1;

/** Encodes an `IntervalTreeClock`. */
export function encodeIntervalTreeClock({ id, events }: IntervalTreeClock): Uint8Array<ArrayBuffer> {
  const writer = new Writer().byte(version);
  let [byte, used] = [0, 0];
  const bit = (isSet: boolean): void => {
    byte = 2 * byte + Number(isSet);
    if (++used < 8) return;
    writer.byte(byte);
    byte = used = 0;
  };
  const writeId = (tree: IdTree): void => {
    bit(typeof tree !== 'number');
    if (typeof tree === 'number') bit(tree === 1);
    else tree.forEach(writeId);
  };
  const writeEvents = (tree: EventTree): void => {
    bit(typeof tree !== 'number');
    // Elias gamma code of the count plus one: 0 takes one bit.
    const digits = (minOf(tree) + 1).toString(2);
    for (const digit of '0'.repeat(digits.length - 1) + digits) bit(digit === '1');
    if (typeof tree !== 'number') tree.slice(1).forEach(writeEvents);
  };
  writeId(id);
  writeEvents(events);
  while (used > 0) bit(false);
  return writer.finish();
}

/** Decodes an `IntervalTreeClock`, or says why the bytes are invalid. */
export function decodeIntervalTreeClock(bytes: Uint8Array): Decoded<IntervalTreeClock> {
  return decodeTwice(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version of an interval tree clock');
    return readStamp(reader);
  });
}

function readStamp(reader: Reader): IntervalTreeClock {
  let [byte, left] = [0, 0];
  const bit = (): 0 | 1 => {
    if (left === 0) [byte, left] = [reader.byte(), 8];
    return ((byte >> --left) & 1) as 0 | 1;
  };
  const isNode = (depth: number): boolean => bit() === 1 && (depth < treeDepthMax || reader.fail('too deep'));
  const readId = (depth: number): IdTree => {
    if (!isNode(depth)) return bit();
    const [first, second] = [readId(depth + 1), readId(depth + 1)];
    if (typeof first === 'number' && first === second) reader.fail('an id that is not in normal form');
    return reader.looks ? [0, 1] : [first, second];
  };
  const readCount = (max: number): number => {
    let [zeros, value] = [0, 1];
    while (bit() === 0) zeros++;
    for (; zeros > 0 && value <= max + 1; zeros--) value = 2 * value + bit();
    return value - 1 > max ? reader.fail('number too large') : value - 1;
  };
  const readEvents = (depth: number, max: number): EventTree => {
    const hasHalves = isNode(depth);
    const base = readCount(max);
    if (!hasHalves) return base;
    const [first, second] = [readEvents(depth + 1, max - base), readEvents(depth + 1, max - base)];
    if (Math.min(minOf(first), minOf(second)) > 0 || (first === 0 && second === 0))
      reader.fail('events that are not in normal form');
    return reader.looks ? [base, 0, 1] : [base, first, second];
  };
  const stamp = new IntervalTreeClock(readId(0), readEvents(0, counterMax));
  while (left > 0) if (bit() === 1) reader.fail('padding that is not zero');
  return stamp;
}
