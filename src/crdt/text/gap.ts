/**
 * Inserts new text into the Fugue tree beside a character, either next to what is shown or at a certain place
 * among tombstones. Both follow one rule (SPEC.md, TEXT3): the parent is the neighbour that has no children
 * there.
 */
import { assert } from '../../base/assert.ts';
import type { OpId } from '../context.ts';
import type { Agent } from './agents.ts';
import type { InsertOp } from './messages.ts';
import type { RunTree } from './run-tree.ts';
import { ROOT } from './runs.ts';

export type InsertPosition = Pick<InsertOp, 'parent' | 'side'>;

/**
 * Puts `text` just after the first `offset` characters of `run`. `at`: the index of that position, or -1 if
 * unknown.
 */
export function insertAfter(
  tree: RunTree,
  agent: Agent,
  counter: number,
  text: string,
  run: number,
  offset: number,
  at: number,
): InsertPosition {
  const { blocks, runs } = tree;
  const length = runs.length[run] as number;
  if (offset === length && runs.right[run] === 0) {
    const parent = run === ROOT ? null : tree.idAt(run, length - 1);
    const inserted = tree.insert(agent, counter, text, run, runs.end(run) - 1, 'right');
    if (at >= 0 && inserted !== run) blocks.setCursor(inserted, at);
    return { parent, side: 'right' };
  }
  // The left neighbour has right children, so the next run is the first of these, and it has no
  // left child.
  const next = offset < length ? tree.split(run, offset) : blocks.nextOf(run);
  assert(next >= 0 && runs.left[next] === 0, 'right children follow their parent');
  const parent = tree.idAt(next, 0);
  const inserted = tree.insert(agent, counter, text, next, parent.counter, 'left');
  if (at >= 0) blocks.setCursor(inserted, at);
  return { parent, side: 'left' };
}

/** Puts `text` just after the character `id`. */
export function insertBehind(
  tree: RunTree,
  agent: Agent,
  counter: number,
  text: string,
  id: OpId,
): InsertPosition {
  const run = runOf(tree, id);
  const offset = id.counter + 1 - (tree.runs.start[run] as number);
  return insertAfter(tree, agent, counter, text, run, offset, -1);
}

/** Puts `text` just before the character `id`. */
export function insertBefore(
  tree: RunTree,
  agent: Agent,
  counter: number,
  text: string,
  id: OpId,
): InsertPosition {
  const { runs } = tree;
  const run = runOf(tree, id);
  const offset = id.counter - (runs.start[run] as number);
  const head = offset === 0 ? run : tree.split(run, offset);
  const before = runs.children(runs.left[head] as number).at(-1);
  if (before !== undefined) {
    // The last run of a subtree has no right children.
    const last = tree.lastOf(before);
    return insertAfter(tree, agent, counter, text, last, runs.length[last] as number, -1);
  }
  const parent = tree.idAt(head, 0);
  tree.insert(agent, counter, text, head, parent.counter, 'left');
  return { parent, side: 'left' };
}

function runOf(tree: RunTree, id: OpId): number {
  const run = tree.agents.find(id.replicaId, id.counter);
  assert(run >= 0, 'text is put next to a known character');
  return run;
}
