/**
 * Reads old batches, by log index or as a stream. A batch takes about 600 bytes of memory and a space may
 * have millions, so nothing here holds more than a few packs (stored runs of batches), and no caller should
 * collect what it is given (READ1).
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { packBatchesMax } from '../../base/limits.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Text } from '../../crdt/text/text.ts';
import { longLogBatches } from '../../replica/history/history.ts';
import type { Replica } from '../../replica/replica.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import { type Batch, decodeBatch } from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { span } from '../../sync/numbers.ts';
import { countersOf } from '../../sync/spot.ts';
import { type Watched, until } from '../until.ts';

/** The log could not be read from the disk. */
export class UnreadableLog extends Error {
  override readonly name = 'UnreadableLog';
}

/** The app has its own message for this. */
class HistoryAwaited extends UnreadableLog {
  readonly isHistoryAwaited = true;
}

export interface Placed {
  /** In the order of delivery. */
  readonly logIndex: number;
  readonly batch: Batch;
}

/** Every read leaves out lost batches, and rejects with `UnreadableLog`. The log behind a snapshot must have been read. */
export class LogReader {
  readonly replica: Replica;
  readonly log: BatchLog;
  /** By log index: the counter after that batch. Binary searches begin with the same probes. */
  readonly #ends = new Map<number, number | undefined>();

  /** Waits for the log behind a snapshot, and for unverified history as long as that is arriving. */
  static async open(driver: Watched & { readonly replica?: Replica }, replica: Replica): Promise<LogReader> {
    const isComing = ({ verification }: Replica): boolean =>
      verification.type === 'promised' && !verification.isStalled;
    await until(driver, () => !isComing(replica) || (driver.replica ?? replica) !== replica);
    if (isComing(replica)) throw unreadable();
    if (replica.verification.type === 'promised')
      throw new HistoryAwaited(
        'this device is still waiting for the history, which comes when a device that has it is online',
      );
    return new LogReader(replica);
  }

  constructor(replica: Replica) {
    this.replica = replica;
    this.log = replica.batchLog;
  }

  get #segmentSize(): number {
    return this.replica.history?.segments.size ?? longLogBatches;
  }

  /** The batches at these log indexes, some at a time. */
  async *read(logIndexes: readonly number[]): AsyncGenerator<Placed[]> {
    const { history, delivered } = this.replica;
    for (let done = 0; done < logIndexes.length;) {
      const some = logIndexes.slice(done, done + packBatchesMax);
      const batches =
        (await history?.readSome(some).catch((cause: unknown) => Promise.reject(unreadable(cause)))) ??
        some.map(logIndex => delivered.at(logIndex));
      done += batches.length;
      yield batches.flatMap((batch, at) =>
        batch === undefined ? [] : { logIndex: some[at] as number, batch },
      );
    }
  }

  /**
   * The same for `from <= logIndex < to`. With `documentId`, it skips segments (fixed ranges of log indexes)
   * that are known not to change it.
   */
  async *stream(from: number, to: number, documentId?: DocumentId): AsyncGenerator<Placed[]> {
    const segments = this.replica.history?.segments;
    const size = this.#segmentSize;
    for (let segment = Math.floor(from / size); segment * size < to; segment++) {
      if (documentId !== undefined && segments?.changes(segment, documentId) === false) continue;
      for await (const some of this.read(
        span(Math.max(from, segment * size), Math.min(to, (segment + 1) * size)),
      )) {
        segments?.learn(
          segment,
          some.map(({ batch }) => batch),
        );
        yield some;
      }
    }
  }

  /** Where the last `count` segments that change a document begin; 0 if no earlier one can. */
  async startOfLast(count: number, documentId: DocumentId): Promise<number> {
    const { history, delivered } = this.replica;
    const size = this.#segmentSize;
    if (history === undefined || count * size >= delivered.length) return 0;
    let left = count;
    for (let segment = Math.floor(delivered.length / size) - 1; segment >= 0; segment--) {
      const end = (segment + 1) * size;
      if (left > 0 && history.segments.changes(segment, documentId) === undefined)
        await this.stream(end - size, end).next();
      if (history.segments.changes(segment, documentId) !== false && left-- === 0) return end;
    }
    return 0;
  }

  /** The batch with this text operation. Undefined if it is in no batch yet, or from before an erasure. */
  async batchWith(id: OpId): Promise<Batch | undefined> {
    const logIndex = this.log.branchNamed(id.replicaId)?.logIndexes.at(await this.#positionOf(id));
    return logIndex === undefined ? undefined : this.#at(logIndex);
  }

  /** The batch in which the character at `index` was written. */
  async authorAt(text: Text, index: number): Promise<Batch | undefined> {
    const id = index < text.length ? text.relativePosition(index, 1).id : null;
    return id === null ? undefined : this.batchWith(id);
  }

  /** Batches among which are those with these text operations, unless history was erased since. */
  async *around(ids: readonly OpId[]): AsyncGenerator<Placed[]> {
    /** By log: the counter and the position after what has been read. */
    const readTo = new Map<ReplicaId, { counter: number; at: number }>();
    const size = 2 * this.#segmentSize;
    for (const id of ids.toSorted((a, b) => a.counter - b.counter)) {
      const logIndexes = this.log.branchNamed(id.replicaId)?.logIndexes;
      let last = readTo.get(id.replicaId);
      while (logIndexes !== undefined && id.counter >= (last?.counter ?? 0)) {
        // Letters that were deleted together were mostly typed together, so reading on is cheaper than a search.
        const near = last !== undefined && id.counter - last.counter < size ? last : undefined;
        const from = near?.at ?? Math.max(last?.at ?? 0, await this.#positionOf(id));
        if (from >= logIndexes.length) break;
        last = { counter: last?.counter ?? 0, at: Math.min(logIndexes.length, from + (near ? size : 1)) };
        readTo.set(id.replicaId, last);
        for await (const some of this.read(span(from, last.at).map(at => logIndexes.at(at) as number))) {
          last.counter = Math.max(last.counter, ...some.map(({ batch }) => counterEndOf(batch) ?? 0));
          yield some;
        }
      }
    }
  }

  /** Where in its log the batch with this operation is. Beyond the end if there is none. */
  async #positionOf({ replicaId, counter }: OpId): Promise<number> {
    const { logIndexes, tail } = this.log.branchNamed(replicaId) ?? {};
    if (logIndexes === undefined || counter >= (tail?.nextCounter ?? 0)) return Infinity;
    let low = 0;
    let high = logIndexes.length;
    let found = high;
    while (low < high) {
      const middle = (low + high) >> 1;
      let probe = middle - 1;
      let end: number | undefined;
      // Records have no counters.
      while (end === undefined && ++probe < high)
        end = await this.#counterEndAt(logIndexes.at(probe) as number);
      if (end !== undefined && end <= counter) low = probe + 1;
      else high = middle;
      if (end !== undefined && end > counter) found = probe;
    }
    return found;
  }

  async #counterEndAt(logIndex: number): Promise<number | undefined> {
    if (!this.#ends.has(logIndex)) this.#ends.set(logIndex, counterEndOf(await this.#at(logIndex)));
    return this.#ends.get(logIndex);
  }

  async #at(logIndex: number): Promise<Batch | undefined> {
    for await (const [first] of this.read([logIndex])) return first?.batch;
    return undefined;
  }
}

/** A copy that is safe to retain. The batch itself holds on to the buffer of its whole pack. */
export function detached(batch: Batch): Batch {
  const copy = batch.pack && decodeBatch(nobleCrypto, batch.bytes.slice());
  return copy?.ok === true ? copy.value : batch;
}

const counterEndOf = (batch: Batch | undefined): number | undefined =>
  batch?.body.type === 'operations' ? batch.body.firstCounter + countersOf(batch) : undefined;

const unreadable = (cause?: unknown): UnreadableLog =>
  new UnreadableLog(
    'the history could not be read: the disk has failed, or the space was closed or got a new link',
    { cause },
  );
