/**
 * Stands in for the log of a space whose documents are here while its log is still being read. It
 * knows where each log ends, so our own log continues at once: those ends and the frontier give the
 * next batch its number, predecessor and dependencies.
 */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { ReadonlyVectorClock, VectorClock } from '../../clocks/vector-clock.ts';
import type { Snapshot } from '../../storage/store.ts';
import type { Batch } from '../../sync/batch.ts';
import { hasPrefixOf } from './decode-snapshot.ts';
import type { SpaceState } from './snapshot.ts';

interface End {
  readonly id: BatchId;
  readonly nextCounter: number;
}

export class ResumedLog {
  /** What the snapshot has, and no more. */
  readonly snapshot: ReadonlyVectorClock;
  readonly #covered: VectorClock = new Map();
  readonly #since: Batch[] = [];
  /** Batches closed here since opening. */
  readonly own: Batch[] = [];
  readonly clock: VectorClock = new Map();
  readonly #ends = new Map<ReplicaId, End>();
  readonly #coveredEnds = new Map<ReplicaId, End>();
  readonly #frontier: Set<BatchId>;
  readonly #ids: Uint8Array;
  readonly #known = new Set<BatchId>();

  /**
   * Undefined if snapshot and batches do not fit together: then the log must be read first. `beyond`: by log,
   * then number.
   */
  static of(state: SpaceState, snapshot: Snapshot, beyond: readonly Batch[]): ResumedLog | undefined {
    const resumed = new ResumedLog(state, snapshot);
    return resumed.#isWhole(beyond) ? resumed : undefined;
  }

  private constructor({ logs, frontier, ids }: SpaceState, { clock }: Snapshot) {
    this.snapshot = clock;
    for (const { replicaId, count, id, nextCounter } of logs) {
      this.clock.set(replicaId, count);
      this.#ends.set(replicaId, { id, nextCounter });
    }
    this.#frontier = new Set(frontier);
    this.#ids = ids;
  }

  /** The snapshot, and what was stored since: the log has to confirm this. */
  get covered(): ReadonlyVectorClock {
    return this.#covered;
  }
  /** The batches stored since the snapshot, in causal order. */
  get since(): readonly Batch[] {
    return this.#since;
  }

  #isWhole(beyond: readonly Batch[]): boolean {
    const { snapshot, clock } = this;
    if (snapshot.size !== clock.size) return false;
    for (const [replicaId, count] of snapshot) if (clock.get(replicaId) !== count) return false;
    // Each pass applies what it can. Authors who wrote in turns need as many passes as turns, and there are
    // few of those since a snapshot.
    let waiting = beyond;
    while (waiting.length > 0) {
      const left: Batch[] = [];
      for (const batch of waiting) {
        const lacks = batch.dependencies.some(id => !this.has(id));
        if (lacks || (this.clock.get(batch.replicaId) ?? 0) !== batch.sequence) left.push(batch);
        else if (!this.#goesOn(batch)) return false;
        else {
          this.#append(batch);
          this.#since.push(batch);
        }
      }
      if (left.length === waiting.length) return false;
      waiting = left;
    }
    for (const [replicaId, count] of this.clock) this.#covered.set(replicaId, count);
    for (const [replicaId, end] of this.#ends) this.#coveredEnds.set(replicaId, end);
    return true;
  }

  #goesOn({ replicaId, previous, body }: Batch): boolean {
    const end = this.#ends.get(replicaId);
    if (previous !== end?.id) return false;
    return body.type !== 'operations' || body.firstCounter === (end?.nextCounter ?? 0);
  }

  #append({ id, replicaId, sequence, previous, dependencies, body }: Batch): void {
    const used =
      body.type === 'operations' ? body.sections.reduce((sum, { counters }) => sum + counters, 0) : 0;
    this.#ends.set(replicaId, { id, nextCounter: (this.#ends.get(replicaId)?.nextCounter ?? 0) + used });
    this.clock.set(replicaId, sequence + 1);
    if (previous !== undefined) this.#frontier.delete(previous);
    for (const dependency of dependencies) this.#frontier.delete(dependency);
    this.#frontier.add(id);
    this.#known.add(id);
  }

  /** As `BatchLog.frontier`. */
  get frontier(): Set<BatchId> {
    return this.#frontier;
  }

  /** Our own next one. */
  append(batch: Batch): void {
    this.#append(batch);
    this.own.push(batch);
  }

  has(id: BatchId): boolean {
    return this.#known.has(id) || hasPrefixOf(this.#ids, id);
  }
  tailOf(replicaId: ReplicaId): End | undefined {
    return this.#ends.get(replicaId);
  }
  lastOf(): undefined {
    return undefined;
  }
  dependenciesFor(replicaId: ReplicaId): BatchId[] {
    const own = this.tailOf(replicaId)?.id;
    return [...this.#frontier].filter(id => id !== own).sort();
  }

  /** Whether a log confirms what was assumed here. */
  isBorneOutBy(log: {
    readonly clock: ReadonlyVectorClock;
    tailOf(replicaId: ReplicaId): End | undefined;
  }): boolean {
    if (log.clock.size !== this.covered.size) return false;
    for (const [replicaId, count] of this.covered) {
      const [here, there] = [this.#coveredEnds.get(replicaId), log.tailOf(replicaId)];
      if (log.clock.get(replicaId) !== count || here?.id !== there?.id) return false;
      if (here?.nextCounter !== there?.nextCounter) return false;
    }
    return true;
  }

  /** How many batches we have that `clock` lacks. */
  countBeyond(clock: ReadonlyVectorClock): number {
    let count = 0;
    for (const [replicaId, known] of this.clock) count += Math.max(0, known - (clock.get(replicaId) ?? 0));
    return count;
  }
  /** How many batches `clock` has that we lack. */
  countLacked(clock: ReadonlyVectorClock): number {
    let count = 0;
    for (const [replicaId, known] of clock) count += Math.max(0, known - (this.clock.get(replicaId) ?? 0));
    return count;
  }
}
