/**
 * The types of `space.document<Shape>(name)`. A shape describes what `toJSON()` gives: an object is a
 * map, an array is a list or a set, an array of objects with an `id` is a collection, a number is a counter, and an array of `TreeNode` is a tree. Inside
 * a map, any of them can also be a plain value. Types are a promise between your own programs, and
 * nothing checks them at run time.
 */
import type { OpId } from '../../crdt/context.ts';
import type { DocumentCounter } from '../../crdt/document/handles/counter.ts';
import type { Edited } from '../../crdt/document/handles/handle.ts';
import type { DocumentList } from '../../crdt/document/handles/list.ts';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import type { DocumentSet } from '../../crdt/document/handles/sets.ts';
import type { DocumentTree } from '../../crdt/document/handles/tree.ts';
import type { Spot } from '../../crdt/tree/messages.ts';
import type { Value } from '../../crdt/value.ts';
import type { AnyRecord } from './collection.ts';

/** `T`, read-only at every depth. */
export type Frozen<T> = T extends Uint8Array ? T : { readonly [Key in keyof T]: Frozen<T[Key]> };

/** A node of a tree in a snapshot. `id` names it in calls of the tree. */
export interface TreeNode<Values = Readonly<Record<string, Value>>> {
  readonly id: OpId;
  readonly values: Values;
  readonly children: readonly TreeNode<Values>[];
}

/** What `toJSON()` gives. A name is absent until somebody has written under it. */
export type Snapshot<Shape = unknown> = unknown extends Shape
  ? Readonly<Record<string, unknown>>
  : Partial<Frozen<Shape>>;

type Kind = 'map' | 'list' | 'set' | 'counter' | 'tree';
type KindsOf<T> = T extends readonly TreeNode<unknown>[]
  ? 'tree'
  : T extends readonly unknown[]
    ? 'list' | 'set'
    : T extends number
      ? 'counter'
      : T extends Uint8Array
        ? never
        : T extends object
          ? 'map'
          : never;

/** The names in `Shape` that can be opened as `K`. */
export type NameOf<Shape, K extends Kind> = unknown extends Shape
  ? string
  : string & { [Name in keyof Shape]-?: K extends KindsOf<Shape[Name]> ? Name : never }[keyof Shape];

/** The names in `Shape` that can be opened as a collection. */
export type CollectionName<Shape> = unknown extends Shape
  ? string
  : string &
      {
        [Name in keyof Shape]-?: NonNullable<Shape[Name]> extends readonly { readonly id: string }[]
          ? Name
          : never;
      }[keyof Shape];
/** The records of the collection under `Name`. */
export type RecordAt<Shape, Name> = unknown extends Shape
  ? AnyRecord
  : Extract<ItemOf<At<Shape, Name>>, { readonly id: string }>;

type At<Shape, Name> = NonNullable<Shape[Name & keyof Shape]>;
type ItemOf<T> = T extends readonly (infer Item)[] ? Item : never;
type ValuesOf<T> = T extends readonly TreeNode<infer Values>[] ? Values : never;

/** What `document.map(name)` returns. */
export type MapAt<Shape, Name> = unknown extends Shape ? DocumentMap : TypedMap<At<Shape, Name>>;
/** What `document.list(name)` returns. */
export type ListAt<Shape, Name> = unknown extends Shape ? DocumentList : TypedList<ItemOf<At<Shape, Name>>>;
/** What `document.set(name)` returns. */
export type SetAt<Shape, Name> = unknown extends Shape ? DocumentSet : TypedSet<ItemOf<At<Shape, Name>>>;
/** What `document.tree(name)` returns. */
export type TreeAt<Shape, Name> = unknown extends Shape ? DocumentTree : TypedTree<ValuesOf<At<Shape, Name>>>;

/**
 * A `DocumentMap` whose keys and values are those of `Shape`. A key holds what was last written, and an edit
 * of another kind throws a `TypeError`. Deleting a key wins over concurrent edits below it.
 */
export interface TypedMap<Shape> extends Pick<
  DocumentMap,
  'path' | 'present' | 'keys' | 'has' | 'delete' | 'toJSON'
> {
  /** What is under `key`, as in a snapshot. */
  get<Key extends string & keyof Shape>(key: Key): Frozen<Shape[Key]> | undefined;
  /** Replaces whatever is under `key`. Of concurrent writes, one wins whole. */
  set<Key extends string & keyof Shape>(key: Key, value: Frozen<Exclude<Shape[Key], undefined>>): Edited;
  /** The map under `key`, whose own keys merge separately. It also edits an object that `set` has written there. */
  map<Key extends NameOf<Shape, 'map'>>(key: Key): TypedMap<At<Shape, Key>>;
  /** The list under `key`. */
  list<Key extends NameOf<Shape, 'list'>>(key: Key): TypedList<ItemOf<At<Shape, Key>>>;
  /** The set under `key`. */
  orSet<Key extends NameOf<Shape, 'set'>>(key: Key): TypedSet<ItemOf<At<Shape, Key>>>;
  /** The counter under `key`. */
  counter(key: NameOf<Shape, 'counter'>): DocumentCounter;
  /** The tree under `key`. */
  tree<Key extends NameOf<Shape, 'tree'>>(key: Key): TypedTree<ValuesOf<At<Shape, Key>>>;
}

/** A `DocumentList` of `Item`s. */
export interface TypedList<Item> extends Omit<DocumentList, 'get' | 'toArray' | 'insert' | 'push' | 'set'> {
  /** The item at `index`; `undefined` outside the list. */
  get(index: number): Frozen<Item> | undefined;
  /** All items, in order. */
  toArray(): readonly Frozen<Item>[];
  /** Inserts at `0 <= index <= length`. */
  insert(index: number, ...items: readonly Frozen<Item>[]): Edited;
  /** Appends to the list. */
  push(...items: readonly Frozen<Item>[]): Edited;
  /** Replaces the item at `index` as a whole. */
  set(index: number, item: Frozen<Item>): Edited;
}

/** A `DocumentSet` of `Item`s. */
export interface TypedSet<Item> extends Omit<DocumentSet, 'has' | 'values' | 'add' | 'remove'> {
  /** Items are compared by content. */
  has(item: Frozen<Item>): boolean;
  /** In the same order on every device. */
  values(): readonly Frozen<Item>[];
  /** Wins over a concurrent removal. */
  add(item: Frozen<Item>): Edited;
  /** Does nothing if `item` is not here. */
  remove(item: Frozen<Item>): Edited;
}

/** A `DocumentTree` whose nodes have `Values`. */
export interface TypedTree<Values> extends Omit<DocumentTree, 'get' | 'create' | 'set'> {
  /** The value of `node` under `key`. */
  get<Key extends string & keyof Values>(node: OpId, key: Key): Frozen<Values[Key]> | undefined;
  /** Makes a node and returns its id. */
  create(spot: Spot, values: Frozen<Values>): OpId;
  /** Sets `key` of `node`; without a value, removes it. */
  set<Key extends string & keyof Values>(node: OpId, key: Key, value?: Frozen<Values[Key]>): Edited;
}
