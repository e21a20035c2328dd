/**
 * The encoding of a sequence of slots: positions with permanent ids, ordered by a Fugue tree (slots.ts).
 * Every replica's slots are written in the order of their counters, as **runs**: slots that each hang right
 * of the one before. Where a run hangs determines its order, so no order is written. Nothing depends on how
 * the engine happened to cut its runs in memory, so equal slots have equal bytes.
 *
 * Reading back inserts run by run, parents first. `validate-slots.ts` has already validated that each has a
 * parent and that there is no cycle.
 */
import { assert } from '../../base/assert.ts';
import type { Reader, Writer } from '../../base/codec.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { Agent } from '../text/agents.ts';
import { CHAIN, LEFT, ROOT } from '../text/runs.ts';
import { marksOf, type Slots } from './slots.ts';
import { ReplicaReader, writeReplica, type Replicas } from '../replicas.ts';
import { RunCursor } from './run-cursor.ts';

/** The replicas that a state names, sorted. Elsewhere only their indexes in this list are written. */
export class ReplicaTable {
  readonly ids: readonly ReplicaId[];
  readonly #places: ReadonlyMap<ReplicaId, number>;

  /** Sorts `ids`, which may have duplicates. */
  constructor(ids: Iterable<ReplicaId>) {
    this.ids = [...new Set(ids)].sort();
    this.#places = new Map(this.ids.map((id, place) => [id, place]));
  }

  placeOf(id: ReplicaId): number {
    return this.#places.get(id) as number;
  }

  write(writer: Writer, replicas: Replicas | undefined): void {
    writer.varUint(this.ids.length);
    for (const id of this.ids) writeReplica(writer, id, replicas);
  }

  /** Reads what `write` wrote. */
  static read(reader: Reader, replicas: Replicas | undefined): ReplicaTable {
    const names = new ReplicaReader(reader, replicas);
    const ids = Array.from({ length: reader.varUint() }, () => {
      names.next();
      return names.replicaId;
    });
    return new ReplicaTable(ids);
  }
}

/**
 * Slots `[start, end)` of one replica, each right of the one before. The first hangs on `parent`,
 * which is -1 for the root.
 */
export interface Run {
  readonly start: number;
  readonly end: number;
  /** The index of the parent's replica. */
  readonly parent: number;
  readonly parentCounter: number;
  readonly side: 'left' | 'right';
}

/** The root. The first slots hang right of it. */
const ROOT_PLACE = 0;

/** Writes all slots of the replicas in `table`, which must include every replica that has any. */
export function writeSlots(writer: Writer, slots: Slots, table: ReplicaTable): void {
  const { runs, agents } = slots.tree;
  for (const id of table.ids) {
    const heads: { run: number; end: number }[] = [];
    for (const run of slots.known(id)?.runs() ?? []) {
      const last = heads.at(-1);
      if (last !== undefined && runs.hang[run] === CHAIN) last.end = runs.end(run);
      else heads.push({ run, end: runs.end(run) });
    }
    writer.varUint(heads.length);
    let at = 0;
    for (const { run, end } of heads) {
      const start = runs.start[run] as number;
      writer.varUint(start - at).varUint(end - start);
      const parent = agents.at(runs.parentAgent[run] as number);
      // Only the root belongs to nobody.
      if (parent.place === 0) writer.varUint(ROOT_PLACE);
      else
        writer
          .varUint(1 + 2 * table.placeOf(parent.replicaId) + (runs.hang[run] === LEFT ? 1 : 0))
          .varUint(runs.parentCounter[run] as number);
      at = end;
    }
  }
}

/** By index in `table`: the runs by counter. They may still hang nowhere; `validate-slots.ts` finds that out. */
export function readRuns(reader: Reader, table: ReplicaTable): readonly (readonly Run[])[] {
  return table.ids.map(() => {
    const count = RunCursor.readCount(reader);
    const cursor = new RunCursor(reader, table.ids.length);
    return Array.from({ length: count }, (): Run => {
      cursor.next();
      const { start, end, parent, parentCounter, side } = cursor;
      return { start, end, parent, parentCounter, side };
    });
  });
}

/** The index in `stretches` of the one that holds `counter`, or -1. */
function runOf(runs: readonly Run[], counter: number): number {
  let low = 0;
  let high = runs.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((runs[middle] as Run).start <= counter) low = middle + 1;
    else high = middle;
  }
  const run = runs[low - 1];
  return run !== undefined && counter < run.end ? low - 1 : -1;
}

/** Ranges of counters, `[start, end)`, rising and not touching. */
export type Ranges = readonly (readonly [start: number, end: number])[];

/**
 * Fills the empty `slots`. `shown`: by index in `table`, the slots that are shown, all of them in
 * `stretches`; `undefined` if all are shown.
 */
export function buildSlots(
  slots: Slots,
  table: ReplicaTable,
  runs: readonly (readonly Run[])[],
  shown: readonly Ranges[] | undefined,
): void {
  const firsts: number[] = [];
  let count = 0;
  for (const own of runs) {
    firsts.push(count);
    count += own.length;
  }
  // The children of a run, as a linked list of numbers: most runs have none or one.
  const firstChild = new Int32Array(count).fill(-1);
  const nextChild = new Int32Array(count).fill(-1);
  const places = new Int32Array(count);
  const ready: number[] = [];
  for (const [place, own] of runs.entries()) {
    let index = firsts[place] as number;
    for (const { parent, parentCounter } of own) {
      places[index] = place;
      if (parent < 0) ready.push(index);
      else {
        const at = runOf(runs[parent] as readonly Run[], parentCounter);
        assert(at >= 0, 'a stretch that was looked at has a parent');
        const above = (firsts[parent] as number) + at;
        nextChild[index] = firstChild[above] as number;
        firstChild[above] = index;
      }
      index++;
    }
  }
  const agents = table.ids.map(id => slots.agent(id));
  let built = 0;
  for (let index = ready.pop(); index !== undefined; index = ready.pop()) {
    const place = places[index] as number;
    const run = (runs[place] as readonly Run[])[index - (firsts[place] as number)] as Run;
    buildRun(slots, agents, agents[place] as Agent, run, shown?.[place]);
    built++;
    for (let child = firstChild[index] as number; child >= 0; child = nextChild[child] as number)
      ready.push(child);
  }
  assert(built === count, 'stretches that were looked at hang on the root');
}

function buildRun(
  slots: Slots,
  agents: readonly Agent[],
  agent: Agent,
  current: Run,
  shown: Ranges | undefined,
): void {
  const { start, end, side } = current;
  let { parentCounter } = current;
  let run = current.parent < 0 ? ROOT : (agents[current.parent] as Agent).find(parentCounter);
  let hang = side;
  const build = (from: number, to: number, marks: string) => {
    run = slots.tree.insert(agent, from, marks, run, parentCounter, hang, to - from);
    parentCounter = to - 1;
    hang = 'right';
  };
  if (shown === undefined) {
    build(start, end, marksOf(end - start));
    return;
  }
  let at = start;
  for (let i = firstRange(shown, start); at < end; i++) {
    const [from = end, to = end] = shown[i] ?? [];
    const showFrom = Math.min(Math.max(from, start), end);
    const showTo = Math.min(to, end);
    if (at < showFrom) build(at, showFrom, '');
    if (showFrom < showTo) build(showFrom, showTo, marksOf(showTo - showFrom));
    at = Math.max(showFrom, showTo);
  }
}

/** The index of the first range that ends after `counter`. */
function firstRange(ranges: Ranges, counter: number): number {
  let low = 0;
  let high = ranges.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ranges[middle] as readonly [number, number])[1] <= counter) low = middle + 1;
    else high = middle;
  }
  return low;
}
