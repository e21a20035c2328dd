/**
 * Strict two-phase locking (Eswaran et al. 1976): a read takes a shared lock, a write an exclusive
 * one, and all are held to the end. Conflicts wait instead of aborting, so they can deadlock; the
 * transaction whose request closes a cycle in the waits-for graph is aborted.
 */
import { entryOf } from '../transactions/history.ts';
import type { Scheduled, Scheduler } from './scheduler.ts';

type Mode = 'shared' | 'exclusive';

interface Transaction {
  readonly locks: Map<string, Mode>;
  readonly written: Map<string, readonly number[]>;
  wants: { readonly key: string; readonly mode: Mode } | undefined;
}

/** A transaction scheduler with two-phase locking. */
export class TwoPhaseLocking implements Scheduler {
  readonly #lists = new Map<string, readonly number[]>();
  readonly #active = new Map<string, Transaction>();

  read(id: string, key: string): Scheduled {
    return this.#lock(id, key, 'shared') ?? { type: 'done', list: this.#listFor(id, key) };
  }
  append(id: string, key: string, element: number): Scheduled {
    const refusal = this.#lock(id, key, 'exclusive');
    if (refusal !== undefined) return refusal;
    this.#active.get(id)?.written.set(key, [...this.#listFor(id, key), element]);
    return { type: 'done' };
  }
  commit(id: string): Scheduled {
    for (const [key, list] of this.#active.get(id)?.written ?? []) this.#lists.set(key, list);
    this.#active.delete(id);
    return { type: 'done' };
  }

  #listFor(id: string, key: string): readonly number[] {
    return this.#active.get(id)?.written.get(key) ?? this.#lists.get(key) ?? [];
  }
  /** Undefined if the lock is granted. */
  #lock(id: string, key: string, mode: Mode): Scheduled | undefined {
    const transaction = entryOf(this.#active, id, (): Transaction => ({
      locks: new Map(),
      written: new Map(),
      wants: undefined,
    }));
    transaction.wants = { key, mode };
    const holders = this.#blockersOf(id);
    if (holders.length === 0) {
      transaction.wants = undefined;
      if (transaction.locks.get(key) !== 'exclusive') transaction.locks.set(key, mode);
      return undefined;
    }
    const reached = new Set(holders);
    for (const one of reached) for (const next of this.#blockersOf(one)) reached.add(next);
    if (!reached.has(id)) return { type: 'wait', holders };
    this.#active.delete(id);
    return { type: 'abort', reason: 'deadlock', others: holders };
  }
  /** This transaction's edges in the waits-for graph. */
  #blockersOf(id: string): readonly string[] {
    const wants = this.#active.get(id)?.wants;
    if (wants === undefined) return [];
    return [...this.#active].flatMap(([other, { locks }]) => {
      const held = other === id ? undefined : locks.get(wants.key);
      return held === 'exclusive' || (held === 'shared' && wants.mode === 'exclusive') ? [other] : [];
    });
  }
}
