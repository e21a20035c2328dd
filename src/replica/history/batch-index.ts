/**
 * Nine bytes for each batch of a long log: its log, its rough length, and a 48-bit fingerprint of its id.
 *
 * A prefix of the id would let a writer invent a dependency that some replicas believe they have. So
 * the fingerprint is a multiply-shift hash (Dietzfelbinger 1996) of the whole id, under a key that never
 * leaves the device. A batch is found by its log and number. Only an id alone, such as a dependency on
 * an old batch, takes a scan, at about a millisecond for a million batches.
 */
import { hexByte } from '../../base/bytes.ts';
import type { Reader, Writer } from '../../base/codec.ts';
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import { Numbers } from '../../sync/numbers.ts';
import type { Delivered, Shelf } from '../../sync/shelved.ts';

/** Three hashes of sixteen words, each with an offset. */
export const indexKeyBytes = 3 * 17 * 4;
/** A batch of size class `n` has at most `sizeUnit << n` bytes. */
const sizeUnit = 320;
const sizeClasses = 16;

type Log = Pick<Batch, 'replicaId' | 'incarnation'>;
type Column = Uint8Array | Uint16Array | Uint32Array;

const bytesOf = (column: Column, count: number): Uint8Array =>
  new Uint8Array(column.buffer, 0, count * column.BYTES_PER_ELEMENT);

export class BatchIndex implements Shelf {
  /** In the order of their first batches. */
  readonly logs: Log[] = [];
  size = 0;
  readonly #log: Pick<BatchLog, 'branchNamed'>;
  readonly #key = new Uint32Array(indexKeyBytes / 4);
  readonly #numberOfLog = new Map<ReplicaId, number>();
  #high = new Uint32Array();
  #low = new Uint16Array();
  #logNumbers = new Uint16Array();
  #sizeClasses = new Uint8Array();

  /** `key`: `indexKeyBytes` random bytes. */
  constructor(log: Pick<BatchLog, 'branchNamed'>, key: Uint8Array) {
    this.#log = log;
    bytesOf(this.#key, this.#key.length).set(key);
  }

  add({ id, replicaId, incarnation, bytes }: Batch): void {
    if (this.size === this.#high.length) this.#reserve(this.size + (this.size >> 4));
    const place = this.size++;
    [this.#high[place], this.#low[place]] = this.#fingerprint(id);
    this.#logNumbers[place] = this.#numberOfLog.get(replicaId) ?? this.#addLog({ replicaId, incarnation });
    this.#sizeClasses[place] = 32 - Math.clz32(bytes.length / sizeUnit);
  }

  /** `batch`: the one with this id, if it is at hand. */
  placeOf(id: BatchId, batch?: Batch): number | undefined {
    const expected = batch && (this.#log.branchNamed(batch.replicaId)?.places.at(batch.sequence) ?? Infinity);
    if ((expected ?? 0) >= this.size) return undefined;
    const [high, low] = this.#fingerprint(id);
    if (expected !== undefined)
      return this.#high[expected] === high && this.#low[expected] === low ? expected : undefined;
    for (let place = this.size; place > 0;) {
      place = this.#high.lastIndexOf(high, place - 1);
      if (this.#low[place] === low) return place;
    }
    return undefined;
  }

  at(place: number): Delivered {
    const { replicaId, incarnation } = this.logs[this.#logNumbers[place] as number] as Log;
    const sequence = this.#log.branchNamed(replicaId)?.places.countBelow(place) ?? 0;
    return { replicaId, incarnation, sequence, length: sizeUnit << (this.#sizeClasses[place] as number) };
  }

  /** Everything but `logs`. Fingerprints are little-endian, like every platform that we run on. */
  write(writer: Writer): void {
    const { size } = this;
    writer.bytes(bytesOf(this.#key, this.#key.length)).varUint(size);
    writer.bytes(bytesOf(this.#high, size)).bytes(bytesOf(this.#low, size));
    const [logs, classes] = [this.#logNumbers, this.#sizeClasses];
    for (let from = 0, to = 0; from < size; from = to) {
      while (to < size && logs[to] === logs[from] && classes[to] === classes[from]) to++;
      const entry = (logs[from] as number) * sizeClasses + (classes[from] as number);
      if (to - from === 1) writer.varUint(2 * entry);
      else writer.varUint(2 * entry + 1).varUint(to - from);
    }
  }

  /** Fills an empty index. Returns the places of each log's batches. */
  read(reader: Reader, logs: readonly Log[]): Numbers[] {
    for (const { replicaId, incarnation } of logs) this.#addLog({ replicaId, incarnation });
    bytesOf(this.#key, this.#key.length).set(reader.bytes(indexKeyBytes));
    const size = (this.size = reader.varUint(reader.left));
    this.#reserve(size);
    bytesOf(this.#high, size).set(reader.bytes(4 * size));
    bytesOf(this.#low, size).set(reader.bytes(2 * size));
    const places = logs.map(() => new Numbers());
    for (let place = 0; place < size;) {
      const head = reader.varUint(2 * sizeClasses * logs.length - 1);
      const [log, sizeClass] = [Math.floor((head >> 1) / sizeClasses), (head >> 1) % sizeClasses];
      const end = place + (head % 2 === 0 ? 1 : reader.varUint(size - place));
      places[log]?.pushRange(place, end);
      // `fill` costs more than it saves for a single batch, which is the rule while several type.
      if (head % 2 === 0) [this.#logNumbers[place], this.#sizeClasses[place]] = [log, sizeClass];
      else {
        this.#logNumbers.fill(log, place, end);
        if (sizeClass > 0) this.#sizeClasses.fill(sizeClass, place, end);
      }
      place = end;
    }
    return places;
  }

  #addLog(log: Log): number {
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
    this.#logNumbers = grown(this.#logNumbers, Uint16Array);
    this.#sizeClasses = grown(this.#sizeClasses, Uint8Array);
  }

  #fingerprint(id: BatchId): [high: number, low: number] {
    const key = this.#key;
    let [a, b, c] = [0, 0, 0];
    for (let n = 0; n <= 16; n++) {
      const word = n === 16 ? 1 : (hexByte(id, 2 * n) << 8) | hexByte(id, 2 * n + 1);
      a = (a + Math.imul(word, key[3 * n] as number)) | 0;
      b = (b + Math.imul(word, key[3 * n + 1] as number)) | 0;
      c = (c + Math.imul(word, key[3 * n + 2] as number)) | 0;
    }
    return [((a & 0xffff0000) | (b >>> 16)) >>> 0, c >>> 16];
  }
}
