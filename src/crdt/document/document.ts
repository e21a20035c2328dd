/**
 * A document: named values of any kind, in maps. Many replicas edit them at once, and all end with
 * the same values.
 *
 * If a value got an id when it was created, two people who opened a new page at once would create
 * two, and one would be lost or both would be shown. Here a value's identity is its name: the keys
 * that lead to it and its kind (`ContainerId`). A value exists once it is named. Nothing is
 * created, so nothing is doubled.
 *
 * One document is one log. It alone uses the counters of its `Context`, without gaps, so a version
 * vector names exactly what it knows. Local edits take effect at once and come out as a batch.
 * `apply` takes the batches of others, after those that they depend on, whole or not at all.
 * SPEC.md has the rules.
 */
import { assert } from '../../base/assert.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { Listeners } from '../../base/listeners.ts';
import type { ReadonlyVectorClock, VectorClock } from '../../clocks/vector-clock.ts';
import type { Applied, Context, OpId } from '../context.ts';
import { applyBatch } from './apply.ts';
import { ChangeLog } from './change-log.ts';
import { Container, type NotePresence } from './container.ts';
import type { DocumentCounter } from './handles/counter.ts';
import { FixedBinding } from './handles/handle.ts';
import { DocumentMap } from './handles/map.ts';
import type { DocumentList } from './handles/list.ts';
import type { DocumentRegister } from './handles/registers.ts';
import type { DocumentSet } from './handles/sets.ts';
import type { DocumentText } from './handles/text.ts';
import type { DocumentTree } from './handles/tree.ts';
import { History } from './history.ts';
import { mapCode, type LeafChange, type LeafOp } from './kinds.ts';
import type { MapOp } from '../map/messages.ts';
import { countersOfBatch, type DocumentBatch, type DocumentChange, type DocumentEvent } from './messages.ts';
import { Rollback, type Savepoint } from './rollback.ts';
import { Transaction } from './transaction.ts';

/** A Lamport time stays exact in a double. */
export const timeMax = Number.MAX_SAFE_INTEGER;

/** The options of a `Document`. */
export interface DocumentOptions {
  /** Keeps all batches, for `batchesSince` and for saving with the history. True by default. */
  readonly history?: boolean;
  /**
   * The caller passes batches on in causal order, so that none needs to name what it builds on.
   * With many replicas those names take more bytes than the edit.
   */
  readonly isOrdered?: boolean;
}

export interface LocalEdit {
  readonly container: Container;
  readonly run: () => readonly (LeafOp | MapOp)[];
  /**
   * Absent if the value is being cleared. For lists, sets, deletions of text and the values of tree nodes it may be called
   * before `run` too, and then says what is about to happen.
   */
  readonly changes: (() => readonly LeafChange[]) | undefined;
}

/** @internal */
export interface HeldTransaction {
  savepoint(): Savepoint;
  /** Its edits so far. */
  batch(): DocumentBatch | undefined;
  /** The next call of `transact` or `atomically`, which must follow at once, ends it. */
  release(): void;
}

/**
 * Named values that several replicas edit at once. Each transaction gives a batch, and replicas that
 * have applied the same batches are equal.
 *
 * @group Start here
 * @example
 * ```ts
 * import { Document, logContext } from 'peerloom/crdt';
 *
 * const ana = new Document(logContext('a1'.repeat(16), Date.now));
 * const bo = new Document(logContext('b0'.repeat(16), Date.now));
 * ana.map('page').set('title', 'Regatta');
 * bo.map('page').set('day', 'Sunday');
 * for (const batch of ana.batchesSince(bo.version) ?? []) bo.apply(batch);
 * console.log(bo.map('page').get('title'), bo.map('page').get('day')); // Regatta Sunday
 * ```
 */
export class Document {
  readonly context: Context;
  /** The map of everything. The document's own methods of the same names are shortcuts to it. */
  readonly root: DocumentMap;
  /** The state itself, for the modules of this folder. Everything outside uses the methods. */
  readonly containers = new Container({ parent: undefined, key: '', kind: mapCode }, undefined);
  readonly history: History | undefined;
  /** For the handles: the objects through which users edit a value (handles/). */
  readonly rollback: Rollback;
  /** Runs each local edit instead of the document, and can look at the value before and after it. For undo. */
  recorder: ((edit: LocalEdit) => readonly (LeafOp | MapOp)[]) | undefined;
  readonly #version: VectorClock = new Map();
  /** The Lamport time of each replica's last batch. */
  readonly #times = new Map<ReplicaId, number>();
  #time = 0;
  /**
   * What the next local batch depends on: the last operation of each replica that nothing else here
   * accounts for. Undefined if batches come in order.
   */
  readonly #frontier: Map<ReplicaId, number> | undefined;
  readonly #listeners = new Listeners<[event: DocumentEvent]>();
  #open: Transaction | undefined = undefined;
  /** A held transaction, which the next `transact` continues and ends. */
  #released: Transaction | undefined = undefined;

  constructor(context: Context, options: DocumentOptions = {}) {
    this.context = context;
    this.rollback = new Rollback(context, this.containers);
    if (options.history !== false) this.history = new History();
    this.#frontier = options.isOrdered === true ? undefined : new Map();
    this.root = new DocumentMap(new FixedBinding(this, this.containers));
  }

  text(key: string): DocumentText {
    return this.root.text(key);
  }

  counter(key: string): DocumentCounter {
    return this.root.counter(key);
  }

  register(key: string): DocumentRegister {
    return this.root.register(key);
  }

  list(key: string): DocumentList {
    return this.root.list(key);
  }

  tree(key: string): DocumentTree {
    return this.root.tree(key);
  }

  orSet(key: string): DocumentSet {
    return this.root.orSet(key);
  }

  map(key: string): DocumentMap {
    return this.root.map(key);
  }

  keys(): readonly string[] {
    return this.root.keys();
  }

  /** For each replica, the first counter that we have not seen. */
  get version(): ReadonlyVectorClock {
    return this.#version;
  }

  /** @internal A transaction has begun, and not ended. */
  get isEditing(): boolean {
    return (this.#open ?? this.#released) !== undefined;
  }
  /** @internal */
  get hasListeners(): boolean {
    return this.#listeners.size > 0;
  }

  /** Lamport time of each replica's last batch. */
  get times(): ReadonlyMap<ReplicaId, number> {
    return this.#times;
  }

  /**
   * Runs `edits`, which edits this document, and returns what it did as one batch; `undefined` if
   * it did nothing. Inside another transaction it becomes part of that one, and returns
   * `undefined`. If `edits` throws, what it did before stays done and is closed as well.
   */
  transact(edits: () => void): DocumentBatch | undefined {
    if (this.#open !== undefined) {
      edits();
      return undefined;
    }
    this.#open = this.#released ?? this.#begin();
    this.#released = undefined;
    let batch: DocumentBatch | undefined;
    try {
      edits();
    } finally {
      const open = this.#open;
      this.#open = undefined;
      if (open.end > open.first) {
        batch = this.#batchOf(open);
        this.#advance(batch, open.end, this.#nextTime);
        if (this.#listeners.size > 0) this.#tell({ local: true, batch, changes: open.changes.finish() });
      }
    }
    return batch;
  }

  /**
   * Like `transact`, but if `edits` throws, nothing has changed. Inside another transaction, only its
   * own edits are taken back. `check` sees the batch so far, and may throw to refuse it.
   */
  atomically(edits: () => void, check?: (batch: DocumentBatch) => void): DocumentBatch | undefined {
    return this.transact(() => {
      const open = this.#open as Transaction;
      this.rollback.attempt(open, () => {
        edits();
        if (open.end > open.first) check?.(this.#batchOf(open));
      });
    });
  }

  /**
   * Opens a transaction that no callback delimits, so that those of several documents can end together.
   * @internal
   */
  hold(): HeldTransaction {
    assert(this.#open === undefined, 'only an outermost transaction is held');
    const open = this.#begin();
    this.#open = open;
    return {
      savepoint: () => this.rollback.savepoint(open),
      batch: () => (open.end > open.first ? this.#batchOf(open) : undefined),
      release: () => {
        this.#open = undefined;
        this.#released = open;
      },
    };
  }

  #begin(): Transaction {
    const { replicaId, counter } = this.context;
    const first = this.#ofLog(this.#version, replicaId);
    if (counter.next === 0) counter.next = first;
    assert(counter.next === first, 'the counter of a document is drawn from by that document alone');
    return new Transaction(replicaId, first, this.#listeners.size > 0);
  }

  /** Records operations that `container` has just taken. For the handles. */
  edit(
    container: Container,
    run: () => readonly (LeafOp | MapOp)[],
    changes?: () => readonly LeafChange[],
  ): DocumentBatch | undefined {
    if (this.#open === undefined) return this.transact(() => this.edit(container, run, changes));
    this.rollback.willChange(container);
    const ops = this.recorder === undefined ? run() : this.recorder({ container, run, changes });
    this.#open.note(container, ops, this.context.counter.next, changes);
    return undefined;
  }

  /** Makes `container` present without editing anything in it. For the handles. */
  touch(container: Container): DocumentBatch | undefined {
    const { parent, id } = container;
    assert(parent !== undefined, 'the root map is always there');
    return this.edit(parent, () => {
      this.rollback.willChange(container);
      const { counter, replicaId } = this.context;
      const op: MapOp = {
        type: 'touch',
        id: { replicaId, counter: counter.next++ },
        key: id.key,
        kind: id.kind,
      };
      container.touch(replicaId, op.id.counter, this.presence);
      return [op];
    });
  }

  /**
   * Is notified of what appears or vanishes through the current local edit; `undefined` if nobody listens.
   */
  get presence(): NotePresence | undefined {
    return this.#open?.presence;
  }

  /**
   * Applies what another replica did, or our own log after it was read back: all of it, or nothing
   * and a reason. Skips what is already here. Refuses a batch that is not next in its author's log,
   * that depends on missing operations, or that breaks a rule of a value it edits.
   */
  apply(batch: DocumentBatch): Applied<DocumentChange> {
    assert(this.#open === undefined, 'nothing is applied inside a transaction');
    const { replicaId, firstCounter } = batch;
    const known = this.#ofLog(this.#version, replicaId);
    const end = firstCounter + countersOfBatch(batch);
    if (end <= known && firstCounter < end) return { ok: true, changes: [] };
    if (firstCounter !== known) return { ok: false, reason: 'a counter that jumps' };
    for (const { replicaId: author, counter } of batch.dependencies)
      if ((this.#version.get(author) ?? 0) <= counter) return { ok: false, reason: 'missing dependency' };
    const changes = new ChangeLog();
    const time = Math.min(timeMax, this.#ofLog(this.#times, replicaId) + batch.step);
    const reason = applyBatch(this, batch, time, changes);
    if (reason !== undefined) return { ok: false, reason };
    this.#advance(batch, end, time);
    const finished = changes.finish();
    this.#tell({ local: false, batch, changes: finished });
    return { ok: true, changes: finished };
  }

  /** Whether everything that `batch` builds on is here. */
  isReady(batch: DocumentBatch): boolean {
    const before = (id: OpId) => (this.#version.get(id.replicaId) ?? 0) > id.counter;
    return (
      this.#ofLog(this.#version, batch.replicaId) >= batch.firstCounter && batch.dependencies.every(before)
    );
  }

  /**
   * The batches that `version` lacks, in an order in which they can be applied; `undefined` if the
   * history for that is not kept here.
   */
  batchesSince(version: ReadonlyVectorClock): readonly DocumentBatch[] | undefined {
    return this.history?.since(version);
  }

  /**
   * Garbage collection: drops the batches that `stable` covers. Everybody who might still ask must
   * have them; the caller knows who that is. This does not change what is shown, what comes later,
   * or the encoding without history.
   */
  forgetHistory(stable: ReadonlyVectorClock): void {
    this.history?.forget(stable, this.#version);
  }

  /**
   * Calls `listener` once for each transaction, local or applied, until you call the returned
   * function.
   */
  subscribe(listener: (event: DocumentEvent) => void): () => void {
    return this.#listeners.subscribe(listener);
  }

  /**
   * Takes over the contents of a snapshot, in a document that nothing was applied to yet. For the
   * codecs.
   */
  restore(version: ReadonlyVectorClock, times: ReadonlyMap<ReplicaId, number>): void {
    for (const [replicaId, end] of version) {
      this.#version.set(replicaId, end);
      if (replicaId === this.context.replicaId) this.#drawFrom(end);
      else this.#frontier?.set(replicaId, end - 1);
    }
    for (const [replicaId, time] of times) {
      this.#times.set(replicaId, time);
      this.#time = Math.max(this.#time, time);
    }
    this.history?.beginAt(this.#version);
  }

  get #nextTime(): number {
    return Math.min(timeMax, this.#time + 1);
  }

  #batchOf(open: Transaction): DocumentBatch {
    if (open.batch !== undefined) return open.batch;
    const { replicaId } = this.context;
    const dependencies = [...(this.#frontier ?? [])]
      .map(([author, counter]) => ({ replicaId: author, counter }))
      .sort((a, b) => (a.replicaId < b.replicaId ? -1 : 1));
    open.batch = {
      replicaId,
      firstCounter: open.first,
      step: Math.max(1, this.#nextTime - this.#ofLog(this.#times, replicaId)),
      dependencies,
      entries: open.finish(),
    };
    return open.batch;
  }

  #advance(batch: DocumentBatch, end: number, time: number): void {
    const { replicaId } = batch;
    this.#version.set(replicaId, end);
    this.#times.set(replicaId, time);
    this.#time = Math.max(this.#time, time);
    if (replicaId === this.context.replicaId) this.#drawFrom(end);
    else this.#frontier?.set(replicaId, end - 1);
    // Later batches that depend on this one need not name what this one was made after.
    for (const { replicaId: author, counter } of batch.dependencies)
      if ((this.#frontier?.get(author) ?? Infinity) <= counter) this.#frontier?.delete(author);
    this.history?.append(batch, time);
    this.rollback.committed(batch);
  }

  /**
   * The number that `entries` has for a log. A log that two writers have forked continues as branches, each
   * under a new replica id. A branch that has no entry yet inherits that of the log from which it forked.
   */
  #ofLog(entries: ReadonlyMap<ReplicaId, number>, replicaId: ReplicaId): number {
    const own = entries.get(replicaId);
    if (own !== undefined || this.context.forebears === undefined) return own ?? 0;
    for (const forebear of this.context.forebears(replicaId)) {
      const known = entries.get(forebear);
      if (known !== undefined) return known;
    }
    return 0;
  }

  #drawFrom(end: number): void {
    const { counter } = this.context;
    if (counter.next < end) counter.next = end;
  }

  #tell(event: DocumentEvent): void {
    this.#listeners.notify(event);
  }
}
