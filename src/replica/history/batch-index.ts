/**
 * The in-memory index of a long history. It has eight bytes for each batch: which writer's log it is in, its
 * rough length, and a 48-bit fingerprint of its id. Here a **log** is one writer's sequence of batches. A
 * **log index** is a batch's position in the whole history, in this device's order of delivery.
 *
 * A prefix of the id would let a writer invent a dependency that some replicas believe they have. So the
 * fingerprint is a multiply-shift hash (Dietzfelbinger 1996) of the whole id, under a key that never leaves
 * the device. A batch is found by its log and number. Only an id alone, such as a dependency on an old batch,
 * takes a scan, at about a millisecond for a million batches.
 *
 * Fingerprints would be most of a space's disk, so a checkpoint has only the latest. An older one is **unknown**
 * until its batch is read (PACK11).
 */
import { concatBytes, hexByte } from '../../base/bytes.ts';
import type { Reader, Writer } from '../../base/codec.ts';
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Numbered } from '../../sync/branches.ts';
import { Numbers } from '../../sync/numbers.ts';
import type { Delivered, StoredIndex } from '../../sync/delivery-order.ts';
import { sizeClasses, sizeClassOf, sizeUnit } from './index-format.ts';

/** Three hashes of sixteen words, each with an offset. */
export const indexKeyBytes = 3 * 17 * 4;

type Log = Pick<Batch, 'replicaId' | 'incarnation'>;
type Branches = Pick<BatchLog, 'branchNamed' | 'branchesOf' | 'forked'>;
type Column = Uint16Array | Uint32Array;

const bytesOf = ({ buffer, byteOffset, byteLength }: Column): Uint8Array =>
  new Uint8Array(buffer, byteOffset, byteLength);

/** Writes `from` and the numbers after it, below `to`. Returns the index after them. */
function fillRange(numbers: Uint32Array, index: number, from: number, to: number): number {
  for (let number = from; number < to; number++) numbers[index + number - from] = number;
  return index + to - from;
}

/** Run-length encodes the entries of an index. */
export function writeOrder(writer: Writer, entries: Column): Writer {
  const size = entries.length;
  for (let from = 0, to = 0; from < size; from = to) {
    const entry = entries[from] as number;
    while (to < size && entries[to] === entry) to++;
    if (to - from === 1) writer.varUint(2 * entry);
    else writer.varUint(2 * entry + 1).varUint(to - from);
  }
  return writer;
}

export class BatchIndex implements StoredIndex {
  /** In the order of their first batches. */
  readonly logs: Log[] = [];
  size = 0;
  /** Before this log index, fingerprints may be unknown, which is 0. */
  knownFrom = 0;
  readonly #pinned = new Map<BatchId, number>();
  readonly #log: Branches;
  readonly #key = new Uint32Array(indexKeyBytes / 4);
  #lastSequence = 0;
  readonly #numberOfLog = new Map<ReplicaId, number>();
  #high = new Uint32Array();
  #low = new Uint16Array();
  /** `sizeClasses * log + sizeClass`. It widens once there are too many logs for 16 bits. */
  #entries: Uint16Array | Uint32Array = new Uint16Array();

  /** `key`: `indexKeyBytes` random bytes. */
  constructor(log: Branches, key: Uint8Array) {
    this.#log = log;
    bytesOf(this.#key).set(key);
  }

  /** The entry of each batch. */
  get order(): Column {
    return this.#entries.subarray(0, this.size);
  }

  /** Adds batches whose fingerprints are unknown. Their `entries` number the logs as `logs` does. */
  addUnknown(entries: Uint16Array, logs: readonly Log[]): void {
    const numbers = logs.map(log => this.#numberOfLog.get(log.replicaId) ?? this.#addLog(log));
    const renumbered = Uint32Array.from(
      { length: sizeClasses * logs.length },
      (_, entry) =>
        sizeClasses * (numbers[Math.floor(entry / sizeClasses)] as number) + (entry % sizeClasses),
    );
    this.#reserve(Math.max(this.#high.length, this.size + entries.length));
    const ours = this.#entries.subarray(this.size);
    for (let at = 0; at < entries.length; at++) ours[at] = renumbered[entries[at] as number] as number;
    this.size += entries.length;
  }
  /** The hash key. `verifier.ts`, which replays a joiner's history, must compute the same fingerprints. */
  get key(): Uint8Array {
    return bytesOf(this.#key).slice();
  }

  add(batch: Batch): void {
    const { id, replicaId, incarnation } = batch;
    if (this.size === this.#high.length) this.#reserve(this.size + (this.size >> 4));
    const logIndex = this.size++;
    this.#set(logIndex, id);
    const log = this.#numberOfLog.get(replicaId) ?? this.#addLog({ replicaId, incarnation });
    this.#entries[logIndex] = sizeClasses * log + sizeClassOf(batch);
  }

  /** `batch`: the one with this id, if it is at hand. Where a fingerprint is unknown, its log and number decide. */
  logIndexOf(id: BatchId, batch?: Numbered): number | undefined {
    if (batch !== undefined && this.#isAfterFork(batch)) return this.#logIndexInBranches(id, batch);
    const expected = batch && this.#logIndexInStem(batch);
    if ((expected ?? 0) >= this.size) return undefined;
    const { high, low } = this.#fingerprint(id);
    if (expected !== undefined)
      return this.#holds(expected, high, low) || this.#holds(expected, 0, 0) ? expected : undefined;
    if (this.#pinned.has(id)) return this.#pinned.get(id);
    for (let at = this.size; at > 0;) {
      at = this.#high.lastIndexOf(high, at - 1);
      if (at >= 0 && this.#low[at] === low) return at;
    }
    return undefined;
  }
  /** Infinite if it has none. */
  #logIndexInStem({ replicaId, sequence }: Numbered): number {
    const { base = Infinity, logIndexes } = this.#log.branchNamed(replicaId) ?? {};
    return (sequence < base ? undefined : logIndexes?.at(sequence - base)) ?? Infinity;
  }
  #isAfterFork({ replicaId, sequence }: Numbered): boolean {
    return (
      this.#log.forked.has(replicaId) &&
      sequence >= (this.#log.branchNamed(replicaId)?.logIndexes.length ?? 0)
    );
  }
  /** Branches share their numbers, so only a fingerprint decides. A forked log is opened with all of them. */
  #logIndexInBranches(id: BatchId, { replicaId, sequence }: Numbered): number | undefined {
    const { high, low } = this.#fingerprint(id);
    return this.#log
      .branchesOf(replicaId)
      .map(({ base, logIndexes }) => (sequence < base ? undefined : logIndexes.at(sequence - base)))
      .find(logIndex => logIndex !== undefined && logIndex < this.size && this.#holds(logIndex, high, low));
  }
  #holds(logIndex: number, high: number, low: number): boolean {
    return this.#high[logIndex] === high && this.#low[logIndex] === low;
  }

  /** Sets the fingerprint of a stored batch, in case it is unknown. */
  learn(batch: Numbered & Pick<Batch, 'id'>): void {
    const logIndex = this.logIndexOf(batch.id, batch);
    if (logIndex !== undefined) this.#set(logIndex, batch.id);
  }
  /** `other` was read from the same checkpoint. */
  learnFrom(other: BatchIndex): void {
    this.fill({ from: 0, to: this.knownFrom }, other.fingerprints(0, this.knownFrom));
    this.knownFrom = other.knownFrom;
  }
  isUnknown(logIndex: number): boolean {
    return logIndex < this.knownFrom && this.#holds(logIndex, 0, 0);
  }
  /** The log index of the batch with this log and number, if its fingerprint is unknown. */
  unknownAt(batch: Numbered): number | undefined {
    const logIndex = this.#logIndexInStem(batch);
    return this.isUnknown(logIndex) ? logIndex : undefined;
  }
  /** For an id that opening a space looks up, such as the last of a log. */
  pin(id: BatchId, logIndex: number): void {
    this.#pinned.set(id, logIndex);
    if (this.isUnknown(logIndex)) this.#set(logIndex, id);
  }
  #set(logIndex: number, id: BatchId): void {
    const { high, low } = this.#fingerprint(id);
    this.#high[logIndex] = high;
    this.#low[logIndex] = low;
  }

  at(logIndex: number): Delivered {
    const entry = this.#entries[logIndex] as number;
    const { replicaId, incarnation } = this.logs[Math.floor(entry / sizeClasses)] as Log;
    const branch = this.#log.forked.has(replicaId)
      ? this.#log
          .branchesOf(replicaId)
          .find(({ logIndexes }) => logIndexes.at(logIndexes.countBelow(logIndex)) === logIndex)
      : this.#log.branchNamed(replicaId);
    const logIndexes = branch?.logIndexes;
    // Replies to peers ask for one index after another, each several times.
    if (logIndexes?.at(this.#lastSequence) !== logIndex && logIndexes?.at(++this.#lastSequence) !== logIndex)
      this.#lastSequence = logIndexes?.countBelow(logIndex) ?? 0;
    const sequence = (branch?.base ?? 0) + this.#lastSequence;
    return { replicaId, incarnation, sequence, length: sizeUnit << (entry % sizeClasses) };
  }

  /** Little-endian, like every platform that we run on. */
  fingerprints(from: number, to: number): Uint8Array {
    return concatBytes(bytesOf(this.#high.subarray(from, to)), bytesOf(this.#low.subarray(from, to)));
  }
  /** The inverse. */
  fill({ from, to }: { readonly from: number; readonly to: number }, bytes: Uint8Array): void {
    bytesOf(this.#high).set(bytes.subarray(0, 4 * (to - from)), 4 * from);
    bytesOf(this.#low).set(bytes.subarray(4 * (to - from)), 2 * from);
  }

  /** Everything but `logs`, and the fingerprints before `from`. */
  write(writer: Writer, from: number): void {
    const { size } = this;
    writer.bytes(bytesOf(this.#key)).varUint(size).bytes(this.fingerprints(from, size));
    writeOrder(writer, this.order);
  }

  /** Fills an empty index. Returns the log indexes of each log's batches. */
  read(reader: Reader, logs: readonly (Log & { readonly count: number })[], from: number): Numbers[] {
    for (const { replicaId, incarnation } of logs) this.#addLog({ replicaId, incarnation });
    bytesOf(this.#key).set(reader.bytes(indexKeyBytes));
    this.knownFrom = from;
    const size = (this.size = reader.varUint(from + reader.left));
    if (size < from || size !== logs.reduce((sum, { count }) => sum + count, 0))
      reader.fail('the index does not match the logs');
    this.#reserve(size);
    this.fill({ from, to: size }, reader.bytes(6 * (size - from)));
    // With spare room, or the first keystroke would copy them all.
    const logIndexes = logs.map(({ count }) => new Uint32Array(count + (count >> 8)));
    const counts = new Uint32Array(logs.length);
    for (let logIndex = 0; logIndex < size;) {
      const head = reader.varUint(2 * sizeClasses * logs.length - 1);
      const log = Math.floor((head >> 1) / sizeClasses);
      const end = logIndex + (head % 2 === 0 ? 1 : reader.varUint(size - logIndex));
      counts[log] = fillRange(logIndexes[log] as Uint32Array, counts[log] as number, logIndex, end);
      // `fill` costs more than it saves for a single batch, which is the rule while several people type.
      if (head % 2 === 0) this.#entries[logIndex] = head >> 1;
      else this.#entries.fill(head >> 1, logIndex, end);
      logIndex = end;
    }
    return logIndexes.map((numbers, log) => new Numbers(numbers, counts[log]));
  }

  #addLog(log: Log): number {
    if (sizeClasses * this.logs.length === 2 ** 16) this.#entries = Uint32Array.from(this.#entries);
    this.#numberOfLog.set(log.replicaId, this.logs.length);
    return this.logs.push(log) - 1;
  }

  #reserve(count: number): void {
    const grown = <Kind extends Column>(from: Kind, Type: new (length: number) => Kind): Kind => {
      const to = new Type(count + 4096);
      to.set(from);
      return to;
    };
    this.#high = grown(this.#high, Uint32Array);
    this.#low = grown(this.#low, Uint16Array);
    this.#entries = grown<Column>(
      this.#entries,
      this.#entries instanceof Uint32Array ? Uint32Array : Uint16Array,
    );
  }

  #fingerprint(id: BatchId): { high: number; low: number } {
    const key = this.#key;
    let a = 0;
    let b = 0;
    let c = 0;
    for (let n = 0; n <= 16; n++) {
      const word = n === 16 ? 1 : (hexByte(id, 2 * n) << 8) | hexByte(id, 2 * n + 1);
      a = (a + Math.imul(word, key[3 * n] as number)) | 0;
      b = (b + Math.imul(word, key[3 * n + 1] as number)) | 0;
      c = (c + Math.imul(word, key[3 * n + 2] as number)) | 0;
    }
    return { high: ((a & 0xffff0000) | (b >>> 16)) >>> 0, low: c >>> 16 };
  }
}
