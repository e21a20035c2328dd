/** A core's durable state: a checkpoint, and the transactions since. */
import type { RecordStore } from '../storage/record-store.ts';
import { ClusterFailure } from './failure.ts';

export interface StateFormat<State, Change, Saved> {
  /** Without a checkpoint: the state at founding. */
  restore(saved: Saved | undefined): State;
  apply(state: State, change: Change): void;
  /** Must survive `structuredClone`. */
  save(state: State): Saved;
}

type Row<Change, Saved> = { readonly saved: Saved } | { readonly changes: readonly Change[] };

const checkpointEvery = 256;

export class Journal<State, Change, Saved = unknown> {
  /** Includes the write in progress. */
  readonly state: State;
  readonly #store: RecordStore;
  readonly #name: string;
  readonly #format: StateFormat<State, Change, Saved>;
  readonly #keys: string[];
  #next = 0;
  #writing = Promise.resolve();

  constructor(store: RecordStore, name: string, format: StateFormat<State, Change, Saved>) {
    this.#store = store;
    this.#name = name;
    this.#format = format;
    this.#keys = [...store.initial.keys()].filter(key => key.startsWith(`${name}/`));
    this.state = format.restore(undefined);
    for (const key of this.#keys) {
      const row = store.initial.get(key) as Row<Change, Saved>;
      store.initial.delete(key);
      const sequence = Number(key.slice(name.length + 1));
      if ('saved' in row) this.state = format.restore(row.saved);
      else if (sequence === this.#next) for (const change of row.changes) format.apply(this.state, change);
      else throw new ClusterFailure('disk', new Error(`a record before ${key} is missing`));
      this.#next = sequence + 1;
    }
  }

  /** Writes take effect in the order of the calls. After one has failed, all fail. */
  write(changes: readonly Change[]): Promise<void> {
    return (this.#writing = this.#writing.then(async () => {
      for (const change of changes) this.#format.apply(this.state, change);
      const key = `${this.#name}/${String(this.#next++).padStart(16, '0')}`;
      const replaced = this.#keys.length < checkpointEvery ? undefined : this.#keys.splice(0);
      this.#keys.push(key);
      const row: Row<Change, Saved> = replaced ? { saved: this.#format.save(this.state) } : { changes };
      await this.#store.write(key, row, replaced).catch((cause: unknown) => {
        throw new ClusterFailure('disk', cause);
      });
    }));
  }
}
