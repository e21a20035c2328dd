/**
 * An interactive transaction on the client's copy of the store. It reads at one revision, buffers
 * its writes, and commits as one `transaction` command whose comparisons validate it (optimistic
 * concurrency control: Kung and Robinson 1981).
 *
 *     level            reads at             conflicts with a later change of
 *     serializable     its first revision   a key that it read, or a range that it listed
 *     snapshot         its first revision   a key that it writes (first committer wins)
 *     read-committed   the latest here      nothing
 *
 * The machine compares single keys only, so it cannot see a phantom in a range. Therefore every
 * commit also puts one key, the head. A transaction that single keys cannot validate checks the
 * changes up to the present head here, and then compares the head instead.
 */
import { utf8 } from '../../base/bytes.ts';
import { assert } from '../../base/assert.ts';
import { commandBytesMax, transactionOpsMax } from '../../base/limits.ts';
import { transaction, type Comparison, type KeyRange, type Operation, type Transaction } from './commands.ts';
import type { Machine } from './machine.ts';
import { Watch } from './watch.ts';

export const isolationLevels = ['serializable', 'snapshot', 'read-committed'] as const;
/** The isolation level of a store transaction. */
export type Isolation = (typeof isolationLevels)[number];

/** One operation of the command is the head's. */
const writesMax = transactionOpsMax - 1;
/** Leaves room for lengths, the head, and the comparison of a lock. */
const writtenBytesMax = commandBytesMax - 2048;
/** The most that a comparison of a revision takes beside its key. */
const comparisonBytes = 10;

export class ClientTransaction {
  readonly #machine: Machine;
  readonly #isolation: Isolation;
  readonly #revision: number;
  /** The keys that must not change, with their revisions in the snapshot; 0 if absent. */
  readonly #guarded = new Map<string, number>();
  readonly #ranges: KeyRange[] = [];
  readonly #writes = new Map<string, Uint8Array | undefined>();
  #writtenBytes = 0;

  constructor(machine: Machine, isolation: Isolation) {
    this.#machine = machine;
    this.#isolation = isolation;
    this.#revision = machine.revision;
  }

  get isolation(): Isolation {
    return this.#isolation;
  }
  /** The time that the log has told. */
  get nowMs(): number {
    return this.#machine.nowMs;
  }
  get isReadOnly(): boolean {
    return this.#writes.size === 0;
  }
  /** By how many bytes of keys and values a commit now would grow the store; may be negative. */
  growth(machine: Machine): number {
    let bytes = 0;
    for (const [key, value] of this.#writes) {
      const before = machine.get(key)?.value;
      bytes += (value ? sizeOf(key, value) : 0) - (before ? sizeOf(key, before) : 0);
    }
    return bytes;
  }

  get(key: string): Uint8Array | undefined {
    if (this.#writes.has(key)) return this.#writes.get(key);
    const [version] = this.#read(only(key));
    if (this.#isolation === 'serializable') this.#guarded.set(key, version?.revision ?? 0);
    return version?.value;
  }
  /** Ascending by key, with this transaction's own writes. */
  range(range: KeyRange): readonly (readonly [string, Uint8Array])[] {
    if (this.#isolation === 'serializable') this.#ranges.push(range);
    const found = new Map(this.#read(range).map(({ key, value }) => [key, value]));
    for (const [key, value] of this.#writes) if (isIn(range, key)) found.set(key, value);
    return [...found]
      .flatMap(([key, value]) => (value === undefined ? [] : [[key, value] as const]))
      .sort(([a], [b]) => (a < b ? -1 : 1));
  }
  /** `undefined` deletes. Throws a `RangeError` if the transaction would not fit one log entry. */
  write(key: string, value: Uint8Array | undefined): void {
    const isNew = !this.#writes.has(key);
    if (isNew && this.#writes.size === writesMax)
      throw new RangeError(`a transaction writes at most ${writesMax} keys; split it into several`);
    const bytes = this.#writtenBytes + sizeOf(key, value) - (isNew ? 0 : sizeOf(key, this.#writes.get(key)));
    if (bytes > writtenBytesMax)
      throw new RangeError(
        `a transaction writes at most ${writtenBytesMax} bytes of keys and values; this one has ${bytes}`,
      );
    this.#writtenBytes = bytes;
    this.#writes.set(key, value);
    if (this.#isolation === 'snapshot') this.#guarded.set(key, this.#read(only(key))[0]?.revision ?? 0);
  }
  #read(range: KeyRange) {
    const revision = this.#isolation === 'read-committed' ? this.#machine.revision : this.#revision;
    const read = this.#machine.range(range, { revision });
    assert(read.ok, 'the store is not compacted while a transaction reads');
    return read.items;
  }

  /**
   * The command that commits it, or undefined if `machine` already shows a conflict. If the
   * command's comparisons fail, call this again: perhaps only the head has moved.
   */
  commit(machine: Machine, head: string, also?: Comparison): Transaction | undefined {
    if (this.#hasConflict(machine)) return undefined;
    const compared = this.#needsHead() ? [[head, machine.get(head)?.revision ?? 0] as const] : this.#guarded;
    const comparisons = [...compared].map(([key, revision]): Comparison => ({
      type: 'revision',
      key,
      revision,
    }));
    const operations = [...this.#writes, [head, new Uint8Array(0)] as const].map(([key, value]): Operation =>
      value === undefined ? { type: 'delete', key } : { type: 'put', key, value },
    );
    return transaction(also === undefined ? comparisons : [...comparisons, also], operations);
  }
  #hasConflict(machine: Machine): boolean {
    if (this.#guarded.size + this.#ranges.length === 0) return false;
    const since = machine.take(new Watch({ from: '' }, this.#revision + 1), Infinity);
    if (!since.ok) return true;
    return since.changes.some(
      ({ key }) => this.#guarded.has(key) || this.#ranges.some(range => isIn(range, key)),
    );
  }
  #needsHead(): boolean {
    if (this.#ranges.length > 0 || this.#guarded.size >= transactionOpsMax) return true;
    // A key that was created and deleted since compares as unchanged. That is a valid read at the
    // commit, but it would hide the first committer of a write.
    if (this.#isolation === 'snapshot' && [...this.#guarded.values()].includes(0)) return true;
    let bytes = this.#writtenBytes;
    for (const key of this.#guarded.keys()) bytes += sizeOf(key, undefined) + comparisonBytes;
    return bytes > writtenBytesMax;
  }
}

/** All keys that begin with `prefix`. */
export function prefixRange(prefix: string): KeyRange {
  let end = prefix.length;
  while (end > 0 && prefix.charCodeAt(end - 1) === 0xffff) end--;
  if (end === 0) return { from: prefix };
  return { from: prefix, to: prefix.slice(0, end - 1) + String.fromCharCode(prefix.charCodeAt(end - 1) + 1) };
}

const only = (key: string): KeyRange => ({ from: key, to: `${key}\0` });
const isIn = ({ from, to }: KeyRange, key: string): boolean => key >= from && (to === undefined || key < to);
const sizeOf = (key: string, value: Uint8Array | undefined): number =>
  utf8(key).length + (value?.length ?? 0);
