import type { OpId } from '../../context.ts';
import type { Parent, Spot, TreeChange, TreeOp } from '../../tree/messages.ts';
import type { Tree } from '../../tree/tree.ts';
import { immutable, type Value } from '../../value.ts';
import { Handle, type Edited } from './handle.ts';

/**
 * A tree whose nodes can move, without cycles (src/crdt/tree). An id names each node, which has
 * plain values by key.
 */
export class DocumentTree extends Handle {
  /** @internal A rollback replaces it. */
  get crdt(): Tree {
    return this.container.leaf(this.document.context) as Tree;
  }

  /** The children of `parent`, in order. */
  children(parent: Parent = 'root'): readonly OpId[] {
    return this.crdt.children(this.#id(parent));
  }

  /** The root's children, each as `{ id, values, children }`. */
  toJSON(): readonly unknown[] {
    const snapshot = this.binding.snapshot?.();
    if (snapshot !== undefined) return snapshot as readonly unknown[];
    // Without recursion: a tree may be thousands of levels deep.
    const levels: unknown[][] = [[]];
    for (const { id, depth } of this.walk()) {
      const children: unknown[] = [];
      levels[depth]?.push({ id, values: Object.fromEntries(this.values(id)), children });
      levels[depth + 1] = children;
    }
    return levels[0] ?? [];
  }

  /** How many children `parent` has. */
  countIn(parent: Parent): number {
    return this.crdt.countIn(this.#id(parent));
  }

  /** Where `node` is; `undefined` if it is unknown here. */
  spotOf(node: OpId): Spot | undefined {
    return this.crdt.spotOf(this.#id(node));
  }

  /** Whether `node` is in the trash, itself or through one of its parents. */
  isDeleted(node: OpId): boolean {
    return this.crdt.isDeleted(this.#id(node));
  }

  /**
   * Everything in `parent`, with each node before its children. `depth` is 0 for direct children.
   */
  walk(parent: Parent = 'root'): IterableIterator<{ readonly id: OpId; readonly depth: number }> {
    return this.crdt.walk(this.#id(parent));
  }

  get(node: OpId, key: string): Value | undefined {
    return immutable(this.crdt.get(this.#id(node), key));
  }

  /** @internal The operation that put `node` where it is. */
  moveOf(node: OpId): OpId {
    return this.crdt.moveOf(node);
  }

  /** The operation that last set `key` of `node`. */
  writeOf(node: OpId, key: string): OpId | undefined {
    return this.crdt.writeOf(this.#id(node), key);
  }

  /** The values of `node` by key, keys sorted. */
  values(node: OpId): ReadonlyMap<string, Value> {
    return new Map([...this.crdt.values(this.#id(node))].map(([key, value]) => [key, immutable(value)]));
  }

  /** Whether `node` can move into `parent` without being inside itself. */
  canMove(node: OpId, parent: Parent): boolean {
    return this.crdt.canMove(this.#id(node), this.#id(parent));
  }

  /** Makes a node and returns its name. This is a transaction of its own, unless one is open. */
  create(spot: Spot, values?: Readonly<Record<string, Value>>): OpId {
    const at = { ...spot, parent: this.#id(spot.parent) };
    let made: OpId | undefined;
    this.edit(
      () => {
        const ops = this.crdt.localCreate(at, values);
        made = { ...ops[0].id };
        return ops;
      },
      () => (made === undefined ? [] : [placed(made, null, at), ...setsOf(made, values ?? {})]),
    );
    return made as OpId;
  }

  /** Moves `node` so that it ends at `spot`: `index` counts its new siblings, not itself. */
  move(node: OpId, spot: Spot): Edited {
    return this.#moved(this.#id(node), id =>
      this.crdt.localMove(id, { ...spot, parent: this.#id(spot.parent) }),
    );
  }

  /** Moves `node`, with everything in it, to the trash. */
  delete(node: OpId): Edited {
    return this.#moved(this.#id(node), id => this.crdt.localDelete(id));
  }

  /** Sets `key` of `node`; without a value, removes it. */
  set(node: OpId, key: string, value?: Value): Edited {
    const id = this.#id(node);
    return this.edit(
      () => this.crdt.localSet(id, key, value),
      () => setsOf(id, { [key]: value }),
    );
  }

  #id<Name extends Parent>(name: Name): Name | OpId {
    return typeof name === 'string' ? name : (this.binding.presentId?.(name) ?? name);
  }

  #moved(node: OpId, run: (node: OpId) => readonly TreeOp[]): Edited {
    let from: Spot | undefined;
    return this.edit(
      () => {
        from = this.spotOf(node);
        return run(node);
      },
      () => {
        const to = this.spotOf(node);
        return from === undefined || to === undefined ? [] : [placed(node, from, to)];
      },
    );
  }
}

function placed(node: OpId, from: Spot | null, to: Spot): TreeChange {
  return { type: 'place', node, from, to };
}

function setsOf(node: OpId, values: Readonly<Record<string, Value | undefined>>): readonly TreeChange[] {
  return Object.entries(values).map(([key, value]) => ({
    type: 'set',
    node,
    key,
    ...(value === undefined ? {} : { value }),
  }));
}
