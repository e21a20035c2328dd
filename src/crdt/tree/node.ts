/**
 * A node of a tree as this replica holds it, and the tables that find nodes. A slot is a position with a
 * permanent id, by which siblings are ordered. An agent stands for one replica.
 */
import type { HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import type { OpId } from '../context.ts';
import { slotId, type Slot } from '../slots/slots.ts';
import type { Agent } from '../text/agents.ts';
import type { Value } from '../value.ts';
import type { Children, Chunk } from './children.ts';
import { assert } from '../../base/assert.ts';
import { cut, isInside, Link, link } from './link-cut.ts';
import type { Parent } from './messages.ts';

/** What a key of a node holds: the last set of it. */
export interface Entry {
  readonly value: Value | undefined;
  readonly stamp: HybridTime;
  readonly id: OpId;
}

/**
 * In a reader's state, the removal of a key stands under this and the key's hash, so that an earlier `set` that arrives
 * late still loses. No operation has such a key.
 */
export const hiddenKeyPrefix = '\0\0-';

export class TreeNode {
  readonly name: Parent;
  /** The slot that it was created in; the root and the trash have none. */
  readonly born: Slot | undefined;
  /**
   * Its parent according to the moves done so far. While moves are undone and redone, `listedIn` is
   * not updated.
   */
  parent: TreeNode | undefined = undefined;
  slot: Slot | undefined;
  /**
   * How many nodes have this one as `parent`. A node without children cannot be moved into itself.
   */
  degree = 0;
  /**
   * The node whose `children` include it, and the slot there. Between two calls these equal
   * `parent` and `slot`.
   */
  listedIn: TreeNode | undefined = undefined;
  listedAt: Slot | undefined = undefined;
  /** The part of those `children` that it is in. */
  chunk: Chunk | undefined = undefined;
  children: Children | undefined = undefined;
  entries: Map<string, Entry> | undefined = undefined;
  /** Its node in the link-cut tree; made on first use. Invariant: its parent has one, too. */
  link: Link | undefined = undefined;
  /** Whether the current call has moved it. */
  touched = false;

  constructor(name: Parent, born: Slot | undefined) {
    // Frozen, because callers are given this very object.
    this.name = Object.freeze(name);
    this.born = born;
    this.slot = born;
  }

  /** Puts it into `parent`, as far as moves are concerned. */
  put(parent: TreeNode | undefined, slot: Slot | undefined): void {
    if (this.link !== undefined) {
      cut(this.link);
      if (parent !== undefined) link(this.link, linkOf(parent));
    }
    if (this.parent !== undefined) this.parent.degree--;
    if (parent !== undefined) parent.degree++;
    this.parent = parent;
    this.slot = slot;
  }

  isIn(ancestor: TreeNode): boolean {
    let node = this.parent;
    for (let steps = 0; steps < stepsUpMax; steps++, node = node.parent) {
      if (node === undefined) return false;
      if (node === ancestor) return true;
    }
    if (node === undefined) return false;
    return isInside(linkOf(this), linkOf(ancestor));
  }
}

/** The node's link, made together with the links of all its ancestors. */
function linkOf(node: TreeNode): Link {
  const chain: TreeNode[] = [];
  for (let at: TreeNode | undefined = node; at !== undefined && at.link === undefined; at = at.parent)
    chain.push(at);
  for (const each of chain.reverse()) {
    each.link = new Link();
    if (each.parent?.link !== undefined) link(each.link, each.parent.link);
  }
  assert(node.link !== undefined, 'what was asked for was made');
  return node.link;
}

/**
 * Up to this many steps, going from parent to parent is faster, and nearly all trees that people
 * make are less deep.
 */
const stepsUpMax = 64;

export function nodeAt(born: Slot): TreeNode {
  return new TreeNode(slotId(born), born);
}

export class Nodes {
  /** @internal One of them has a key with `hiddenKeyPrefix`. */
  hasHiddenKey = false;
  readonly root = new TreeNode('root', undefined);
  readonly trash = new TreeNode('trash', undefined);
  /**
   * By slot: the node that was created in it, or that a move made it for. Moves that were already final when
   * the tree was read back are not included.
   */
  readonly #bySlot = new Map<Agent, Map<number, TreeNode>>();
  #count = 0;

  /** How many nodes were ever created, including those in the trash. */
  get count(): number {
    return this.#count;
  }

  /** The node that was created in that slot, whose id is also the node's. */
  get(agent: Agent, counter: number): TreeNode | undefined {
    const node = this.inSlot(agent, counter);
    return node?.born?.counter === counter && node.born.agent === agent ? node : undefined;
  }

  /** The node that the slot was made for. */
  inSlot(agent: Agent, counter: number): TreeNode | undefined {
    return this.#bySlot.get(agent)?.get(counter);
  }

  add(agent: Agent, counter: number): TreeNode {
    const node = nodeAt({ agent, counter });
    this.enter({ agent, counter }, node);
    this.#count++;
    return node;
  }

  /** Records that the slot was made for `node`. */
  enter({ agent, counter }: Slot, node: TreeNode): void {
    let own = this.#bySlot.get(agent);
    if (own === undefined) this.#bySlot.set(agent, (own = new Map<number, TreeNode>()));
    own.set(counter, node);
  }

  *all(): IterableIterator<TreeNode> {
    for (const [agent, own] of this.#bySlot)
      for (const [counter, node] of own)
        if (node.born?.counter === counter && node.born.agent === agent) yield node;
  }
}
