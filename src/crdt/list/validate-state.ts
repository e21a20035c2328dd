/**
 * The validation pass over the bytes of a list, which runs before anything is built: are they the canonical
 * encoding of a list? The work is in proportion to the bytes, and so is the memory, at most four bytes per
 * input byte (docs/protocols/bounds.md). A slot is a position with a permanent id, made by an insert or a
 * move. A living element is one that is not deleted.
 */
import type { Reader } from '../../base/codec.ts';
import { counterMax } from '../../base/limits.ts';
import type { HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import { readStamp } from '../op-bytes.ts';
import type { Replicas } from '../replicas.ts';
import { Bits } from '../slots/bits.ts';
import { ValidatedSlots } from '../slots/validate-slots.ts';
import { readValue } from '../value.ts';

export const listVersion = 1;

export function validateListState(reader: Reader, replicas: Replicas | undefined): void {
  if (reader.byte() !== listVersion) reader.fail('unknown version');
  const slots = new ValidatedSlots(reader, replicas);
  slots.readMoves(reader);
  let count = 0;
  for (let place = 0; place < slots.replicaCount; place++) count += validateLiving(reader, slots, place);
  // A value takes at least one byte.
  if (count > reader.left) reader.fail('short');
  for (let i = 0; i < count; i++) readValue(reader);
  const isNamed = new Bits(slots.replicaCount);
  readTail(reader, slots.replicaCount, ({ index, place, counter }) => {
    if (index >= count) reader.fail('unknown element');
    if (counter >= slots.endOf(place)) reader.fail('counter out of range');
    isNamed.set(place);
  });
  const isEntered = new Bits(slots.moveCount);
  readTail(reader, slots.replicaCount, ({ index, place, counter }) => {
    if (index >= count) reader.fail('unknown element');
    const move = slots.moveAt(place, counter);
    if (move < 0 || !isEntered.set(move)) reader.fail('moved to no slot of a move');
  });
  for (let place = 0; place < slots.replicaCount; place++)
    if (!slots.hasSlots(place) && !isNamed.has(place)) reader.fail('not the one encoding');
}

/**
 * How many elements one replica has. Their ranges cover only slots that no move made, and do not
 * touch.
 */
function validateLiving(reader: Reader, slots: ValidatedSlots, place: number): number {
  const ranges = reader.varUint(reader.left >> 1);
  const { cursor, count: runs } = slots.runsOf(place);
  const moves = slots.movesOf(place);
  let seen = 0;
  let total = 0;
  let at = 0;
  for (let i = 0; i < ranges; i++) {
    const start = at + reader.varUint(counterMax);
    const end = start + reader.varUint(counterMax);
    if (end <= start || end > counterMax) reader.fail('counter out of range');
    if (i > 0 && start === at) reader.fail('not the one encoding');
    for (at = start; at < end; at = cursor.end) {
      for (; cursor.end <= at && seen < runs; seen++) cursor.next();
      if (at < cursor.start || at >= cursor.end) reader.fail('unknown slot');
    }
    at = end;
    while (moves.counter < start && moves.left > 0) moves.next();
    if (moves.counter >= start && moves.counter < end) reader.fail('slot of two kinds');
    total += end - start;
  }
  return total;
}

/** What only a few elements have: their last set, or the slot that a move took them to. */
interface TailEntry {
  /** The number of the living element. */
  readonly index: number;
  /** The write, by the index of its replica in the table, its counter and its stamp. */
  readonly place: number;
  readonly counter: number;
  readonly stamp: HybridTime;
}

export function readTail(reader: Reader, replicaCount: number, take: (entry: TailEntry) => void): void {
  const count = reader.varUint(reader.left);
  let next = 0;
  let wallMs = 0;
  for (let i = 0; i < count; i++) {
    const index = next + reader.varUint();
    const place = reader.varUint();
    if (place >= replicaCount) reader.fail('unknown replica');
    const counter = reader.varUint(counterMax - 1);
    const stamp = readStamp(reader, wallMs);
    take({ index, place, counter, stamp });
    next = index + 1;
    wallMs = stamp.wallMs;
  }
}
