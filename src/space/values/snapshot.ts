/**
 * Immutable snapshots of a document. Only what a change has touched is read again, and whatever is
 * still equal is the same object as in the last snapshot, so that views can skip it.
 */
import { opKey } from '../../crdt/context.ts';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import type { DocumentTree } from '../../crdt/document/handles/tree.ts';
import type { DocumentChange } from '../../crdt/document/messages.ts';
import { valueKey, type Value } from '../../crdt/value.ts';
import { RecordsCache } from './records.ts';
import { collectionKeys } from './collection-layout.ts';
import type { TreeNode } from './typed.ts';

/**
 * The last snapshot of what is under one key, or of the root.
 * @internal
 */
export class SnapshotCache {
  #kind = 'map';
  #value: unknown;
  #isStale = true;
  #children = new Map<string, SnapshotCache>();
  #nodes = new Map<string, TreeNode>();
  #records: RecordsCache | undefined;

  invalidate({ path, kind, changes }: DocumentChange, depth = 0): void {
    this.#isStale = true;
    const next = path[depth];
    if (next !== undefined) this.#children.get(next)?.invalidate({ path, kind, changes }, depth + 1);
    // A key that was deleted and written again has lost its contents without further changes.
    else if (kind === 'map')
      for (const change of changes) if ('present' in change) this.#children.get(change.key)?.invalidateAll();
  }
  invalidateAll(): void {
    this.#isStale = true;
    for (const child of this.#children.values()) child.invalidateAll();
  }

  read(map: DocumentMap): unknown {
    if (!this.#isStale) return this.#value;
    const children = new Map(map.keys().map(key => [key, this.#children.get(key) ?? new SnapshotCache()]));
    const entries = [...children].map(([key, child]) => [key, child.#readAt(map, key)] as const);
    const last = this.#value as Readonly<Record<string, unknown>> | undefined;
    const isSame =
      last !== undefined &&
      children.size === this.#children.size &&
      entries.every(([key, value]) => this.#children.has(key) && Object.is(last[key], value));
    if (!isSame) this.#value = Object.freeze(Object.fromEntries(entries));
    this.#children = children;
    this.#isStale = false;
    return this.#value;
  }

  #readAt(map: DocumentMap, key: string): unknown {
    const value = this.#readStored(map, key) as Readonly<Record<string, unknown>>;
    const isCollection = this.#kind === 'map' && Array.isArray(value[collectionKeys.order]);
    return isCollection ? (this.#records ??= new RecordsCache()).read(value) : value;
  }

  #readStored(map: DocumentMap, key: string): unknown {
    if (!this.#isStale) return this.#value;
    // Of two kinds under one key, every device shows the same one.
    const [kind = ''] = map.kinds(key);
    if (kind !== this.#kind) [this.#kind, this.#value] = [kind, undefined];
    if (kind === 'map') return this.read(map.map(key));
    const last = this.#value;
    const items = itemsOf(map, key, kind);
    if (items !== undefined) this.#value = sharedItems(last as readonly Value[] | undefined, items);
    else if (kind === 'tree') this.#value = sameOr(last, this.#readTree(map.tree(key)));
    else this.#value = equalOr(last as Value | undefined, plainOf(map, key, kind));
    this.#isStale = false;
    return this.#value;
  }

  /** Children before their parents, without recursion: a tree may be thousands of levels deep. */
  #readTree(tree: DocumentTree): TreeNode[] {
    const nodes = new Map<string, TreeNode>();
    const levels: TreeNode[][] = [];
    for (const { id, depth } of [...tree.walk()].reverse()) {
      const name = opKey(id);
      const last = this.#nodes.get(name);
      const children = sameOr(last?.children, (levels[depth + 1] ?? []).reverse());
      const values = equalOr(last?.values, Object.freeze(Object.fromEntries(tree.values(id))));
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

function itemsOf(map: DocumentMap, key: string, kind: string): readonly Value[] | undefined {
  switch (kind) {
    case 'list':
      return map.list(key).toArray();
    case 'or-set':
      return map.orSet(key).values();
    case 'g-set':
      return map.gSet(key).values();
    case '2p-set':
      return map.twoPhaseSet(key).values();
    case 'mv-register':
      return map.mvRegister(key).values();
    default:
      return undefined;
  }
}

/** Null for a kind of a later version. */
function plainOf(map: DocumentMap, key: string, kind: string): Value {
  switch (kind) {
    case 'register':
      return map.get(key) ?? null;
    case 'counter':
      return map.counter(key).value;
    case 'g-counter':
      return map.gCounter(key).value;
    case 'text':
      return map.text(key).toString();
    default:
      return null;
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
