/** The local edits of one transaction while it is open. */
import type { ReplicaId } from '../../base/ids.ts';
import type { MapOp } from '../map/messages.ts';
import { ChangeLog } from './change-log.ts';
import type { Container } from './container.ts';
import type { LeafChange, LeafOp } from './kinds.ts';
import type { DocumentBatch, EditEntry, Entry } from './messages.ts';

interface Open {
  readonly container: Container;
  counters: number;
  readonly ops: (LeafOp | MapOp)[];
}

export class Transaction {
  readonly first: number;
  /** The counter after the last one used. */
  end: number;
  readonly changes = new ChangeLog();
  /** Its edits so far, if anybody has asked for them. The same batch is encoded only once. */
  batch: DocumentBatch | undefined;
  readonly #replicaId: ReplicaId;
  /** Changes are computed only if somebody listens. */
  readonly #observed: boolean;
  readonly #entries: Open[] = [];

  constructor(replicaId: ReplicaId, first: number, observed: boolean) {
    this.#replicaId = replicaId;
    this.first = first;
    this.end = first;
    this.#observed = observed;
  }

  /** `container` took `ops`, which end before counter `end`. */
  note(
    container: Container,
    ops: readonly (LeafOp | MapOp)[],
    end: number,
    changes: (() => readonly LeafChange[]) | undefined,
  ): void {
    if (ops.length === 0) return;
    this.batch = undefined;
    const counters = end - this.end;
    this.end = end;
    const last = this.#entries[this.#entries.length - 1];
    if (last?.container === container) {
      last.counters += counters;
      for (const op of ops) last.ops.push(op);
    } else this.#entries.push({ container, counters, ops: [...ops] });
    container.touch(this.#replicaId, end - 1, this.presence);
    if (this.#observed && changes !== undefined) this.changes.add(container, changes());
  }

  /** Called for containers that appear or vanish. */
  get presence(): ((container: Container) => void) | undefined {
    return this.#observed ? container => this.changes.notePresence(container) : undefined;
  }

  /** Returns a function that drops what is noted from now on. */
  savepoint(): () => void {
    const { end } = this;
    const entries = this.#entries.length;
    const last = this.#entries.at(-1);
    const counters = last?.counters ?? 0;
    const ops = last?.ops.length ?? 0;
    const dropChanges = this.changes.savepoint();
    return () => {
      dropChanges();
      this.batch = undefined;
      this.end = end;
      this.#entries.length = entries;
      if (last === undefined) return;
      last.counters = counters;
      last.ops.length = ops;
    };
  }

  /** The operations so far on a value that is not a map. */
  opsOn(container: Container): readonly LeafOp[] {
    return this.#entries.flatMap(entry => (entry.container === container ? (entry.ops as LeafOp[]) : []));
  }

  finish(): readonly Entry[] {
    return this.#entries.map(({ container, counters, ops }): EditEntry => {
      const joined = container.kind?.join(ops as readonly LeafOp[]) ?? ops;
      return { type: 'edit', container: container.id, counters, ops: joined };
    });
  }
}
