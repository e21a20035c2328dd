/** The snapshots of the values that are no maps. A value that was only touched has no state: its leaf is undefined. */
import { isEqual, isObject, sameOr, shared } from '../../base/sharing.ts';
import { SortedItems } from '../../base/sorted-items.ts';
import { JournalCursor } from '../../crdt/journal.ts';
import type { List } from '../../crdt/list/list.ts';
import type { ListChange } from '../../crdt/list/messages.ts';
import type { ORSet } from '../../crdt/sets/or-set.ts';
import type { TwoPhaseSet } from '../../crdt/sets/two-phase-set.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { Tree } from '../../crdt/tree/tree.ts';
import { immutable, valueKey, type Value } from '../../crdt/value.ts';
import { itemsOf, TreeView, type ViewNode } from '../../crdt/views/tree-view.ts';
import type { Slot } from './slots.ts';
import type { TreeNode } from './typed.ts';

/** @internal */
export interface LeafSnapshot {
  read(leaf: unknown): readonly unknown[];
}

const none: readonly never[] = /* @__PURE__ */ Object.freeze([]);

class ListSnapshot implements LeafSnapshot {
  readonly #cursor = new JournalCursor<ListChange>();
  /** A copy of `#value` that is not frozen. */
  #items: Value[] = [];
  #value: readonly Value[] = none;

  read(list: List | undefined): readonly Value[] {
    const changes = this.#cursor.take(list) ?? [
      { type: 'delete', index: 0, count: this.#items.length },
      { type: 'insert', index: 0, values: list?.toArray() ?? [] },
    ];
    const last = changes.at(-1);
    if (last === undefined) return this.#value;
    const deleted = new Map<string, Value[]>();
    for (const change of changes) this.#patch(change, deleted);
    // Unless the changes cancel out, the place of the last one nearly always shows a difference.
    const at = last.type === 'move' ? last.to : last.index;
    if (isEqual(this.#items[at], this.#value[at]) && isEqual(this.#items, this.#value))
      this.#items = [...this.#value];
    else this.#value = Object.freeze(this.#items.slice());
    return this.#value;
  }

  /** `deleted`: by content, objects that keep their identity if they come back, as after an undo or a rollback. */
  #patch(change: ListChange, deleted: Map<string, Value[]>): void {
    const items = this.#items;
    if (change.type === 'set') items[change.index] = shared(items[change.index], immutable(change.value));
    else if (change.type === 'move') items.splice(change.to, 0, ...items.splice(change.from, 1));
    else if (change.type === 'delete')
      for (const item of items.splice(change.index, change.count).filter(isObject).reverse()) {
        const key = valueKey(item);
        if (deleted.get(key)?.push(item) === undefined) deleted.set(key, [item]);
      }
    else {
      const inserted = change.values.map(
        value => (deleted.size > 0 ? deleted.get(valueKey(value))?.pop() : undefined) ?? immutable(value),
      );
      // A call takes only so many arguments.
      if (inserted.length <= 1000) items.splice(change.index, 0, ...inserted);
      else this.#items = items.slice(0, change.index).concat(inserted, items.slice(change.index));
    }
  }
}

class SetSnapshot implements LeafSnapshot {
  readonly #cursor = new JournalCursor<Value>();
  readonly #items = new SortedItems<Value>();
  #value: readonly Value[] = none;

  read(set: Pick<ORSet, 'elements'> | TwoPhaseSet | undefined): readonly Value[] {
    const elements = set && ('elements' in set ? set.elements : set.present);
    const items = this.#items;
    const keys = this.#cursor.take(elements)?.map(valueKey) ?? [
      ...(elements?.sorted().keys ?? []),
      ...items.keys,
    ];
    let hasChanged = false;
    for (const key of keys) {
      const element = elements?.get(key);
      if (items.set(key, element && (items.get(key) ?? immutable(element.value)))) hasChanged = true;
    }
    if (hasChanged) this.#value = Object.freeze(items.items.slice());
    return this.#value;
  }
}

class TreeSnapshot implements LeafSnapshot {
  readonly #view = new TreeView<TreeNode>();
  #value: readonly TreeNode[] = none;

  read(tree: Tree | undefined): readonly TreeNode[] {
    if (tree === undefined) return none;
    const top = this.#view.update(tree, node => readNode(tree, node));
    if (top !== undefined) this.#value = sameOr(this.#value, itemsOf(top));
    return this.#value;
  }
}

function readNode(tree: Tree, { id, item: last, children: below }: ViewNode<TreeNode>): TreeNode {
  const children = sameOr(last?.children, itemsOf(below));
  const stored = Array.from(tree.values(id), ([key, value]) => [key, immutable(value)] as const);
  const values = shared(last?.values, Object.fromEntries(stored));
  if (last?.children === children && last.values === values) return last;
  return Object.freeze({ id: last?.id ?? id, values, children });
}

/**
 * By the name of a kind.
 * @internal
 */
export const leafSnapshots = /* @__PURE__ */ new Map<string, new () => LeafSnapshot>([
  ['list', ListSnapshot],
  ['or-set', SetSnapshot],
  ['g-set', SetSnapshot],
  ['2p-set', SetSnapshot],
  ['tree', TreeSnapshot],
]);

/**
 * For all other kinds, which are read whole. Null for a kind of a later version.
 * @internal
 */
export function plainSnapshotOf({ kind, base }: Slot, leaf: unknown): unknown {
  switch (kind) {
    case 'register':
      return immutable(base ?? null);
    case 'mv-register':
      return (leaf as Pick<ORSet, 'values'> | undefined)?.values().map(immutable) ?? [];
    case 'counter':
    case 'g-counter':
      return ((leaf as { readonly value: number } | undefined)?.value ?? 0) + Number(base ?? 0);
    case 'text':
      return (leaf as Text | undefined)?.toString() ?? '';
    default:
      return null;
  }
}
