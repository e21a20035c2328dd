/**
 * Where the log lies once it is written. It is read synchronously, so the driver keeps what is not
 * compacted in memory, beside the disk. `MemoryLogStorage` is that memory, and in tests it is all
 * there is.
 *
 * The log begins with one entry that is no more than an id: the last one that was compacted, whose
 * term appends still have to match.
 */
import { assert } from '../../base/assert.ts';
import { emptyConfiguration, type Configuration } from './configuration.ts';
import { limitBytes, entryBytes, type Entry, type EntryId, type HardState, type Snapshot } from './entry.ts';
import { nobody } from '../member.ts';

/**
 * What the core reads. It always returns what was written last, whether or not the core was told
 * so.
 */
export interface LogStorage {
  readonly hardState: HardState;
  /** The configuration as of the entry that the core starts with as applied. */
  readonly configuration: Configuration;
  /** The index of the first entry that is not compacted. */
  readonly firstIndex: number;
  readonly lastIndex: number;
  /** For an index from `firstIndex - 1` to `lastIndex`. */
  term(index: number): number;
  /**
   * The stored entries in `[low, high)`: the longest prefix within `bytesMax`, but at least one.
   */
  entries(low: number, high: number, bytesMax: number): readonly Entry[];
  /** The latest snapshot; undefined while there is none. Its index is at least `firstIndex - 1`. */
  snapshot(): Snapshot | undefined;
}

/** What a member starts with: the contents of its disk. Pinned: stored by field name. */
export interface StoredLog {
  readonly hardState: HardState;
  readonly snapshot: Snapshot | undefined;
  /** The last entry that was compacted. */
  readonly compacted: EntryId;
  /** All entries after that. */
  readonly entries: readonly Entry[];
}

const nothingVoted: HardState = { term: 0, votedFor: nobody, commitIndex: 0 };

/** Raft's log and hard state, in memory. */
export class MemoryLogStorage implements LogStorage {
  hardState: HardState = nothingVoted;
  configuration: Configuration = emptyConfiguration;
  readonly #bytesOf: (entry: Entry) => number;
  #compacted: EntryId = { term: 0, index: 0 };
  #entries: Entry[] = [];
  #snapshot: Snapshot | undefined = undefined;

  constructor(bytesOf: (entry: Entry) => number = entryBytes) {
    this.#bytesOf = bytesOf;
  }

  static restored({ hardState, snapshot, compacted, entries }: StoredLog): MemoryLogStorage {
    const storage = new MemoryLogStorage();
    storage.hardState = hardState;
    storage.#snapshot = snapshot;
    storage.configuration = snapshot?.configuration ?? emptyConfiguration;
    storage.#compacted = compacted;
    storage.#entries = [...entries];
    return storage;
  }
  stored(): StoredLog {
    const { hardState } = this;
    return { hardState, snapshot: this.#snapshot, compacted: this.#compacted, entries: [...this.#entries] };
  }

  get firstIndex(): number {
    return this.#compacted.index + 1;
  }
  get lastIndex(): number {
    return this.#compacted.index + this.#entries.length;
  }
  term(index: number): number {
    if (index === this.#compacted.index) return this.#compacted.term;
    const entry = this.#entries[index - this.firstIndex];
    assert(entry !== undefined, 'a term is asked of what is stored');
    return entry.term;
  }
  entries(low: number, high: number, bytesMax: number): readonly Entry[] {
    assert(low >= this.firstIndex && high <= this.lastIndex + 1, 'entries are asked of what is stored');
    return limitBytes(
      this.#entries.slice(low - this.firstIndex, high - this.firstIndex),
      bytesMax,
      this.#bytesOf,
    );
  }
  snapshot(): Snapshot | undefined {
    return this.#snapshot;
  }

  /**
   * Replaces everything at and after the first of them. Skips entries that were compacted
   * meanwhile.
   */
  append(entries: readonly Entry[]): void {
    const kept = entries.filter(({ index }) => index >= this.firstIndex);
    const [first] = kept;
    if (first === undefined) return;
    assert(first.index <= this.lastIndex + 1, 'a log has no gaps');
    this.#entries.length = first.index - this.firstIndex;
    for (const entry of kept) this.#entries.push(entry);
  }
  /**
   * A snapshot from the leader replaces the whole log. One that is older than the stored one is
   * ignored.
   */
  applySnapshot(snapshot: Snapshot): void {
    if (this.#snapshot !== undefined && this.#snapshot.index >= snapshot.index) return;
    this.#snapshot = snapshot;
    this.#compacted = { term: snapshot.term, index: snapshot.index };
    this.#entries = [];
    this.configuration = snapshot.configuration;
  }
  /**
   * A snapshot of our own state machine, with which a restart begins. The log stays until
   * `compact`.
   */
  keepSnapshot(snapshot: Snapshot): void {
    if (this.#snapshot !== undefined && this.#snapshot.index >= snapshot.index) return;
    this.#snapshot = snapshot;
    this.configuration = snapshot.configuration;
  }
  /** Drops the entries up to `index`, which must be applied. */
  compact(index: number): void {
    assert(index <= this.lastIndex, 'only what is stored is compacted');
    if (index <= this.#compacted.index) return;
    const term = this.term(index);
    this.#entries = this.#entries.slice(index + 1 - this.firstIndex);
    this.#compacted = { term, index };
  }
}
