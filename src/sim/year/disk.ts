/**
 * A device's disk in virtual time. Operations take random times, so that background jobs race, but commits
 * take effect and are answered in the order of their calls, as the Store port promises.
 */
import type { BatchId } from '../../base/ids.ts';
import type { Keyring } from '../../base/keyring.ts';
import { CommitQueue } from '../../replica/disk/commit-queue.ts';
import type { Committed, CommitRequest } from '../../replica/replica-driver.ts';
import type { Device, Disk } from '../../space/runtime/platform.ts';
import { storeDisk } from '../../space/runtime/store-disk.ts';
import { MemoryStore } from '../../storage/memory-store.ts';
import type { CommitResult, PackReader, Store, StoreTransaction } from '../../storage/store.ts';
import type { VirtualWorld } from './world.ts';
import { TransientFailure } from '../../space/runtime/failures.ts';
import { batchesInPacks } from './unpack.ts';

type Tables = MemoryStore['rows'];

const refused: CommitResult = { ok: false, reason: 'full', cause: 'ENOSPC' };

const shallowCopy = (tables: Tables): Tables =>
  Object.fromEntries(Object.entries(tables).map(([kind, rows]) => [kind, new Map(rows)])) as Tables;

export class VirtualDisk {
  readonly store = new MemoryStore();
  /** The id of every batch that it has ever held. */
  readonly everStored = new Set<BatchId>();
  keyring: Keyring | undefined;
  mailboxNotes: string | undefined;
  isFounder = true;
  fencingToken = 0;
  /** By tab index: the last batch of a log that was closed in order. */
  readonly cleanEnds = new Map<number, BatchId | undefined>();
  /** The least time that a commit takes, and that reading the whole log takes. */
  commitMs = 2;
  loadMs = 20;
  isFull = false;
  isKeyringFull = false;
  /** Called around each write to the store or the keyring, for tests that put a fault there. */
  onWrite: ((when: 'before' | 'after') => void) | undefined;
  /** Called just before a transaction takes effect, for checkers. */
  onCommit: ((transaction: StoreTransaction) => void) | undefined;
  readonly #world: VirtualWorld;
  /** The relaxed transactions since the last strict one, and the rows before them. */
  #unsynced: { readonly before: Tables; readonly transactions: StoreTransaction[] } | undefined;

  constructor(world: VirtualWorld) {
    this.#world = world;
  }

  /** The disk as one runtime sees it. Nothing is written through it once it is closed. */
  open(device: Device, tabIndex = 0): Disk {
    let isClosed = false;
    const disk = storeDisk(
      this.#connect(() => isClosed),
      device,
    );
    const queue = new CommitQueue<CommitRequest & { answer(committed: Committed): void }>(
      {
        write: ([commit], done) =>
          void disk.commit(commit).then(committed => {
            commit.answer(committed);
            done(committed.result);
          }),
        refuse: (commit, result) => commit.answer({ result, signature: undefined, sent: [] }),
      },
      1,
    );
    return {
      ...disk,
      tabIndex,
      longLogBatches: this.#world.longLogBatches,
      commit: commit =>
        commit.follows === undefined
          ? disk.commit(commit)
          : new Promise(answer => queue.add({ ...commit, answer })),
      readKeyring: () => this.#inKeyringOrder(() => this.keyring),
      updateKeyring: change =>
        this.#inKeyringOrder(() => {
          this.onWrite?.('before');
          if (this.isKeyringFull || isClosed) throw new TransientFailure('ENOSPC');
          this.keyring = change(this.keyring);
          this.onWrite?.('after');
          return this.keyring;
        }),
      markFounded: () => (this.isFounder = false),
      close: cleanEnd => {
        isClosed = true;
        this.cleanEnds.set(tabIndex, cleanEnd);
        return Promise.resolve();
      },
    };
  }

  /** What has been written survives a power cut from now on. */
  sync(): void {
    this.#unsynced = undefined;
  }
  /** Loses any subset of the transactions since the last strict one. Returns how many. */
  cutPower(): number {
    if (this.#unsynced === undefined) return 0;
    const { before, transactions } = this.#unsynced;
    const surviving = transactions.filter(() => this.#world.random.below(2) === 0);
    this.#unsynced = undefined;
    Object.assign(this.store.rows, before);
    for (const transaction of surviving) void this.store.commit(transaction);
    return transactions.length - surviving.length;
  }

  /** Flips one bit of a record. */
  rot(kind: keyof Tables, key: string): void {
    const { random } = this.#world;
    const row = this.store.rows[kind].get(key);
    if (row === undefined) return;
    // A replica may hold views of what it has read.
    const record = row.record.slice();
    const at = random.below(record.length);
    record[at] = (record[at] ?? 0) ^ (1 << random.below(8));
    for (const rows of [this.store.rows[kind], this.#unsynced?.before[kind]])
      if (rows?.get(key) === row) rows.set(key, { ...row, record });
  }

  copyFrom(other: VirtualDisk): void {
    Object.assign(this.store.rows, structuredClone(other.store.rows));
    this.#unsynced = undefined;
    for (const id of other.everStored) this.everStored.add(id);
    this.keyring = other.keyring;
    this.mailboxNotes = other.mailboxNotes;
    this.isFounder = other.isFounder;
    for (const [tabIndex, end] of other.cleanEnds) this.cleanEnds.set(tabIndex, end);
  }

  #connect(isClosed: () => boolean): Store & PackReader {
    const { store } = this;
    const inWriteOrder = this.#ordered();
    const inAnswerOrder = this.#ordered();
    return {
      load: () => this.#read(() => store.load(), this.loadMs),
      resume: () => this.#read(() => store.resume()),
      scrub: (after, recordsMax) => this.#read(() => store.scrub(after, recordsMax)),
      packKeys: () => this.#read(() => store.packKeys()),
      readPacks: keys => this.#read(() => store.readPacks(keys)),
      commit: async transaction => {
        const result = await inWriteOrder(() => {
          this.onWrite?.('before');
          return isClosed() || this.isFull ? refused : this.#write(transaction);
        }, this.commitMs);
        return inAnswerOrder(() => result);
      },
      close: () => undefined,
    };
  }

  #write(transaction: StoreTransaction): CommitResult {
    if ((transaction.fencingToken ?? this.fencingToken) !== this.fencingToken)
      return { ok: false, reason: 'closed' };
    this.onCommit?.(transaction);
    for (const { batchId } of transaction.batches ?? []) this.everStored.add(batchId);
    for (const { id } of batchesInPacks(transaction.packs ?? [])) this.everStored.add(id);
    if (transaction.durability === 'strict') this.sync();
    else {
      this.#unsynced ??= { before: shallowCopy(this.store.rows), transactions: [] };
      this.#unsynced.transactions.push(transaction);
    }
    // A MemoryStore commits synchronously.
    void this.store.commit(transaction);
    this.onWrite?.('after');
    return { ok: true };
  }

  async #read<Result>(read: () => Promise<Result>, leastMs = 0): Promise<Result> {
    await this.#delay(0);
    return read().finally(() => this.#delay(leastMs));
  }

  readonly #inKeyringOrder = this.#ordered();

  /** Returns a queue whose operations each wait for a random time, but never overtake each other. */
  #ordered() {
    let previous: Promise<unknown> = Promise.resolve();
    return <Result>(operation: () => Result, leastMs = 0): Promise<Result> => {
      const result = Promise.allSettled([previous, this.#delay(leastMs)]).then(operation);
      previous = result;
      return result;
    };
  }

  /** Most operations are quick, and a few stall. */
  async #delay(leastMs: number): Promise<void> {
    const { random, diskStallMs } = this.#world;
    const ms = leastMs + (diskStallMs === 0 ? 0 : random.below(random.below(8) === 0 ? diskStallMs : 4));
    if (ms > 0) await this.#world.sleep(ms);
  }
}
