/**
 * A sequence of positions that many replicas insert into at once. A **slot** is one such position, with a
 * permanent id; the name is public. A list keeps its elements in slots, and moves an element by giving it a
 * fresh one (Kleppmann 2020). A tree orders siblings by their slots.
 *
 * The obvious positions are fractions or strings between two neighbours. They interleave what two people
 * insert at one position, or they carry the author in every key and grow with every change of author.
 * Instead, a slot is like a character in a text, and the text's own tree of runs keeps the slots
 * (../text/runs.ts, rules TEXT2 and TEXT3). A thousand elements inserted at once are one run, an id names
 * each slot, and its index is found in O(log n). The characters themselves mean nothing here. A hidden slot
 * is never shown again, but its id stays, since others hang on it.
 */
import { assert } from '../../base/assert.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { counterMax } from '../../base/limits.ts';
import type { Context, OpId } from '../context.ts';
import type { Agent } from '../text/agents.ts';
import { insertAfter } from '../text/gap.ts';
import type { InsertPosition } from '../text/gap.ts';
import type { InsertOp } from '../text/messages.ts';
import { RunTree } from '../text/run-tree.ts';
import { ROOT } from '../text/runs.ts';

/**
 * A slot as this replica holds it: by its author's `Agent` (the index of one replica's runs) and its counter,
 * so that finding it needs no hash of a string.
 */
export interface Slot {
  readonly agent: Agent;
  readonly counter: number;
}

export class Slots {
  /** For the modules of this folder and checkers. */
  readonly tree = new RunTree();

  /** How many slots are shown. */
  get length(): number {
    return this.tree.blocks.visible;
  }

  /** The slot shown at `index`, `0 <= index < length`. */
  at(index: number): Slot {
    const { blocks, runs } = this.tree;
    const run = blocks.locate(index);
    const counter = (runs.start[run] as number) + index - blocks.cursorStart;
    return { agent: this.tree.agentOf(run), counter };
  }

  /**
   * The shown slots from `index` on that are consecutive ids of one agent: the first, and how many,
   * up to `limit`.
   */
  stretchAt(index: number, limit: number): Slot & { readonly count: number } {
    const { blocks, runs } = this.tree;
    const run = blocks.locate(index);
    const offset = index - blocks.cursorStart;
    return {
      agent: this.tree.agentOf(run),
      counter: (runs.start[run] as number) + offset,
      count: Math.min(limit, (runs.visible[run] as number) - offset),
    };
  }

  has(agent: Agent, counter: number): boolean {
    return agent.find(counter) >= 0;
  }

  /** How many shown slots stand before this one. */
  indexOf(agent: Agent, counter: number): number {
    const { blocks, runs } = this.tree;
    const run = agent.find(counter);
    assert(run >= 0, 'the slot is known');
    const at = blocks.startOf(run);
    return runs.visible[run] === 0 ? at : at + counter - (runs.start[run] as number);
  }

  /**
   * The slot just before this one, even if hidden. `undefined` if it is not at hand, which does not
   * mean that there is none.
   */
  previous({ agent, counter }: Slot): Slot | undefined {
    const { blocks, runs } = this.tree;
    const run = agent.find(counter);
    if (run < 0) return undefined;
    if (counter > (runs.start[run] as number)) return { agent, counter: counter - 1 };
    const previous = blocks.previousInBlock(run);
    return previous < 0 ? undefined : { agent: this.tree.agentOf(previous), counter: runs.end(previous) - 1 };
  }

  /**
   * Makes the slots `counter`, … of `agent` just after the shown slot `index - 1`. Returns where they hang.
   */
  insertAt(index: number, agent: Agent, counter: number, count: number): InsertPosition {
    const { blocks } = this.tree;
    const run = index === 0 ? ROOT : blocks.locate(index - 1);
    const offset = index === 0 ? 1 : index - blocks.cursorStart;
    return insertAfter(this.tree, agent, counter, marksOf(count), run, offset, index);
  }

  /** How many of the slots `counter`, … are already here, counted from the first on. */
  knownOf(agent: Agent, counter: number, count: number): number {
    const end = counter + count;
    let known = counter;
    for (let to = agent.endAt(known); to > 0 && known < end; to = agent.endAt(known)) known = to;
    return Math.min(known, end) - counter;
  }

  /**
   * Makes slots that another replica placed. All are new, and `place` is known. Returns the index
   * of the first.
   */
  insert(agent: Agent, counter: number, count: number, place: InsertPosition): number {
    const { agents, blocks, runs } = this.tree;
    const parentCounter = place.parent?.counter ?? 0;
    const parent =
      place.parent === null ? ROOT : (agents.get(place.parent.replicaId)?.find(parentCounter) ?? -1);
    assert(parent >= 0, 'a validated parent is known');
    const run = this.tree.insert(agent, counter, marksOf(count), parent, parentCounter, place.side);
    return blocks.startOf(run) + (runs.visible[run] as number) - count;
  }

  /** Hides shown slots with consecutive ids of one agent. Calls `hidden` for each run as it goes. */
  hide(agent: Agent, counter: number, count: number, hidden?: (index: number, count: number) => void): void {
    const { runs } = this.tree;
    const end = counter + count;
    for (let at = counter; at < end;) {
      const run = agent.find(at);
      assert(run >= 0 && (runs.visible[run] as number) > 0, 'only a shown slot is hidden');
      const stop = Math.min(end, runs.end(run));
      const offset = at - (runs.start[run] as number);
      if (hidden !== undefined) hidden(this.tree.blocks.startOf(run) + offset, stop - at);
      this.tree.delete(run, offset, stop - at);
      at = stop;
    }
  }

  /** Draws `count` counters of our own log. */
  draw(self: Agent, context: Context, count: number): number {
    const first = context.counter.next;
    assert(first >= self.end, 'the counter is past every id of our own log');
    assert(first + count <= counterMax, 'the log has counters left');
    context.counter.next = first + count;
    return first;
  }

  agent(replicaId: ReplicaId): Agent {
    return this.tree.agents.intern(replicaId);
  }

  known(replicaId: ReplicaId): Agent | undefined {
    return this.tree.agents.get(replicaId);
  }

  /** All shown slots in order, as runs of consecutive ids. */
  *shown(): IterableIterator<Slot & { readonly count: number }> {
    const { blocks, runs } = this.tree;
    for (const run of blocks.all()) {
      const count = runs.visible[run] as number;
      if (count > 0) yield { agent: this.tree.agentOf(run), counter: runs.start[run] as number, count };
    }
  }
}

export function slotId(slot: Slot): OpId {
  return { replicaId: slot.agent.replicaId, counter: slot.counter };
}

/**
 * New slots as a text's insert, so that `../text/validate.ts` can check them: the tree and the
 * rules are the same (TEXT6).
 */
export function slotsAsInsert(id: OpId, place: InsertPosition, count: number): InsertOp {
  return { type: 'insert', id, parent: place.parent, side: place.side, text: marksOf(count) };
}

/** The characters that stand for `count` slots in a run. */
export function marksOf(count: number): string {
  return count === 1 ? '.' : '.'.repeat(count);
}
