/** An item for each node of a tree, of which only those of changed nodes and their ancestors are read again. */
import { opKey, type OpId } from '../context.ts';
import { JournalCursor } from '../journal.ts';
import type { Parent, TreeChange } from '../tree/messages.ts';
import type { Tree } from '../tree/tree.ts';

export interface ViewNode<Item> {
  readonly id: OpId;
  /** `id` as text. */
  readonly key: string;
  /** It is a child of the root, or of the trash. */
  readonly isTop: boolean;
  readonly children: readonly ViewNode<Item>[];
  /** Undefined until it is first read. */
  readonly item: Item | undefined;
}

/** Shared by rows without children, which are most. Never written to. */
const childless: never[] = [];

class Row<Item> implements ViewNode<Item> {
  readonly id: OpId;
  readonly key: string;
  parent: Row<Item> | undefined;
  children: Row<Item>[] = childless;
  item: Item | undefined;
  /** Invariant: the parent of a stale row is stale. */
  isStale = true;

  constructor(id: Parent, key: string) {
    // No reader is given the rows of the root and the trash.
    this.id = id as OpId;
    this.key = key;
  }

  insert(child: Row<Item>, index: number): void {
    if (this.children === childless) this.children = [];
    this.children.splice(index, 0, child);
    child.parent = this;
  }

  get isTop(): boolean {
    return this.parent?.parent === undefined;
  }
}

export const itemsOf = <Item>(nodes: readonly ViewNode<Item>[]): Item[] =>
  nodes.map(({ item }) => item as Item);

function markStale<Item>(row: Row<Item> | undefined): void {
  for (let at = row; at?.isStale === false; at = at.parent) at.isStale = true;
}

export class TreeView<Item> {
  readonly #cursor = new JournalCursor<TreeChange>();
  #rows = new Map<string, Row<Item>>();

  /** For an item that depends on something outside the tree. */
  invalidate(key: string): void {
    markStale(this.#rows.get(key));
  }
  invalidateAll(): void {
    for (const row of this.#rows.values()) row.isStale = true;
  }

  /**
   * Calls `read` for each stale node below `top`, children first; the node still has its last item. Returns the
   * children of `top`, or undefined if nothing was stale.
   */
  update(
    tree: Tree,
    read: (node: ViewNode<Item>) => Item,
    top: 'root' | 'trash' = 'root',
  ): readonly ViewNode<Item>[] | undefined {
    const changes = this.#cursor.take(tree);
    if (changes === undefined) this.#rebuild(tree);
    for (const change of changes ?? []) this.#patch(change);
    const root = this.#rowOf(top);
    if (!root.isStale) return undefined;
    // Without recursion: a tree may be thousands of levels deep. The loop also visits what it adds.
    const stale = [root];
    for (const row of stale) for (const child of row.children) if (child.isStale) stale.push(child);
    for (const row of stale.reverse()) {
      if (row !== root) row.item = read(row);
      row.isStale = false;
    }
    return root.children;
  }

  #rowOf(id: Parent): Row<Item> {
    const key = typeof id === 'string' ? id : opKey(id);
    let row = this.#rows.get(key);
    if (row === undefined) this.#rows.set(key, (row = new Row(id, key)));
    return row;
  }

  #patch(change: TreeChange): void {
    const row = this.#rowOf(change.node);
    markStale(row);
    if (change.type === 'set') return;
    if (change.from !== null) row.parent?.children.splice(change.from.index, 1);
    this.#rowOf(change.to.parent).insert(row, change.to.index);
    markStale(row.parent);
  }

  #rebuild(tree: Tree): void {
    const last = this.#rows;
    this.#rows = new Map();
    const rows = [this.#rowOf('root'), this.#rowOf('trash')];
    for (const parent of rows)
      for (const id of tree.countIn(parent.id) === 0 ? [] : tree.children(parent.id)) {
        const row = this.#rowOf(id);
        row.item = last.get(row.key)?.item;
        parent.insert(row, parent.children.length);
        rows.push(row);
      }
  }
}
