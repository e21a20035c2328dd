/**
 * Reads batches by log index (their order of delivery), from memory, packs (compressed runs of batches) or
 * single records.
 */
import type { BatchId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import { decodeStored } from '../../replica/disk/stored-batches.ts';
import type { PackDirectory } from '../../replica/history/pack-directory.ts';
import type { HistoryPort } from '../../replica/history/history-port.ts';
import type { BatchKey, PackReader, Store } from '../../storage/store.ts';
import type { Batch } from '../../sync/batch.ts';
import { span } from '../../sync/numbers.ts';
import type { Range } from '../../sync/packs/key.ts';
import { decodePack } from '../../sync/packs/pack.ts';
import { TransientFailure } from '../runtime/failures.ts';
import type { BatchIndex } from '../../replica/history/batch-index.ts';

export type HistoryDisk = PackReader & Pick<Store, 'scrub'>;

type Note = (batches: readonly Batch[]) => void;

export const firstId = '0'.repeat(64) as BatchId;
/** Bounds the memory of one read if the batches are pastes or pictures. */
const sliceBytesMax = 4 * 1024 * 1024;

/** Empty if it is damaged, which is reported to `directory`. */
export async function readPack(
  crypto: Crypto,
  disk: PackReader,
  directory: PackDirectory,
  key: string,
): Promise<Batch[]> {
  const [bytes] = await disk.readPacks([key]);
  const batches = bytes && decodePack(crypto, bytes);
  if (batches?.ok === true) return batches.value;
  directory.setDamaged(key);
  return [];
}

/** Every method rejects if the disk does not answer. */
export class StoredLog {
  readonly disk: HistoryDisk;
  readonly directory: PackDirectory;
  /** The log indexes of batches that neither disk nor memory has. */
  readonly lost = new Set<number>();
  readonly #port: HistoryPort;
  readonly #index: BatchIndex;
  /** Consecutive reads share the pack at their boundary. */
  readonly #cache = new Map<string, Batch[]>();

  constructor(port: HistoryPort, index: BatchIndex, disk: HistoryDisk, directory: PackDirectory) {
    this.#port = port;
    this.#index = index;
    this.disk = disk;
    this.directory = directory;
  }

  async refresh(): Promise<void> {
    this.directory.merge(await this.disk.packKeys());
  }
  dropCache(): void {
    this.#cache.clear();
  }

  async unpack(key: string): Promise<Batch[]> {
    const batches =
      this.#cache.get(key) ?? (await readPack(this.#port.config.crypto, this.disk, this.directory, key));
    if (batches.length > 0) this.#cache.set(key, batches);
    for (const oldest of this.#cache.keys()) if (this.#cache.size > 3) this.#cache.delete(oldest);
    return batches;
  }

  /** As many of the first `logIndexes` as one read should cover. */
  slice(logIndexes: readonly number[]): number[] {
    let bytes = 0;
    return logIndexes.filter(
      (logIndex, at) => (bytes += this.#port.log.at(logIndex).length) <= sliceBytesMax || at === 0,
    );
  }

  /** The log indexes of those batches that the log has, in all branches. */
  logIndexesOf({ replicaId, from, count }: Range): number[] {
    return this.#port.log
      .branchesOf(replicaId)
      .flatMap(({ base, logIndexes }) =>
        span(Math.max(base, from), from + count).flatMap(sequence => logIndexes.at(sequence - base) ?? []),
      );
  }

  /** In the order of `logIndexes`, without those that are lost. */
  async read(logIndexes: readonly number[]): Promise<Batch[]> {
    return (await this.readEach(logIndexes)).filter(batch => batch !== undefined);
  }
  async readEach(logIndexes: readonly number[]): Promise<(Batch | undefined)[]> {
    const inMemory = logIndexes.map(logIndex => this.#port.log.delivered.at(logIndex));
    const found = await this.readDisk(logIndexes.filter((_, at) => inMemory[at] === undefined));
    return logIndexes.map((logIndex, at) => inMemory[at] ?? found.get(logIndex));
  }

  /** What the disk lacks of these is written again from memory, or else counts as lost. */
  async readDisk(logIndexes: readonly number[]): Promise<Map<number, Batch>> {
    const { log } = this.#port;
    const found = new Map<number, Batch>();
    /** By log index, where the fingerprint is unknown: the batches with that log and number. */
    const candidates = new Map<number, Batch[]>();
    const note = (batches: readonly Batch[]): void => {
      for (const batch of batches) {
        const unknown = this.#index.unknownAt(batch);
        const logIndex = unknown ?? log.delivered.logIndexOf(batch.id, batch);
        if (logIndex === undefined) continue;
        if (unknown === undefined) found.set(logIndex, batch);
        else if (candidates.get(logIndex)?.push(batch) === undefined) candidates.set(logIndex, [batch]);
      }
    };
    const missing = (): number[] => logIndexes.filter(logIndex => !found.has(logIndex));
    await this.#readPacks(logIndexes, found, note);
    await this.#readRecords(missing(), note);
    await this.#choose(missing(), candidates, found);
    if (missing().length > 0) {
      // The records may have been packed since the last refresh.
      await this.refresh();
      await this.#readPacks(missing(), found, note);
      await this.#choose(missing(), candidates, found);
    }
    for (const logIndex of missing()) {
      const batch = log.delivered.at(logIndex);
      if (batch === undefined) this.lost.add(logIndex);
      else this.#port.rewrite(batch);
    }
    if (this.lost.size > 0) for (const logIndex of found.keys()) this.lost.delete(logIndex);
    return found;
  }

  /**
   * The disk may hold a branch that was never delivered, with the numbers of delivered batches. Then the next batch
   * of the log names the right one. The log's last has a fingerprint.
   */
  async #choose(
    logIndexes: readonly number[],
    candidates: ReadonlyMap<number, readonly Batch[]>,
    found: Map<number, Batch>,
  ): Promise<void> {
    for (const logIndex of logIndexes.toSorted((a, b) => b - a)) {
      const all = candidates.get(logIndex) ?? [];
      let [batch] = all;
      if (batch !== undefined && all.some(({ id }) => id !== batch?.id)) {
        const nextIndex = this.#port.log.logIndexIn(batch.replicaId, batch.sequence + 1);
        const next = found.get(nextIndex) ?? (await this.readEach([nextIndex]))[0];
        batch = all.find(({ id }) => id === next?.previous);
      }
      if (batch === undefined) continue;
      this.#index.learn(batch);
      found.set(logIndex, batch);
    }
  }

  async #readPacks(
    logIndexes: readonly number[],
    found: ReadonlyMap<number, Batch>,
    note: Note,
  ): Promise<void> {
    const tried = new Set<string>();
    for (const logIndex of logIndexes)
      for (const key of found.has(logIndex) ? [] : this.directory.keysAt(this.#port.log.at(logIndex))) {
        if (tried.has(key) || found.has(logIndex)) continue;
        tried.add(key);
        note(await this.unpack(key));
      }
  }

  async #readRecords(logIndexes: readonly number[], note: Note): Promise<void> {
    const { log, config } = this.#port;
    const ranges = new Map<Range['replicaId'], { from: number; to: number }>();
    for (const { replicaId, sequence } of logIndexes.map(logIndex => log.at(logIndex))) {
      const { from = sequence, to = sequence } = ranges.get(replicaId) ?? {};
      ranges.set(replicaId, { from: Math.min(from, sequence), to: Math.max(to, sequence) });
    }
    for (const [replicaId, { from, to }] of ranges) {
      let after: BatchKey | undefined = { replicaId, sequence: from, batchId: firstId };
      // A fork has several records with one number.
      while (after?.replicaId === replicaId && after.sequence <= to) {
        const step = await this.disk.scrub(after, Math.min(logIndexes.length, to - after.sequence) + 2);
        if (!step.ok) throw new TransientFailure(`the disk cannot be read: ${step.reason}`);
        note(decodeStored(config, step.whole).batches);
        after = step.next;
      }
    }
  }
}
