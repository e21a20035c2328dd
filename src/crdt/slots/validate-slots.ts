/**
 * The validation pass over the encoded slots of a list or a tree. A slot is a position with a permanent id,
 * and a run is a chain of slots with consecutive counters. Are the bytes what `slots-bytes.ts` writes, and
 * does every run hang on the root in the end? Building them to find out would take dozens of bytes for each
 * byte, and a sender could make us hold that for a megabyte with one mistake at its end. So this keeps almost
 * nothing: where every fourth run and every eighth slot of a move stands in the bytes. What lies between is
 * read again on request.
 */
import type { Reader } from '../../base/codec.ts';
import { counterMax } from '../../base/limits.ts';
import { ReplicaReader, type Replicas } from '../replicas.ts';
import { Numbers } from './numbers.ts';
import { RunCursor } from './run-cursor.ts';

/** Two numbers for each sample. A run has at least three bytes. */
const runsPerSample = 4;
/** Two numbers for each sample. Such a slot has at least one byte. */
const movesASample = 8;

export class ValidatedSlots {
  readonly replicaCount: number;
  readonly #reader: Reader;
  readonly #limits: Float64Array | undefined;
  /**
   * By replica: how many runs stand before its own, and how many samples of them. It has one entry more than
   * there are replicas.
   */
  readonly #runs: Uint32Array;
  readonly #runSamples: Uint32Array;
  /**
   * For every fourth run of a replica: where the one before it ends, where it stands in the bytes, and how
   * many slots come before it.
   */
  readonly #ends = new Numbers();
  readonly #runsAt = new Numbers();
  readonly #slotsBefore = new Numbers();
  /** The same for the slots of moves. */
  readonly #moves: Uint32Array;
  readonly #moveSamples: Uint32Array;
  readonly #nexts = new Numbers();
  readonly #movesAt = new Numbers();
  #slotCount = 0;

  /** Reads the table of replicas and their runs. */
  constructor(reader: Reader, replicas: Replicas | undefined) {
    this.#reader = reader;
    const names = new ReplicaReader(reader, replicas);
    this.replicaCount = reader.varUint(names.countMax);
    this.#limits = replicas === undefined ? undefined : new Float64Array(this.replicaCount);
    for (let place = 0; place < this.replicaCount; place++) {
      names.next();
      if (this.#limits !== undefined) this.#limits[place] = names.end;
    }
    this.#runs = new Uint32Array(this.replicaCount + 1);
    this.#runSamples = new Uint32Array(this.replicaCount + 1);
    this.#moves = new Uint32Array(this.replicaCount + 1);
    this.#moveSamples = new Uint32Array(this.replicaCount + 1);
    let total = 0;
    for (let place = 0; place < this.replicaCount; place++) {
      const count = RunCursor.readCount(reader);
      const cursor = new RunCursor(reader, this.replicaCount);
      for (let i = 0; i < count; i++) {
        if (i % runsPerSample === 0) {
          this.#ends.push(cursor.end);
          this.#runsAt.push(reader.at);
          this.#slotsBefore.push(this.#slotCount);
        }
        const before = cursor.end;
        cursor.next();
        if (i > 0 && cursor.start === before && cursor.isChained(place)) reader.fail('not the one encoding');
        this.#slotCount += cursor.end - cursor.start;
      }
      if (cursor.end > this.endOf(place)) reader.fail('counter out of range');
      total += count;
      this.#runs[place + 1] = total;
      this.#runSamples[place + 1] = this.#ends.length;
    }
    this.#hangTogether(total);
  }

  get slotCount(): number {
    return this.#slotCount;
  }

  get moveCount(): number {
    return this.#moves[this.replicaCount] as number;
  }

  /** The counters of that replica lie below it. */
  endOf(place: number): number {
    return this.#limits?.[place] ?? counterMax;
  }

  hasSlots(place: number): boolean {
    return this.#countOf(this.#runs, place) > 0;
  }

  /** Reads its runs again, from the first on. */
  runsOf(place: number): { readonly cursor: RunCursor; readonly count: number } {
    const sample = this.#runSamples[place] as number;
    const count = this.#countOf(this.#runs, place);
    const at = count === 0 ? 0 : this.#runsAt.at(sample);
    return { cursor: new RunCursor(this.#reader.again(at), this.replicaCount), count };
  }

  /** Reads which slots moves made, and checks that all of them are slots. */
  readMoves(reader: Reader): void {
    for (let place = 0; place < this.replicaCount; place++) {
      const count = reader.varUint(reader.left);
      const { cursor, count: runs } = this.runsOf(place);
      let seen = 0;
      let next = 0;
      for (let i = 0; i < count; i++) {
        if (i % movesASample === 0) {
          this.#nexts.push(next);
          this.#movesAt.push(reader.at);
        }
        const counter = next + reader.varUint(counterMax);
        for (; cursor.end <= counter && seen < runs; seen++) cursor.next();
        if (counter < cursor.start || counter >= cursor.end) reader.fail('unknown slot');
        next = counter + 1;
      }
      this.#moves[place + 1] = (this.#moves[place] as number) + count;
      this.#moveSamples[place + 1] = this.#nexts.length;
    }
  }

  /** Reads the slots that moves of a replica made again, from the first on. */
  movesOf(place: number): MoveCursor {
    const sample = this.#moveSamples[place] as number;
    const count = this.#countOf(this.#moves, place);
    return new MoveCursor(this.#reader.again(count === 0 ? 0 : this.#movesAt.at(sample)), 0, count);
  }

  /** The number of a move's slot among all such slots, or -1 if no move made it. */
  moveAt(place: number, counter: number): number {
    const cursor = this.#movesBefore(place, counter);
    return cursor.counter === counter ? (this.#moves[place + 1] as number) - cursor.left - 1 : -1;
  }

  /**
   * The number of a slot that no move made among all such slots, by replica and counter, or -1 if
   * there is none.
   */
  nodeAt(place: number, counter: number): number {
    const slots = this.#slotsUpTo(place, counter);
    if (slots < 0) return -1;
    const cursor = this.#movesBefore(place, counter);
    if (cursor.counter === counter) return -1;
    const passed = cursor.counter < counter ? 0 : 1;
    return slots - ((this.#moves[place + 1] as number) - cursor.left - passed);
  }

  /** A cursor at the first slot of a move at or after `counter`, or after the last one. */
  #movesBefore(place: number, counter: number): MoveCursor {
    const first = this.#moveSamples[place] as number;
    const sample = this.#nexts.countUpTo(counter, first, this.#moveSamples[place + 1] as number) - 1;
    const count = this.#countOf(this.#moves, place);
    if (sample < first) return new MoveCursor(this.#reader, 0, count);
    const passed = (sample - first) * movesASample;
    const cursor = new MoveCursor(
      this.#reader.again(this.#movesAt.at(sample)),
      this.#nexts.at(sample),
      count - passed,
    );
    while (cursor.counter < counter && cursor.left > 0) cursor.next();
    return cursor;
  }

  /**
   * How many slots come before `counter` of that replica, including those of all replicas before
   * it; -1 if it is no slot.
   */
  #slotsUpTo(place: number, counter: number): number {
    const found = this.#find(place, counter);
    return found === undefined ? -1 : found.slots + counter - found.start;
  }

  /** The run that holds `counter`: its number, and how many slots come before it. */
  #find(
    place: number,
    counter: number,
  ): { readonly run: number; readonly start: number; readonly slots: number } | undefined {
    const first = this.#runSamples[place] as number;
    const sample = this.#ends.countUpTo(counter, first, this.#runSamples[place + 1] as number) - 1;
    if (sample < first) return undefined;
    const cursor = new RunCursor(
      this.#reader.again(this.#runsAt.at(sample)),
      this.replicaCount,
      this.#ends.at(sample),
    );
    const passed = (sample - first) * runsPerSample;
    const last = Math.min(this.#countOf(this.#runs, place), passed + runsPerSample);
    let slots = this.#slotsBefore.at(sample);
    for (let i = passed; i < last; i++) {
      cursor.next();
      if (counter < cursor.end)
        return counter < cursor.start
          ? undefined
          : { run: (this.#runs[place] as number) + i, start: cursor.start, slots };
      slots += cursor.end - cursor.start;
    }
    return undefined;
  }

  /** Follows every run up to the root, and takes each step once. */
  #hangTogether(count: number): void {
    const parents = new Int32Array(count);
    let at = 0;
    for (let place = 0; place < this.replicaCount; place++) {
      const { cursor, count: own } = this.runsOf(place);
      for (let i = 0; i < own; i++) {
        cursor.next();
        const parent = cursor.parent < 0 ? -1 : this.#find(cursor.parent, cursor.parentCounter)?.run;
        parents[at++] = parent ?? this.#reader.fail('a slot hangs nowhere');
      }
    }
    if (!leadsUp(parents)) this.#reader.fail('a slot hangs nowhere');
  }

  #countOf(sums: Uint32Array, place: number): number {
    return (sums[place + 1] as number) - (sums[place] as number);
  }
}

/**
 * Whether `parents` leads to the top from everywhere. It has indexes in itself, or -1 for the top, and is
 * overwritten.
 */
export function leadsUp(parents: Int32Array): boolean {
  for (let from = 0; from < parents.length; from++) {
    // Each way up leaves its own mark. So it recognizes a cycle, and skips what earlier ways have covered.
    const mark = -2 - from;
    let at = from;
    while (at >= 0) {
      const parent = parents[at] as number;
      if (parent === mark) return false;
      parents[at] = mark;
      at = parent;
    }
  }
  return true;
}

/** Goes through the slots that one replica's moves made, as they stand in the bytes. */
class MoveCursor {
  /** The counter of the last slot passed; -1 before the first. */
  counter = -1;
  /** How many are still to come. */
  left: number;
  readonly #reader: Reader;
  #next: number;

  constructor(reader: Reader, next: number, left: number) {
    this.#reader = reader;
    this.#next = next;
    this.left = left;
  }

  next(): void {
    this.counter = this.#next + this.#reader.varUint();
    this.#next = this.counter + 1;
    this.left--;
  }
}
