/**
 * Immutable snapshots of a document. Only what a change has touched is read again, and whatever is
 * still equal is the same object as in the last snapshot, so that views can skip it.
 */
import { opKey } from '../../crdt/context.ts';
import type { Container } from '../../crdt/document/container.ts';
import { kindName, mapCode } from '../../crdt/document/kinds.ts';
import type { DocumentChange } from '../../crdt/document/messages.ts';
import type { List } from '../../crdt/list/list.ts';
import type { ORSet } from '../../crdt/sets/or-set.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { Tree } from '../../crdt/tree/tree.ts';
import { immutable, valueKey, type Value } from '../../crdt/value.ts';
import { RecordsCache } from './records.ts';
import { collectionKeys } from './collection-layout.ts';
import { candidateKeys, keyOf, mapIn, slotOf, type MapView, type Slot } from './slots.ts';
import type { TreeNode } from './typed.ts';

type Fields = Readonly<Record<string, unknown>>;

/**
 * What is under one key, uncached.
 * @internal
 */
export const snapshotAt = (map: MapView, key: string): unknown => new SnapshotCache().readAt(map, key);

/**
 * The last snapshot of what is under one key, or of the root.
 * @internal
 */
export class SnapshotCache {
  /** Undefined if the key is absent. */
  #kind: string | undefined = 'map';
  #value: unknown;
  #isStale = true;
  #children = new Map<string, SnapshotCache>();
  #size = 0;
  #nodes = new Map<string, TreeNode>();
  #records: RecordsCache | undefined;

  /** `change`: with the stored keys. */
  invalidate(change: DocumentChange, depth = 0): void {
    this.#isStale = true;
    const next = change.path[depth];
    if (next !== undefined) this.#child(next)?.invalidate(change, depth + 1);
    // A key that was replaced has lost its contents without further changes.
    else if (change.kind === 'register') this.invalidateAll();
    else if (change.kind === 'map')
      for (const one of change.changes) if ('present' in one) this.#child(one.key)?.invalidateAll();
  }
  invalidateAll(): void {
    this.#isStale = true;
    for (const child of this.#children.values()) child.invalidateAll();
  }
  #child(storedKey: string): SnapshotCache | undefined {
    const key = keyOf(storedKey);
    // The list of erased keys bears on all others.
    if (key === undefined) this.invalidateAll();
    return key === undefined ? undefined : this.#children.get(key);
  }

  read(map: MapView): Fields {
    if (!this.#isStale) return this.#value as Fields;
    const children = new Map<string, SnapshotCache>();
    const entries: [string, unknown][] = [];
    for (const key of candidateKeys(map)) {
      const child = this.#children.get(key) ?? new SnapshotCache();
      const value = child.readAt(map, key);
      children.set(key, child);
      if (value !== undefined) entries.push([key, value]);
    }
    const last = this.#value as Fields | undefined;
    const isSame =
      last !== undefined &&
      entries.length === this.#size &&
      entries.every(([key, value]) => Object.hasOwn(last, key) && Object.is(last[key], value));
    if (!isSame) this.#value = Object.freeze(Object.fromEntries(entries));
    this.#children = children;
    this.#size = entries.length;
    this.#isStale = false;
    return this.#value as Fields;
  }

  /** Undefined if the key is absent. */
  readAt(map: MapView, key: string): unknown {
    if (this.#isStale) this.#refresh(map, slotOf(map, key));
    const value = this.#value as Fields;
    const isCollection = this.#kind === 'map' && Array.isArray(value[collectionKeys.order]);
    return isCollection ? (this.#records ??= new RecordsCache()).read(value) : value;
  }

  #refresh(map: MapView, slot: Slot): void {
    const { kind, storedKey, base } = slot;
    if (kind !== this.#kind) {
      this.#kind = kind;
      this.#value = undefined;
      this.#children.clear();
    }
    const last = this.#value;
    if (kind === kindName(mapCode)) this.read(mapIn(map, slot));
    else if (kind === 'register') this.#value = equalOr(last as Value | undefined, immutable(base ?? null));
    else if (kind !== undefined) {
      const container = map.container?.under(storedKey).find(({ id }) => kindName(id.kind) === kind);
      this.#value = this.#readLeaf(container as Container, kind, base);
    }
    this.#isStale = false;
  }

  /** Null for a kind of a later version. */
  #readLeaf({ loadedLeaf: leaf }: Container, kind: string, base: Value | undefined): unknown {
    const last = this.#value;
    // A value that was only touched has no state yet.
    const itemsOf = (items: readonly Value[] = []): unknown =>
      sharedItems(last as readonly Value[] | undefined, items.map(immutable));
    switch (kind) {
      case 'list':
        return itemsOf((leaf as List | undefined)?.toArray());
      case 'or-set':
      case 'g-set':
      case '2p-set':
      case 'mv-register':
        return itemsOf((leaf as Pick<ORSet, 'values'> | undefined)?.values());
      case 'tree':
        return sameOr(last, leaf === undefined ? [] : this.#readTree(leaf as Tree));
      case 'counter':
      case 'g-counter':
        return ((leaf as { readonly value: number } | undefined)?.value ?? 0) + Number(base ?? 0);
      case 'text':
        return (leaf as Text | undefined)?.toString() ?? '';
      default:
        return null;
    }
  }

  /** Children before their parents, without recursion: a tree may be thousands of levels deep. */
  #readTree(tree: Tree): TreeNode[] {
    const nodes = new Map<string, TreeNode>();
    const levels: TreeNode[][] = [];
    for (const { id, depth } of [...tree.walk('root')].reverse()) {
      const name = opKey(id);
      const last = this.#nodes.get(name);
      const children = sameOr(last?.children, (levels[depth + 1] ?? []).reverse());
      const stored = [...tree.values(id)].map(([key, value]) => [key, immutable(value)] as const);
      const values = equalOr(last?.values, Object.freeze(Object.fromEntries(stored)));
      const isSame = last?.children === children && last.values === values;
      const node = isSame
        ? last
        : Object.freeze({ id: last?.id ?? Object.freeze({ ...id }), values, children });
      nodes.set(name, node);
      levels[depth + 1] = [];
      (levels[depth] ??= []).push(node);
    }
    this.#nodes = nodes;
    return (levels[0] ?? []).reverse();
  }
}

function equalOr<V extends Value>(last: V | undefined, next: V): V {
  return last !== undefined && (last === next || valueKey(last) === valueKey(next)) ? last : next;
}

/** `last` if it has the very same items, or else `next`, frozen. */
function sameOr<Item>(last: unknown, next: readonly Item[]): readonly Item[] {
  const isSame =
    Array.isArray(last) && last.length === next.length && next.every((item, at) => Object.is(item, last[at]));
  return isSame ? (last as Item[]) : Object.freeze(next);
}

/** Most items are the same objects already. Those with bytes are copies, and are matched by content. */
function sharedItems(last: readonly Value[] | undefined, next: readonly Value[]): readonly Value[] {
  const [before, after] = [new Set(last), new Set(next)];
  const gone = new Map(last?.filter(item => !after.has(item)).map(item => [valueKey(item), item]));
  const shared = next.map(item =>
    gone.size === 0 || before.has(item) ? item : (gone.get(valueKey(item)) ?? item),
  );
  return sameOr(last, shared);
}
