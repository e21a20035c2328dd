/**
 * Finds the run (a chain of characters with consecutive ids; runs.ts) that holds an id. Each replica that
 * ever wrote here has one `Agent`, whose runs are sorted by counter and kept in chunks. So a split copies a
 * short chunk and not the whole index. Most look-ups hit the same run as the one before, or the last chunk.
 */
import { assert } from '../../base/assert.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { ROOT } from './runs.ts';
import type { Runs } from './runs.ts';

/** Tuned on automerge-paper: 64 to 256 perform alike; above that, splices cost visibly. */
const chunkRunsMax = 128;

const noPairs: ReadonlySet<number> = new Set<number>();

export class Agent {
  readonly replicaId: ReplicaId;
  /** Its index among the agents. */
  readonly place: number;
  readonly #runs: Runs;
  #pairs: Set<number> | undefined = undefined;
  /** The current chunk. Runs are ordered by counter, in chunks. */
  #chunk: number[] = [];
  #chunks: number[][] = [this.#chunk];
  #hit = ROOT;
  /** The counter after the highest known one. A plain field, since every local edit reads it. */
  end = 0;

  constructor(replicaId: ReplicaId, place: number, runs: Runs) {
    this.replicaId = replicaId;
    this.place = place;
    this.#runs = runs;
  }

  /**
   * The counters of the high halves of surrogate pairs, including tombstones. Whether an operation
   * would split a pair must not depend on whether this replica has already dropped the text.
   */
  get pairs(): ReadonlySet<number> {
    return this.#pairs ?? noPairs;
  }

  addPair(counter: number): void {
    (this.#pairs ??= new Set<number>()).add(counter);
    this.#runs.astral = true;
  }

  /** The run that holds `counter`, or -1 if that is unknown. */
  find(counter: number): number {
    const { start, length } = this.#runs;
    const hit = this.#hit;
    let from = start[hit] as number;
    if (hit !== ROOT && counter >= from && counter < from + (length[hit] as number)) return hit;
    const slot = this.#seek(counter);
    // V8 treats an index of -1 as a property name, which is a slow look-up.
    if (slot < 0) return -1;
    const run = this.#chunk[slot] as number;
    from = start[run] as number;
    if (counter >= from + (length[run] as number)) return -1;
    return (this.#hit = run);
  }

  /** The counter after the run that holds `counter`, or 0 if that is unknown. */
  endAt(counter: number): number {
    const run = this.find(counter);
    return run < 0 ? 0 : this.#runs.end(run);
  }

  /** Whether any counter in `[start, end)` is known. */
  knowsAny(start: number, end: number): boolean {
    const slot = this.#seek(end - 1);
    return slot >= 0 && this.#runs.end(this.#chunk[slot] as number) > start;
  }

  add(run: number): void {
    const start = this.#runs.start[run] as number;
    const end = start + (this.#runs.length[run] as number);
    if (end > this.end) this.end = end;
    const slot = this.#seek(start) + 1;
    const chunk = this.#chunk;
    if (slot === chunk.length) chunk.push(run);
    else chunk.splice(slot, 0, run);
    if (chunk.length <= chunkRunsMax) return;
    const at = this.#chunks.indexOf(chunk);
    // The last chunk grows at its end. It stays nearly full when split: otherwise every chunk would
    // stay half empty.
    const last = at === this.#chunks.length - 1 && slot === chunk.length - 1;
    this.#chunks.splice(at + 1, 0, chunk.splice(last ? chunkRunsMax : chunkRunsMax >> 1));
  }

  /** Takes over `chunks`, sorted by counter, into an empty agent. `end`: as in the field. */
  load(chunks: number[][], end: number): void {
    assert(this.end === 0, 'an index is loaded when empty');
    this.#chunks = chunks;
    this.#chunk = chunks[0] as number[];
    this.end = end;
  }

  /** Removes a run that was merged into another. Its `start` must not have changed yet. */
  remove(run: number): void {
    const slot = this.#seek(this.#runs.start[run] as number);
    const chunk = this.#chunk;
    chunk.splice(slot, 1);
    if (chunk.length === 0 && this.#chunks.length > 1) this.#chunks.splice(this.#chunks.indexOf(chunk), 1);
    if (this.#hit === run) this.#hit = ROOT;
  }

  /** All runs by counter. */
  runs(): readonly number[] {
    return this.#chunks.flat();
  }

  /**
   * Sets `#chunk` to the one for `counter`. Returns the index in it of the last run that starts there or
   * before, or -1.
   */
  #seek(counter: number): number {
    const { start } = this.#runs;
    const chunks = this.#chunks;
    let low = chunks.length - 1;
    let chunk = chunks[low] as number[];
    if (low > 0 && (start[chunk[0] as number] as number) > counter) {
      let high = low;
      low = 0;
      while (high - low > 1) {
        const middle = (low + high) >> 1;
        if ((start[(chunks[middle] as [number])[0]] as number) <= counter) low = middle;
        else high = middle;
      }
      chunk = chunks[low] as number[];
    }
    this.#chunk = chunk;
    let high = chunk.length;
    if (high > 0 && (start[chunk[high - 1] as number] as number) <= counter) return high - 1;
    low = -1;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if ((start[chunk[middle] as number] as number) <= counter) low = middle;
      else high = middle;
    }
    return low;
  }
}

/** The replicas that we have met so far, with one agent each. */
export class Agents {
  readonly runs: Runs;
  readonly #byId = new Map<ReplicaId, Agent>();
  /** By index. The first is nobody, the root's agent, whose replica id is empty. */
  readonly list: Agent[];
  #last: Agent | undefined = undefined;

  constructor(runs: Runs) {
    this.runs = runs;
    this.list = [new Agent('' as ReplicaId, 0, runs)];
  }

  at(place: number): Agent {
    return this.list[place] as Agent;
  }

  get(replicaId: ReplicaId): Agent | undefined {
    // An id mostly comes from the same replica as the one before, and comparing references to the
    // same string is immediate.
    if (this.#last?.replicaId === replicaId) return this.#last;
    const agent = this.#byId.get(replicaId);
    if (agent !== undefined) this.#last = agent;
    return agent;
  }

  /** The run that holds the character, or -1 if it is unknown. */
  find(replicaId: ReplicaId, counter: number): number {
    return this.get(replicaId)?.find(counter) ?? -1;
  }

  intern(replicaId: ReplicaId): Agent {
    const known = this.get(replicaId);
    if (known !== undefined) return known;
    const agent = new Agent(replicaId, this.list.length, this.runs);
    this.list.push(agent);
    this.#byId.set(replicaId, agent);
    this.#last = agent;
    return agent;
  }

  all(): Iterable<Agent> {
    return this.#byId.values();
  }
}
