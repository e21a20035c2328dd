/**
 * Which stored pack (compressed run of batches) holds which batches, from the keys of the packs. Packs may
 * overlap.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { Batch } from '../../sync/batch.ts';
import { isInRange, isObsoleteKey, rangesOf, type Range } from '../../sync/packs/key.ts';
import { unverifiedKey } from './history.ts';

type Position = Pick<Batch, 'replicaId' | 'sequence'>;
type Entry = Range & { readonly key: string };

export class PackDirectory {
  /** The ranges of each readable pack, by key. */
  readonly packs = new Map<string, readonly Range[]>();
  readonly damaged = new Set<string>();
  /** The records that an earlier version has left. */
  obsoleteKeys: readonly string[] = [];
  hasUnverifiedNote = false;
  readonly #byLog = new Map<ReplicaId, Entry[]>();
  #lastFound = new Map<ReplicaId, Entry | undefined>();

  /** `keys`: all that the store has now. Other tabs add packs too. */
  merge(keys: readonly string[]): void {
    this.hasUnverifiedNote = keys.includes(unverifiedKey);
    this.obsoleteKeys = keys.filter(isObsoleteKey);
    for (const key of keys) if (!this.damaged.has(key)) this.add(key);
  }

  add(key: string): void {
    const ranges = this.packs.has(key) ? [] : rangesOf(key);
    if (ranges.length === 0) return;
    this.setRepaired(key);
    this.packs.set(key, ranges);
    for (const range of ranges) {
      const entry = { ...range, key };
      if (this.#byLog.get(range.replicaId)?.push(entry) === undefined)
        this.#byLog.set(range.replicaId, [entry]);
    }
  }

  setDamaged(key: string): void {
    for (const { replicaId } of this.packs.get(key) ?? [])
      this.#byLog.set(
        replicaId,
        this.#entriesOf(replicaId).filter(entry => entry.key !== key),
      );
    this.#lastFound = new Map();
    this.packs.delete(key);
    this.damaged.add(key);
  }
  /** The disk has the batches of this pack again. */
  setRepaired(key: string): void {
    this.damaged.delete(key);
  }

  /** A pack with a batch at this position. After a fork, that may be of another branch. */
  keyAt({ replicaId, sequence }: Position): string | undefined {
    let entry = this.#lastFound.get(replicaId);
    if (entry === undefined || !isInRange(entry, sequence))
      this.#lastFound.set(
        replicaId,
        (entry = this.#entriesOf(replicaId).find(one => isInRange(one, sequence))),
      );
    return entry?.key;
  }

  keysAt({ replicaId, sequence }: Position): string[] {
    return this.#entriesOf(replicaId)
      .filter(entry => isInRange(entry, sequence))
      .map(({ key }) => key);
  }

  /** The first number of this log that no pack has. */
  firstLoose(replicaId: ReplicaId): number {
    return this.#entriesOf(replicaId)
      .toSorted((a, b) => a.from - b.from)
      .reduce((end, { from, count }) => (from <= end ? Math.max(end, from + count) : end), 0);
  }

  #entriesOf(replicaId: ReplicaId): readonly Entry[] {
    return this.#byLog.get(replicaId) ?? [];
  }
}
