/**
 * Describes which batches a set of mailbox parts (uploads) holds. A vector clock cannot express that: a lost
 * part leaves a gap, and the branches of a forked log share their sequence numbers. So a part is described by
 * runs, each a range of one hash chain that is named by its last batch.
 */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Numbered } from '../../sync/branches.ts';

/** The batches of one log with `from <= sequence < to` that lead to `last`. */
export interface Run {
  readonly replicaId: ReplicaId;
  readonly from: number;
  readonly to: number;
  readonly last: BatchId;
}

/** `previous`: the batch before the run. */
export type LinkedRun = Run & Pick<Batch, 'previous'>;

/** `batches`: each after its predecessor, if that is among them. */
export const runsOf = (batches: readonly Batch[]): LinkedRun[] =>
  joinRuns(
    batches.map(({ id, replicaId, sequence, previous }) => ({
      replicaId,
      from: sequence,
      to: sequence + 1,
      last: id,
      previous,
    })),
  );

/** Like `runsOf`, for runs. */
export function joinRuns(runs: readonly LinkedRun[]): LinkedRun[] {
  const byLast = new Map<BatchId | undefined, LinkedRun>();
  for (const run of runs) {
    const { from, previous } = byLast.get(run.previous) ?? run;
    byLast.delete(run.previous);
    byLast.set(run.last, { ...run, from, previous });
  }
  return [...byLast.values()];
}

export const countIn = (runs: readonly Run[]): number =>
  runs.reduce((sum, { from, to }) => sum + to - from, 0);

/** Whether the log has the run's last batch, and so all of it. */
export const isLogged = (log: Pick<BatchLog, 'has'>, run: Run): boolean => log.has(run.last, endOf(run));
export const endOf = ({ replicaId, to }: Run): Numbered => ({ replicaId, sequence: to - 1 });

interface Range {
  readonly from: number;
  to: number;
}

/** By clock name: the number of the first batch that belongs in a mailbox. */
export type FirstIn = (name: ReplicaId) => number;

/** The batches of a log that some runs hold. It is out of date once the log forks. */
export class Coverage {
  /** How many different batches. */
  readonly count: number = 0;
  readonly #log: BatchLog;
  /** By clock name: sequence numbers, ascending and with gaps between them. */
  readonly #ranges = new Map<ReplicaId, Range[]>();

  readonly #firstIn: FirstIn | undefined;

  /** The log must have the runs. */
  constructor(log: BatchLog, runs: readonly Run[], firstIn?: FirstIn) {
    this.#log = log;
    this.#firstIn = firstIn;
    for (const { name, from, to } of runs
      .flatMap(run => this.#byBranch(run))
      .sort((a, b) => a.from - b.from)) {
      const ranges = this.#ranges.get(name) ?? [];
      this.#ranges.set(name, ranges);
      const last = ranges.at(-1);
      this.count += Math.max(0, to - Math.max(from, last?.to ?? 0));
      if (last !== undefined && from <= last.to) last.to = Math.max(last.to, to);
      else ranges.push({ from, to });
    }
  }

  #baseOf(name: ReplicaId): number {
    return Math.max(this.#log.branchNamed(name)?.base ?? 0, this.#firstIn?.(name) ?? 0);
  }

  #byBranch({ replicaId, from, to, last }: Run): (Range & { readonly name: ReplicaId })[] {
    const log = this.#log;
    const tip = log.nameOf({ replicaId, sequence: to - 1, id: last });
    return [tip, ...log.forebearsOf(tip)]
      .map(name => ({
        name,
        from: Math.max(from, this.#baseOf(name)),
        to: Math.min(to, log.clock.get(name) ?? 0),
      }))
      .filter(range => range.from < range.to);
  }

  /** Whether it has all batches that `clock` counts, of a log that has not forked. */
  covers(clock: ReadonlyVectorClock): boolean {
    return [...clock].every(([name, to]) => {
      const from = this.#baseOf(name);
      return to <= from || this.#has(name, { from, to });
    });
  }
  /** For each log, its batches up to the first gap. */
  prefixes(): ReadonlyVectorClock {
    return new Map(
      [...this.#ranges].flatMap(([name, [first]]) =>
        first?.from === this.#baseOf(name) ? [[name, first.to] as const] : [],
      ),
    );
  }
  has(run: Run): boolean {
    return this.#byBranch(run).every(range => this.#has(range.name, range));
  }
  #has(name: ReplicaId, { from, to }: Range): boolean {
    return this.#ranges.get(name)?.some(range => range.from <= from && to <= range.to) === true;
  }

  /** The log indexes of its batches, ascending. */
  logIndexes(): Uint32Array {
    return this.#logIndexesOf([...this.#ranges]);
  }

  /** The log indexes of the batches that `clock` counts, and that it lacks. */
  gaps(clock: ReadonlyVectorClock): Uint32Array {
    return this.#logIndexesOf(
      [...clock].map(([name, count]) => {
        const held = this.#ranges.get(name) ?? [];
        const starts = [this.#baseOf(name), ...held.map(({ to }) => to)];
        return [name, starts.map((from, at) => ({ from, to: Math.min(count, held[at]?.from ?? count) }))];
      }),
    );
  }

  #logIndexesOf(byName: readonly (readonly [ReplicaId, readonly Range[]])[]): Uint32Array {
    const logIndexes: number[] = [];
    for (const [name, ranges] of byName)
      for (const { from, to } of ranges)
        for (let sequence = from; sequence < to; sequence++)
          logIndexes.push(this.#log.logIndexIn(name, sequence));
    return Uint32Array.from(logIndexes).sort();
  }
}

/**
 * Those of `batches` whose dependencies are all there, each after them (Kahn's algorithm). A host may
 * list parts in any order, and a replica lets only some thousand batches wait. Two copies of a batch
 * are both returned, since the signature of either may be forged.
 */
export function inCausalOrder(
  batches: readonly Batch[],
  has: (id: BatchId) => boolean,
  isRoot?: (batch: Batch) => boolean | undefined,
): Batch[] {
  const ordered: Batch[] = [];
  const placed = new Set<BatchId>();
  const waiting = new Map<BatchId, Batch[]>();
  const isMissing = (id: BatchId | undefined): boolean => id !== undefined && !placed.has(id) && !has(id);
  const due: Batch[] = [];
  for (const first of batches) {
    due.push(first);
    // The array grows while it is read.
    for (const batch of due) {
      const missing = isMissing(batch.previous) ? batch.previous : batch.dependencies.find(isMissing);
      if (missing === undefined || isRoot?.(batch) === true) {
        ordered.push(batch);
        placed.add(batch.id);
        for (const next of waiting.get(batch.id) ?? []) due.push(next);
        waiting.delete(batch.id);
      } else if (waiting.get(missing)?.push(batch) === undefined) waiting.set(missing, [batch]);
    }
    due.length = 0;
  }
  return ordered;
}
