/**
 * The durable state of a core (a protocol's pure state machine): a checkpoint, and the transactions since. A
 * new checkpoint replaces them once they are as large as the last one. So a write costs the same on average
 * in a store of any size.
 */
import { diskFailure } from '../failure.ts';
import type { MemberDisk } from './member-disk.ts';
import { RowCodec } from './row-codec.ts';

export interface StateFormat<State, Change, Saved> {
  /** Without a checkpoint: the state at founding. */
  restore(saved: Saved | undefined): State;
  apply(state: State, change: Change): void;
  /** Plain objects, arrays, maps, bytes and scalars. */
  save(state: State): Saved;
  /** For a state with a log: the position up to which `save` leaves that out. */
  compactedTo?(state: State): number;
  /** Leaves out of a change, before it is applied, what `replay` can compute. */
  abridge?(state: State, change: Change): Change;
  /** Applies all stored changes at a restart. By default, with `apply`. */
  replay?(state: State, changes: readonly Change[]): void;
}

/** Pinned: stored by field name. */
type Row<Change, Saved> = { readonly saved: Saved } | { readonly changes: readonly Change[] };

/** A row's key and header, and the manifest that is written with it. */
const rowOverheadBytes = 100;
const changesBytesMin = 64 * 1024;
/** Rather than copy more of a log than this, a checkpoint waits for the log's next compaction. */
const copiedLogBytesMax = 2 ** 20;
/** A checkpoint is postponed for at most this many bytes. A thousand entries of the largest size fit. */
const postponedBytesMax = 20 * 2 ** 20;

export class Journal<State, Change, Saved = unknown> {
  /** Includes the writes in progress. */
  readonly state: State;
  readonly #disk: MemberDisk;
  readonly #name: string;
  readonly #format: StateFormat<State, Change, Saved>;
  #codec = new RowCodec();
  readonly #keys: string[] = [];
  #next = 0;
  #checkpointBytes = 0;
  /** Written since the checkpoint. */
  #changesBytes = 0;
  /** Written since the state's log was compacted; 0 if it has none. */
  #logBytes = 0;

  constructor(disk: MemberDisk, name: string, format: StateFormat<State, Change, Saved>) {
    this.#disk = disk;
    this.#name = name;
    this.#format = format;
    try {
      this.state = this.#load();
    } catch (cause) {
      throw diskFailure(cause);
    }
  }
  #load(): State {
    const format = this.#format;
    const stored = this.#disk.take(this.#name);
    const rows = this.#codec.decode([...stored.values()]) as Row<Change, Saved>[];
    const saved = rows[0] && 'saved' in rows[0] ? rows[0].saved : undefined;
    for (const [key, { length }] of stored) {
      const sequence = Number(key.slice(this.#name.length + 1));
      if (saved !== undefined && this.#keys.length === 0) this.#checkpointBytes = length;
      else if (sequence === this.#next) this.#changesBytes += length + rowOverheadBytes;
      else throw new Error(`a record before ${key} is missing`);
      this.#keys.push(key);
      this.#next = sequence + 1;
    }
    if (format.compactedTo) this.#logBytes = this.#changesBytes;
    const state = format.restore(saved);
    const changes = rows.flatMap(row => ('saved' in row ? [] : row.changes));
    if (format.replay) format.replay(state, changes);
    else for (const change of changes) format.apply(state, change);
    return state;
  }

  /** Writes take effect in the order of the calls. After one has failed, all fail. */
  write(changes: readonly Change[]): Promise<void> {
    const format = this.#format;
    const compactedTo = format.compactedTo?.(this.state);
    const abridged: Change[] = [];
    for (const change of changes) {
      abridged.push(format.abridge?.(this.state, change) ?? change);
      format.apply(this.state, change);
    }
    const row = this.#codec.encode({ changes: abridged });
    const bytes = row.length + rowOverheadBytes;
    const hasLogGrown = compactedTo !== undefined && compactedTo === format.compactedTo?.(this.state);
    this.#logBytes = hasLogGrown ? this.#logBytes + bytes : 0;
    this.#changesBytes += bytes;
    const slackBytes = this.#logBytes > copiedLogBytesMax ? postponedBytesMax : 0;
    const isDue = this.#changesBytes >= Math.max(changesBytesMin, this.#checkpointBytes) + slackBytes;
    return isDue ? this.#checkpoint() : this.#append(row);
  }
  #checkpoint(): Promise<void> {
    this.#codec = new RowCodec();
    const row = this.#codec.encode({ saved: this.#format.save(this.state) });
    this.#checkpointBytes = row.length;
    this.#changesBytes = 0;
    return this.#append(row, this.#keys.splice(0));
  }
  #append(row: Uint8Array, replaced?: readonly string[]): Promise<void> {
    const key = `${this.#name}/${String(this.#next++).padStart(16, '0')}`;
    this.#keys.push(key);
    return this.#disk.write(new Map([[key, row]]), replaced);
  }
}
