/**
 * Takes back the edits of an open transaction without a trace.
 *
 * Inverse edits would leave tombstones, and would have to be sent. Copying each value before each
 * transaction would make one edit cost as much as the whole list. So a value has a checkpoint and a
 * redo log, and a rollback rebuilds it from them. A checkpoint is dropped once its log outgrows it,
 * which keeps the amortized cost of an edit independent of the size of the value.
 */
import { assert } from '../../base/assert.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { Context } from '../context.ts';
import type { Container } from './container.ts';
import type { LeafOp } from './kinds.ts';
import type { ContainerId, DocumentBatch } from './messages.ts';
import type { Transaction } from './transaction.ts';

interface Checkpoint {
  /** Undefined if the value was never edited. */
  readonly state: Uint8Array | undefined;
  /** The committed entries since, as arguments of `decodeOps`. */
  readonly log: [bytes: Uint8Array, author: ReplicaId, first: number, counters: number][];
  /** The first local counter that `state` does not include. */
  from: number;
  /** How much the log may still grow. */
  roomBytes: number;
}

/** @internal */
export interface Savepoint {
  /** Takes back the edits since. */
  rollBack(): void;
  /** Call it once, whether or not it was rolled back. */
  close(): void;
}

/** About what an entry of a redo log takes in memory beside its bytes. */
const entryBytes = 128;

/**
 * In memory a large value takes ten times its encoding, or more, so its log may take four times. A small one is
 * encoded anew for each transaction, and has no log.
 */
const roomFor = (stateBytes: number): number => (stateBytes > 8 * entryBytes ? 4 * stateBytes : stateBytes);

export class Rollback {
  readonly #context: Context;
  readonly #root: Container;
  readonly #checkpoints = new Map<Container, Checkpoint>();
  /** For each open savepoint, what restores the presence of the containers that have changed since. */
  readonly #savepoints: Map<Container, () => void>[] = [];

  constructor(context: Context, root: Container) {
    this.#context = context;
    this.#root = root;
  }

  /** Runs `edits` in `open`, and takes them back if it throws. Calls may nest. */
  attempt(open: Transaction, edits: () => void): void {
    const savepoint = this.savepoint(open);
    try {
      edits();
    } catch (error) {
      savepoint.rollBack();
      throw error;
    } finally {
      savepoint.close();
    }
  }

  /** @internal */
  savepoint(open: Transaction): Savepoint {
    const changed = new Map<Container, () => void>();
    const truncate = open.savepoint();
    this.#savepoints.push(changed);
    return {
      rollBack: () => {
        truncate();
        for (const [container, restorePresence] of changed) {
          restorePresence();
          this.#rebuild(container, open);
        }
        this.#context.counter.next = open.end;
      },
      close: () => void this.#savepoints.splice(this.#savepoints.lastIndexOf(changed), 1),
    };
  }

  /** Call it before the value or the presence of `container` changes. */
  willChange(container: Container): void {
    if (this.#savepoints.length === 0) return;
    for (const changed of this.#savepoints)
      for (let at: Container | undefined = container; at && !changed.has(at); at = at.parent)
        changed.set(at, at.savePresence());
    const { kind, edited } = container;
    if (kind === undefined || this.#checkpoints.has(container)) return;
    const state = edited ? kind.encode(container.leaf(this.#context)) : undefined;
    const from = this.#context.counter.next;
    this.#checkpoints.set(container, { state, log: [], from, roomBytes: roomFor(state?.length ?? 0) });
  }
  /** The same for `container` and all that is present in it. */
  willRemove(container: Container): void {
    if (!container.present || this.#savepoints.length === 0) return;
    this.willChange(container);
    for (const child of container.sortedChildren()) this.willRemove(child);
  }

  /** Call it for every batch, local or not. */
  committed({ replicaId, firstCounter, entries }: DocumentBatch): void {
    if (this.#checkpoints.size === 0) return;
    let end = firstCounter;
    for (const entry of entries) {
      const first = end;
      end += entry.counters;
      const container = this.#find(entry.container);
      const checkpoint = container && this.#checkpoints.get(container);
      if (container?.kind === undefined || checkpoint === undefined) continue;
      const overlaps = replicaId === this.#context.replicaId && first < checkpoint.from;
      checkpoint.roomBytes -= entryBytes;
      if (entry.type === 'edit' && container.unread.length === 0 && !overlaps && checkpoint.roomBytes > 0) {
        const bytes = container.kind.encodeOps(entry.ops as readonly LeafOp[], replicaId, first);
        checkpoint.log.push([bytes, replicaId, first, entry.counters]);
        checkpoint.roomBytes -= bytes.length;
      } else this.#checkpoints.delete(container);
    }
  }

  #find({ parent, key, kind }: ContainerId): Container | undefined {
    return parent === undefined ? this.#root : this.#find(parent)?.child(key, kind);
  }

  #rebuild(container: Container, open: Transaction): void {
    const { kind } = container;
    const checkpoint = this.#checkpoints.get(container);
    if (kind === undefined || checkpoint === undefined) return;
    const loaded = checkpoint.state && kind.decode(checkpoint.state, this.#context);
    assert(loaded?.ok !== false, 'a checkpoint can be read');
    const value = loaded?.value ?? kind.create(this.#context);
    for (const entry of checkpoint.log) {
      const ops = kind.decodeOps(...entry);
      assert(ops.ok && kind.apply(value, ops.value).ok, 'a redo log can be applied');
    }
    checkpoint.from = Math.min(checkpoint.from, open.end);
    const kept = open.opsOn(container).filter(({ id }) => id.counter >= checkpoint.from);
    assert(kept.length === 0 || kind.apply(value, kept).ok, 'a redo log can be applied');
    container.setLeaf(value);
  }
}
