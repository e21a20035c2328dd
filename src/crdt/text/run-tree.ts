/**
 * The compressed Fugue tree: the runs (chains of characters with consecutive ids; runs.ts), where they stand
 * in the text, and how inserts and deletes change them. A run's agent is its author, and its characters are
 * in the pool (text-pool.ts). Nothing here checks operations; `validate.ts` has done that.
 *
 * An insert is placed among its siblings, the sorted list on the parent's run. If it has no smaller sibling,
 * it stands right next to the parent. Otherwise it stands just after the smaller sibling's subtree, which
 * ends where the next sibling's begins. Either position is found by walking down one side of a subtree, so we
 * take the shorter walk.
 *
 * Two runs are joined only if nothing can ever tell them apart again: the second hangs on the first by its id
 * alone (`CHAIN`), is its only right child and has no left children. Then they stand next to each other, and
 * no order of delivery can have put anything between them.
 */
import { assert } from '../../base/assert.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { opId } from '../context.ts';
import type { OpId } from '../context.ts';
import { Agents } from './agents.ts';
import type { Agent } from './agents.ts';
import { Blocks } from './blocks.ts';
import { CHAIN, LEFT, RIGHT, Runs } from './runs.ts';
import { splitsPair } from './surrogates.ts';
import { TextPool } from './text-pool.ts';

/**
 * When typing continues a run whose characters are not the last ones of the pool, these are copied
 * to the end of the pool, if the run is no longer than this.
 */
const movedUnitsMax = 512;

export class RunTree {
  readonly runs: Runs;
  readonly agents: Agents;
  readonly blocks: Blocks;
  readonly pool = new TextPool();

  /**
   * `loaded`: runs in text order; `text` has their characters. Their agents and blocks are filled
   * in later.
   */
  constructor(loaded?: Runs, text = '') {
    this.runs = loaded ?? new Runs();
    this.pool.settle(text);
    this.agents = new Agents(this.runs);
    this.blocks = new Blocks(this.runs);
    if (loaded !== undefined) this.blocks.load();
  }

  /** The author of `run`. */
  agentOf(run: number): Agent {
    return this.agents.list[this.runs.agent[run] as number] as Agent;
  }

  /** The id of the character at `offset` in `run`. */
  idAt(run: number, offset: number): OpId {
    return opId(this.agentOf(run).replicaId, (this.runs.start[run] as number) + offset);
  }

  /** The characters of `run` from `from` to `to`, by default all that are shown. */
  textOf(run: number, from = 0, to: number = this.runs.visible[run] as number): string {
    const at = this.runs.textAt[run] as number;
    return from < to ? this.pool.slice(at + from, at + to) : '';
  }

  /** Whether the position before the character at `offset` of a visible `run` is inside a surrogate pair. */
  splitsPair(run: number, offset: number): boolean {
    if (!this.runs.astral || offset <= 0 || offset >= (this.runs.visible[run] as number)) return false;
    return splitsPair(this.textOf(run, offset - 1, offset + 1), 1);
  }

  /**
   * Everything that is shown. After this the pool holds nothing else, in text order, so the next
   * call returns at once.
   */
  text(): string {
    const { blocks, pool } = this;
    if (pool.end !== pool.settled || pool.end !== blocks.visible) pool.settle(this.#collect(pool.all()));
    return pool.text;
  }

  /** The shown parts of `all`, in text order. From now on the runs find their characters there. */
  #collect(all: string): string {
    const { visible, textAt } = this.runs;
    const parts: string[] = [];
    const runs = this.blocks.all();
    let at = 0;
    for (let i = 0; i < runs.length; i++) {
      const run = runs[i] as number;
      const length = visible[run] as number;
      if (length === 0) continue;
      const from = textAt[run] as number;
      parts.push(all.slice(from, from + length));
      textAt[run] = at;
      at += length;
    }
    return parts.join('');
  }

  /** The text of `[from, to)`, both inside it. */
  slice(from: number, to: number): string {
    if (from >= to) return '';
    const { blocks } = this;
    let run = blocks.locate(from);
    let at = from - blocks.cursorStart;
    let text = '';
    for (let left = to - from; left > 0; run = blocks.nextOf(run)) {
      const part = this.textOf(run, at, Math.min(at + left, this.runs.visible[run] as number));
      text += part;
      left -= part.length;
      at = 0;
    }
    return text;
  }

  /**
   * Called when the pool is full. Compacts it, but only if deleted text takes twice what the pool needs:
   * otherwise it would compact all the time.
   */
  #tidy(): void {
    if (this.pool.end > 3 * this.blocks.visible + this.runs.count) this.text();
  }

  /**
   * Adds `text` as characters `start`, … of `agent`. They hang on the character `parentCounter` of
   * `parent`, the run that holds it. Returns the run that now holds them as its last `text.length`
   * characters. With a `length` and no text, they are tombstones in a run of their own.
   */
  insert(
    agent: Agent,
    start: number,
    text: string,
    parent: number,
    parentCounter: number,
    side: 'left' | 'right',
    length: number = text.length,
  ): number {
    const { runs, blocks, pool } = this;
    const { place } = agent;
    const chained = side === 'right' && runs.agent[parent] === place && parentCounter === start - 1;
    const shown = text.length === length;
    if (chained && shown && runs.end(parent) === start && this.append(parent, text)) return parent;
    let at = -1;
    if (shown) {
      if (pool.end + length > pool.limit) this.#tidy();
      at = pool.end;
      pool.push(text);
    }
    const parentAgent = runs.agent[parent] as number;
    const right = side === 'right';
    // When a parent is split, its right children hang on the first piece and its left ones on the
    // second.
    const offset = parentCounter - (runs.start[parent] as number) + (right ? 1 : 0);
    let on = parent;
    if (offset > 0 && offset < (runs.length[parent] as number)) {
      const piece = this.split(parent, offset);
      if (!right) on = piece;
    }
    const hang = chained ? CHAIN : right ? RIGHT : LEFT;
    const run = runs.add(place, start, length, at, hang, parentAgent, parentCounter);
    const column = right ? runs.right : runs.left;
    if (column[on] === 0) {
      column[on] = run;
      blocks.insert(on, right ? 1 : 0, run, runs.visible[run] as number);
    } else this.#placeAmong(column, on, run);
    agent.add(run);
    return run;
  }

  /**
   * Adds text with the next id to `run` itself, if possible: the run must be visible and have no
   * right children.
   */
  append(run: number, text: string): boolean {
    const { runs, pool } = this;
    const { length } = text;
    const visible = runs.visible[run] as number;
    if (visible === 0 || runs.right[run] !== 0) return false;
    if (pool.end + length > pool.limit) this.#tidy();
    if ((runs.textAt[run] as number) + visible !== pool.end) {
      if (visible >= movedUnitsMax) return false;
      if (pool.end + visible + length > pool.limit) this.#tidy();
      // That may have moved the run's characters.
      const from = runs.textAt[run] as number;
      runs.textAt[run] = pool.end;
      pool.repeat(from, from + visible);
    }
    pool.push(text);
    runs.visible[run] = visible + length;
    runs.length[run] = visible + length;
    const agent = this.agents.list[runs.agent[run] as number] as Agent;
    const end = (runs.start[run] as number) + visible + length;
    if (end > agent.end) agent.end = end;
    this.blocks.addVisible(run, length);
    return true;
  }

  /**
   * Adds `run` to the children of `parent` on the side of `column`, where there are some already.
   */
  #placeAmong(column: Int32Array, parent: number, run: number): void {
    const { runs, blocks } = this;
    const { before, after } = runs.adopt(column, parent, run, this.agents);
    if (before !== 0) this.#insertBetween(before, after, run);
    else if (column === runs.right) blocks.insert(parent, 1, run, runs.visible[run] as number);
    else {
      let first = after;
      for (let left = runs.firstLeft(first); left !== 0; left = runs.firstLeft(first)) first = left;
      blocks.insert(first, 0, run, runs.visible[run] as number);
    }
  }

  /**
   * Puts `run` after the subtree of `before`, which is the same position as before the subtree of `after` (0
   * for none). Takes the shorter walk.
   */
  #insertBetween(before: number, after: number, run: number): void {
    const { runs, blocks } = this;
    const shown = runs.visible[run] as number;
    if (after === 0) {
      blocks.insert(this.lastOf(before), 1, run, shown);
      return;
    }
    let last = before;
    let first = after;
    for (;;) {
      const right = runs.lastRight(last);
      if (right === 0) {
        blocks.insert(last, 1, run, shown);
        return;
      }
      last = right;
      const left = runs.firstLeft(first);
      if (left === 0) {
        blocks.insert(first, 0, run, shown);
        return;
      }
      first = left;
    }
  }

  /** The last run in the subtree of `run`, in text order. */
  lastOf(run: number): number {
    let last = run;
    for (let right = this.runs.lastRight(last); right !== 0; right = this.runs.lastRight(last)) last = right;
    return last;
  }

  /**
   * Splits `run` before its character `offset`, `0 < offset < length`. Returns the second piece.
   */
  split(run: number, offset: number): number {
    const { runs } = this;
    const length = runs.length[run] as number;
    assert(offset > 0 && offset < length, 'a run is cut inside');
    const shown = (runs.visible[run] as number) > 0;
    const agent = runs.agent[run] as number;
    const textAt = shown ? (runs.textAt[run] as number) + offset : -1;
    const piece = runs.add(
      agent,
      (runs.start[run] as number) + offset,
      length - offset,
      textAt,
      CHAIN,
      agent,
      0,
    );
    runs.right[piece] = runs.right[run] as number;
    runs.right[run] = piece;
    runs.length[run] = offset;
    if (shown) runs.visible[run] = offset;
    this.blocks.insert(run, 1, piece, 0);
    (this.agents.list[agent] as Agent).add(piece);
    return piece;
  }

  /** Turns the visible characters `[offset, offset + length)` of `run` into tombstones. */
  delete(run: number, offset: number, length: number): void {
    const { runs, blocks } = this;
    const whole = runs.length[run] as number;
    const forwards = offset === 0;
    if (length < whole && (forwards || offset + length === whole)) {
      // The deletion continues, forwards or backwards. The tombstone that took the last character
      // takes the next ones too, from the beginning or the end of the run.
      const dead = forwards ? blocks.previousInBlock(run) : (runs.right[run] as number);
      if (
        dead > 0 &&
        runs.visible[dead] === 0 &&
        (forwards ? runs.continues(dead, run) : runs.continues(run, dead))
      ) {
        const left = whole - length;
        runs.length[dead] = (runs.length[dead] as number) + length;
        if (forwards) {
          runs.start[run] = (runs.start[run] as number) + length;
          runs.textAt[run] = (runs.textAt[run] as number) + length;
        } else runs.start[dead] = (runs.start[dead] as number) - length;
        runs.length[run] = left;
        runs.visible[run] = left;
        blocks.addVisible(run, -length);
        return;
      }
    }
    const from = offset > 0 ? this.split(run, offset) : run;
    if (offset + length < whole) this.split(from, length);
    runs.visible[from] = 0;
    blocks.addVisible(from, -length);
    const next = runs.right[from] as number;
    if (next > 0 && runs.visible[next] === 0) this.#join(from, next);
    const previous = blocks.previousInBlock(from);
    if (previous >= 0 && runs.visible[previous] === 0) this.#join(previous, from);
  }

  /**
   * Joins two runs of tombstones if they are one chain and in one block. That is enough, since it
   * only saves memory.
   */
  #join(run: number, next: number): void {
    const { runs } = this;
    if (runs.block[run] !== runs.block[next] || !runs.continues(run, next)) return;
    this.blocks.remove(next);
    this.agentOf(run).remove(next);
    runs.right[run] = runs.right[next] as number;
    runs.length[run] = (runs.length[run] as number) + (runs.length[next] as number);
    runs.free.push(next);
  }
}

/** The ids of the characters of `run`. */
export function idsOf(
  tree: RunTree,
  run: number,
): { readonly replicaId: ReplicaId; readonly start: number; readonly end: number } {
  return {
    replicaId: tree.agentOf(run).replicaId,
    start: tree.runs.start[run] as number,
    end: tree.runs.end(run),
  };
}
