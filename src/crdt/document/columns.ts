/**
 * A column of whole numbers, run-length encoded: each value stands once, with the number of its
 * repeats.
 */
import { Writer, type Reader } from '../../base/codec.ts';

export class RunsWriter {
  readonly #writer = new Writer();
  #value = -1;
  #run = 0;

  add(value: number): void {
    if (value !== this.#value) this.#endRun();
    this.#value = value;
    this.#run++;
  }
  #endRun(): void {
    if (this.#run > 0) this.#writer.varUint(this.#value).varUint(this.#run);
    this.#run = 0;
  }
  finish(): Uint8Array {
    this.#endRun();
    return this.#writer.finish();
  }
}

export function writeRuns(writer: Writer, values: readonly number[]): void {
  const runs = new RunsWriter();
  for (const value of values) runs.add(value);
  writer.bytes(runs.finish());
}

/**
 * `count` values, each at most `max`. The caller ensures that `count` is in proportion to the
 * input: a run takes two bytes, however long it is.
 */
export function readRuns(reader: Reader, count: number, max: number): readonly number[] {
  const values: number[] = [];
  let last = -1;
  while (values.length < count) {
    const value = reader.varUint(Math.max(0, max));
    const run = reader.varUint(count - values.length);
    if (run === 0 || value === last) reader.fail('run not in its one form');
    last = value;
    for (let i = 0; i < run; i++) values.push(value);
  }
  return values;
}

/** Goes through a column of `count` values, each at most `max`, and keeps only the current one. */
export class RunsCursor {
  readonly #reader: Reader;
  readonly #max: number;
  #left: number;
  #value = -1;
  #run = 0;

  constructor(reader: Reader, count: number, max: number) {
    this.#reader = reader;
    this.#left = count;
    this.#max = Math.max(0, max);
  }

  next(): number {
    if (this.#run === 0) this.nextRun();
    this.#run--;
    return this.#value;
  }

  /** Goes to the next run that has not begun, and returns its length. */
  nextRun(): number {
    const value = this.#reader.varUint(this.#max);
    this.#run = this.#reader.varUint(this.#left);
    if (this.#run === 0 || value === this.#value) this.#reader.fail('run not in its one form');
    this.#left -= this.#run;
    this.#value = value;
    return this.#run;
  }

  get value(): number {
    return this.#value;
  }
}

/**
 * Validates a column without keeping its values. Returns a cursor at its beginning, the sum of its values,
 * and the least of them.
 */
export function validateRuns(
  reader: Reader,
  count: number,
  max: number,
): { readonly cursor: RunsCursor; readonly sum: number; readonly least: number } {
  const cursor = new RunsCursor(reader.again(reader.at), count, max);
  const passing = new RunsCursor(reader, count, max);
  let sum = 0;
  let least = Infinity;
  for (let left = count; left > 0;) {
    const run = passing.nextRun();
    sum += run * passing.value;
    least = Math.min(least, passing.value);
    left -= run;
  }
  return { cursor, sum, least };
}
