/**
 * What is typed and deleted here. An edit takes effect at once, and returns the operations for the others.
 *
 * Most keystrokes continue the author's own last character. They need no look-up, no new run (a chain of
 * characters with consecutive ids; runs.ts) and no check of the position, which is that of the cursor.
 *
 * Each keystroke goes through a few long functions here, in `run-tree.ts`, `history.ts` and `codec.ts`. V8
 * compiles a short function again in each of its callers, and while it is busy with that, everything runs
 * slowly. With twice as many functions, typing a document in a new process took a sixth longer.
 */
import { assert } from '../../base/assert.ts';
import { counterMax } from '../../base/limits.ts';
import { opId } from '../context.ts';
import type { OpId } from '../context.ts';
import type { Counter } from '../counter.ts';
import type { Agent } from './agents.ts';
import type { Extras } from './extras.ts';
import { insertAfter, insertBehind } from './gap.ts';
import type { InsertPosition } from './gap.ts';
import { deleteOp, insertOp } from './messages.ts';
import type { DeleteOp, TextOp } from './messages.ts';
import { mergeOps } from './op-log.ts';
import type { RunTree } from './run-tree.ts';
import { ROOT } from './runs.ts';
import { isSurrogate, notePairs } from './surrogates.ts';

export class LocalEdits {
  readonly agent: Agent;
  readonly #tree: RunTree;
  readonly #counter: Counter;
  /** The id of the last typed character: what is typed next hangs on it. */
  #typed: OpId | undefined = undefined;

  constructor(tree: RunTree, agent: Agent, counter: Counter) {
    this.#tree = tree;
    this.agent = agent;
    this.#counter = counter;
  }

  /** Like `Text.localInsert`. */
  insert(position: number, text: string, extras: Extras | undefined): readonly TextOp[] {
    const { agent } = this;
    const { replicaId } = agent;
    const tree = this.#tree;
    const { blocks, runs } = tree;
    const { length } = text;
    const { next } = this.#counter;
    let run = blocks.cursor;
    if (
      length === 1 &&
      runs.agent[run] === agent.place &&
      agent.end === next &&
      next < counterMax &&
      position === blocks.cursorStart + (runs.visible[run] as number) &&
      (runs.start[run] as number) + (runs.length[run] as number) === next &&
      !isSurrogate(text.charCodeAt(0)) &&
      // What stood after the cursor may have been deleted since, and a mark may begin there.
      extras?.marks.gapAt(position) === undefined &&
      tree.append(run, text)
    ) {
      this.#counter.next = next + 1;
      const parent = this.#typed?.counter === next - 1 ? this.#typed : opId(replicaId, next - 1);
      const id = (this.#typed = opId(replicaId, next));
      return [insertOp(id, parent, 'right', text)];
    }
    assert(
      Number.isInteger(position) && position >= 0 && position <= blocks.visible,
      'a position inside the text',
    );
    if (length === 0) return [];
    const counter = this.draw(length);
    const wellFormed = notePairs(agent, counter, text);
    let place = extras && this.#insertAmongMarks(extras, position, counter, wellFormed);
    if (place === undefined) {
      // The left neighbour: a run, and how much of it stands before the new text. The root if there
      // is none.
      let at = position;
      run = at === 0 ? ROOT : blocks.locate(at - 1);
      let offset = at === 0 ? 1 : at - blocks.cursorStart;
      if (runs.astral && tree.splitsPair(run, offset)) {
        at--;
        offset--;
        if (offset === 0) {
          run = at === 0 ? ROOT : blocks.locate(at - 1);
          offset = runs.length[run] as number;
        }
      }
      place = insertAfter(tree, agent, counter, wellFormed, run, offset, at);
    }
    return [insertOp(opId(replicaId, counter), place.parent, place.side, wellFormed)];
  }

  /** Like `Text.localDelete`. */
  delete(position: number, length: number): readonly TextOp[] {
    const { blocks, runs } = this.#tree;
    const inside = Number.isInteger(position) && position >= 0 && length >= 0;
    assert(
      inside && Number.isInteger(length) && position + length <= blocks.visible,
      'a position inside the text',
    );
    // Nearly all deletes are one operation, and an empty array makes room for seventeen when it
    // gets its first.
    let ops: DeleteOp[] | undefined;
    let from = position;
    let left = length;
    while (left > 0) {
      const run = blocks.locate(from);
      let offset = from - blocks.cursorStart;
      // Both halves of a pair are always in one run, so only the two ends of the range can lie
      // inside a pair.
      if (runs.astral && this.#tree.splitsPair(run, offset)) {
        from--;
        offset--;
        left++;
      }
      let count = Math.min(left, (runs.visible[run] as number) - offset);
      if (runs.astral && this.#tree.splitsPair(run, offset + count)) count++;
      const target = this.#tree.idAt(run, offset);
      const id = opId(this.agent.replicaId, this.draw(count));
      this.#tree.delete(run, offset, count);
      const op = deleteOp(id, target, count);
      if (ops === undefined) ops = [op];
      else ops.push(op);
      left -= count;
    }
    return ops === undefined ? [] : ops.length === 1 ? ops : mergeOps(ops);
  }

  /** Takes `count` counters of our own log. */
  draw(count: number): number {
    const first = this.#counter.next;
    assert(first >= this.agent.end, 'the counter is past every id of our own log');
    assert(first + count <= counterMax, 'the log has counters left');
    this.#counter.next = first + count;
    return first;
  }

  /** If marks end at a deleted character, new text may have to go after that one instead. */
  #insertAmongMarks(
    extras: Extras,
    position: number,
    counter: number,
    text: string,
  ): InsertPosition | undefined {
    const gap = extras.marks.gapAt(snap(this.#tree, position));
    if (gap === undefined) return undefined;
    return insertBehind(this.#tree, this.agent, counter, text, opId(gap.agent.replicaId, gap.counter));
  }
}

/** `at`; if that is inside a surrogate pair, the position before the pair (after it for `assoc` -1). */
export function snap(tree: RunTree, at: number, assoc: -1 | 1 = 1): number {
  if (at <= 0 || at >= tree.blocks.visible) return at;
  const run = tree.blocks.locate(at);
  // A pair is never split between runs, so both halves are in one run.
  if (!tree.splitsPair(run, at - tree.blocks.cursorStart)) return at;
  return assoc === 1 ? at - 1 : at + 1;
}

/** Checks that a caller's position lies within a text of `length` code units. */
export function assertInside(position: number, length: number): void {
  assert(Number.isInteger(position) && position >= 0 && position <= length, 'a position inside the text');
}
