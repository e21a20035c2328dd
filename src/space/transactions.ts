/**
 * A program's transactions. Each document or text that is edited inside one joins it, and nothing reaches the
 * replica until the outermost has returned. So a transaction that throws leaves nothing behind anywhere.
 */
import type { Savepoint } from '../crdt/document/rollback.ts';

/** @internal */
export interface Participant {
  /** Begins to hold its edits back, unless it does so already. */
  savepoint(): Savepoint;
  /** Throws if its edits could not be stored. */
  check?(): void;
  /** Stores the edits that were not rolled back. */
  end(): void;
}

/** @internal */
export class Transactions {
  /** For each open transaction, the outermost first: where its participants were when they joined it. */
  readonly #open: Map<Participant, Savepoint>[] = [];
  /** What runs once the outermost has ended. */
  readonly #deferred: (() => void)[] = [];

  get isOpen(): boolean {
    return this.#open.length > 0;
  }

  /** Call it before each edit. */
  join(participant: Participant): void {
    for (const savepoints of this.#open)
      if (!savepoints.has(participant)) savepoints.set(participant, participant.savepoint());
  }

  /** Runs `action` once the open transactions are stored, or at once if there is none. A rollback drops it. */
  defer(action: () => void): void {
    if (this.isOpen) this.#deferred.push(action);
    else action();
  }

  run<Result>(edits: () => Result): Result {
    const isOutermost = !this.isOpen;
    const savepoints = new Map<Participant, Savepoint>();
    const deferredBefore = this.#deferred.length;
    this.#open.push(savepoints);
    try {
      const result = edits();
      if (isOutermost) for (const participant of savepoints.keys()) participant.check?.();
      return result;
    } catch (error) {
      for (const savepoint of savepoints.values()) savepoint.rollBack();
      this.#deferred.length = deferredBefore;
      throw error;
    } finally {
      this.#open.pop();
      for (const savepoint of savepoints.values()) savepoint.close();
      if (isOutermost)
        runAll([...Array.from(savepoints.keys(), one => () => one.end()), ...this.#deferred.splice(0)]);
    }
  }
}

/** One that fails must not leave the others holding their edits. */
function runAll(steps: readonly (() => void)[]): void {
  const errors: unknown[] = [];
  for (const step of steps)
    try {
      step();
    } catch (error) {
      errors.push(error);
    }
  if (errors.length > 0) throw errors[0];
}
