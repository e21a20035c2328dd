/** Finds things by a name that can change, such as a title. */
import { opKey, type OpId } from '../context.ts';
import { JournalCursor } from '../journal.ts';
import type { TreeChange } from '../tree/messages.ts';
import type { Tree } from '../tree/tree.ts';

export class NameIndex<Item> {
  readonly #names = new Map<string, readonly string[]>();
  readonly #items = new Map<string, Map<string, Item>>();
  /** The names that several items have. */
  readonly #repeated = new Set<string>();

  /** Replaces the names of the item with this key. */
  set(key: string, item: Item, names: readonly string[]): void {
    for (const name of this.#names.get(key) ?? []) {
      const items = this.#items.get(name);
      items?.delete(key);
      if (items?.size === 1) this.#repeated.delete(name);
      if (items?.size === 0) this.#items.delete(name);
    }
    if (names.length === 0) this.#names.delete(key);
    else this.#names.set(key, names);
    for (const name of names) {
      const items = this.#items.get(name) ?? new Map<string, Item>();
      this.#items.set(name, items.set(key, item));
      if (items.size > 1) this.#repeated.add(name);
    }
  }

  /** In no particular order. */
  find(name: string): Item[] {
    return [...(this.#items.get(name)?.values() ?? [])];
  }

  /** The items of each name that several have. */
  groups(): Item[][] {
    return Array.from(this.#repeated, name => this.find(name));
  }
}

/** The same for the nodes of a tree. A node's names may depend on its own values, and on what its parent is. */
export class NodeIndex {
  readonly #namesOf: (tree: Tree, node: OpId) => readonly string[];
  readonly #cursor = new JournalCursor<TreeChange>();
  #index = new NameIndex<OpId>();

  constructor(namesOf: (tree: Tree, node: OpId) => readonly string[]) {
    this.#namesOf = namesOf;
  }

  /** Children of the trash have no names. Nodes further inside it do. */
  of(tree: Tree): Pick<NameIndex<OpId>, 'find' | 'groups'> {
    const changed = this.#cursor.take(tree)?.map(({ node }) => node);
    if (changed === undefined) this.#index = new NameIndex();
    for (const node of new Set(changed ?? [...tree.walk(), ...tree.walk('trash')].map(({ id }) => id)))
      this.#index.set(opKey(node), node, tree.parentOf(node) === 'trash' ? [] : this.#namesOf(tree, node));
    return this.#index;
  }
}
