/**
 * Snapshot isolation, and its serializable variant (SSI; Cahill, Röhm and Fekete 2008). Nobody waits:
 * reads come from a snapshot, and of two concurrent writers of a key the first to commit wins.
 *
 * That allows write skew. But every such cycle has a pivot: a transaction with both an incoming and
 * an outgoing read-write dependency on concurrent ones (Fekete et al. 2005). SSI refuses the commit
 * that would complete a pivot, without checking whether the cycle closes.
 */
import { fieldError } from '../fields.ts';
import { entryOf } from '../transactions/history.ts';
import type { Scheduled, Scheduler } from './scheduler.ts';

interface Transaction {
  readonly id: string;
  readonly snapshot: ReadonlyMap<string, readonly number[]>;
  readonly read: Set<string>;
  readonly written: Map<string, readonly number[]>;
  /** Those that have committed since it began. */
  concurrent: Transaction[];
  /** A concurrent transaction read what this one overwrote; this one read what another overwrote. */
  hasIn: boolean;
  hasOut: boolean;
}

/** A multi-version transaction scheduler with snapshot isolation, optionally serializable. */
export class SnapshotIsolation implements Scheduler {
  readonly #isSerializable: boolean;
  #lists: Transaction['snapshot'] = new Map();
  readonly #active = new Map<string, Transaction>();

  constructor({ serializable }: { readonly serializable: boolean }) {
    if (typeof serializable !== 'boolean') throw fieldError('serializable', 'true or false', serializable);
    this.#isSerializable = serializable;
  }

  read(id: string, key: string): Scheduled {
    const transaction = this.#open(id);
    transaction.read.add(key);
    return { type: 'done', list: listIn(transaction, key) };
  }
  append(id: string, key: string, element: number): Scheduled {
    const transaction = this.#open(id);
    transaction.written.set(key, [...listIn(transaction, key), element]);
    return { type: 'done' };
  }
  commit(id: string): Scheduled {
    const transaction = this.#open(id);
    const { concurrent, read, written } = transaction;
    this.#active.delete(id);
    transaction.concurrent = [];
    const rivals = concurrent.filter(other => overlap(other.written, written));
    if (rivals.length > 0) return abort('write-conflict', rivals);

    const readers = concurrent.filter(other => overlap(other.read, written));
    const overwriters = concurrent.filter(other => overlap(other.written, read));
    [transaction.hasIn, transaction.hasOut] = [readers.length > 0, overwriters.length > 0];
    const isPivot = transaction.hasIn && transaction.hasOut;
    const makesPivot = readers.some(other => other.hasIn) || overwriters.some(other => other.hasOut);
    if (this.#isSerializable && (isPivot || makesPivot))
      return abort('dangerous-structure', [...readers, ...overwriters]);
    for (const other of readers) other.hasOut = true;
    for (const other of overwriters) other.hasIn = true;

    this.#lists = new Map([...this.#lists, ...written]);
    for (const other of this.#active.values()) other.concurrent.push(transaction);
    return { type: 'done' };
  }

  #open(id: string): Transaction {
    const snapshot = this.#lists;
    return entryOf(this.#active, id, (): Transaction => ({
      id,
      snapshot,
      read: new Set(),
      written: new Map(),
      concurrent: [],
      hasIn: false,
      hasOut: false,
    }));
  }
}

type Keys = Pick<ReadonlyMap<string, unknown>, 'has'> & { keys(): Iterable<string> };
const overlap = (a: Keys, b: Keys): boolean => [...a.keys()].some(key => b.has(key));
const listIn = ({ written, snapshot }: Transaction, key: string): readonly number[] =>
  written.get(key) ?? snapshot.get(key) ?? [];
const abort = (
  reason: 'write-conflict' | 'dangerous-structure',
  others: readonly Transaction[],
): Scheduled => ({
  type: 'abort',
  reason,
  others: [...new Set(others.map(({ id }) => id))],
});
