/**
 * Immutable snapshots of a document. Each value has a reader that keeps its last snapshot, and patches it with
 * the changes in the value's journal. Whatever is still equal stays the same object, so that views can skip it.
 */
import { shared } from '../../base/sharing.ts';
import { SortedItems } from '../../base/sorted-items.ts';
import type { Container } from '../../crdt/document/container.ts';
import { listKind, mapName, setKind } from '../../crdt/document/kinds.ts';
import { JournalCursor } from '../../crdt/journal.ts';
import type { List } from '../../crdt/list/list.ts';
import type { ORSet } from '../../crdt/sets/or-set.ts';
import type { Value } from '../../crdt/value.ts';
import { IdListView } from '../../crdt/views/id-list-view.ts';
import { collectionKeys } from './collection-layout.ts';
import { leafSnapshots, plainSnapshotOf, type LeafSnapshot } from './leaf-snapshots.ts';
import { candidateKeys, containerOf, keyOf, mapIn, slotOf, type MapView, type Slot } from './slots.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Follows the keys of a map. */
class KeyCursor {
  readonly #cursor = new JournalCursor<string>();
  #fields: MapView['fields'];

  /** The keys that may show something else than at the last call; undefined for all. */
  take({ container, fields }: MapView): readonly string[] | undefined {
    const keys = this.#cursor.take(container)?.map(keyOf);
    const isSameBase = fields === this.#fields;
    this.#fields = fields;
    // The list of erased keys belongs to no key, and bears on all.
    return isSameBase && keys?.includes(undefined) === false ? (keys as string[]) : undefined;
  }
}

const collection = 'collection';

/** @internal */
export class MapSnapshot {
  readonly #cursor = new KeyCursor();
  /** Of a collection's record, which has it as a field. */
  readonly #id: string | undefined;
  readonly #entries = new SortedItems<unknown>();
  /** For the keys that hold something with parts of its own. */
  #readers: Map<string, { readonly kind: string; readonly reader: Reader }> | undefined;
  /** Undefined once `#entries` differ from it. */
  #value: Fields | undefined;

  constructor(id?: string) {
    this.#id = id;
  }

  read(map: MapView): Fields {
    this.#update(map);
    if (this.#value !== undefined) return this.#value;
    const { keys, items } = this.#entries;
    const value: Record<string, unknown> = {};
    // A loop takes a sixth of the time that spreading the last snapshot would.
    for (let at = 0; at < keys.length; at++) {
      const key = keys[at] as string;
      if (key === '__proto__') Object.defineProperty(value, key, { value: items[at], enumerable: true });
      else value[key] = items[at];
    }
    if (this.#id !== undefined) value.id = this.#id;
    return (this.#value = Object.freeze(value));
  }

  keys(map: MapView): string[] {
    this.#update(map);
    return this.#entries.keys.slice();
  }

  /** What is under one key; undefined if it is absent. It reads no other key. */
  readAt(map: MapView, key: string, slot = slotOf(map, key)): unknown {
    const reader = this.readerAt(map, key, slot);
    if (reader instanceof MapSnapshot || reader instanceof RecordsSnapshot)
      return reader.read(mapIn(map, slot));
    if (slot.kind === undefined) return undefined;
    const leaf = containerOf(map, slot)?.loadedLeaf;
    return reader?.read(leaf) ?? shared(this.#entries.get(key), plainSnapshotOf(slot, leaf));
  }

  /** Undefined if the key is absent, or its value has no parts that could be patched. */
  readerAt(map: MapView, key: string, slot: Slot): Reader | undefined {
    const isCollection = slot.kind === mapName && orderOf(mapIn(map, slot)) !== undefined;
    const kind = isCollection ? collection : (slot.kind ?? '');
    const known = this.#readers?.get(key);
    if (known?.kind === kind) return known.reader;
    const Class = isCollection ? RecordsSnapshot : kind === mapName ? MapSnapshot : leafSnapshots.get(kind);
    const reader = Class && new Class();
    if (reader === undefined) this.#readers?.delete(key);
    else (this.#readers ??= new Map()).set(key, { kind, reader });
    return reader;
  }

  #update(map: MapView): void {
    const changed = this.#cursor.take(map);
    if (changed?.length === 0) return;
    const known = this.#entries.keys;
    const isFirst = changed === undefined && known.length === 0;
    for (const key of isFirst ? candidateKeys(map) : new Set(changed ?? [...candidateKeys(map), ...known]))
      if (this.#entries.set(key, this.readAt(map, key))) this.#value = undefined;
  }
}

/** @internal */
export type Reader = MapSnapshot | RecordsSnapshot | LeafSnapshot;

/** The part of a collection under `key`, unless some writer has put another kind there. */
function partOf(map: MapView, key: string, kind: string): Container | undefined {
  const slot = slotOf(map, key);
  return slot.kind === kind ? containerOf(map, slot) : undefined;
}
const orderOf = (map: MapView): Container | undefined =>
  map.container?.children.has(collectionKeys.order) === true
    ? partOf(map, collectionKeys.order, listKind.name)
    : undefined;

/**
 * The records of a collection (collection-layout.ts). Deleted ones are never read.
 * @internal
 */
export class RecordsSnapshot {
  readonly #cursor = new JournalCursor<string>();
  readonly #recordsCursor = new KeyCursor();
  readonly #deletedCursor = new JournalCursor<Value>();
  readonly #readers = new Map<string, MapSnapshot>();
  #records: MapView = { container: undefined, fields: undefined };
  #deleted: ORSet | undefined;
  readonly #view = new IdListView(
    id => this.#deleted?.has(id) !== true,
    (id, last?: Fields) => shared(last, this.#readRecord(id)),
  );

  /** A record that nobody has edited since it was saved keeps only its snapshot in memory. */
  #readRecord(id: string): Fields {
    const record = mapIn(this.#records, slotOf(this.#records, id));
    const isAsStored = record.container?.isAsStored === true;
    const reader = this.#readers.get(id) ?? new MapSnapshot(id);
    const fields = reader.read(record);
    if (isAsStored) record.container.unbuild();
    else this.#readers.set(id, reader);
    return fields;
  }

  read(map: MapView): readonly Fields[] {
    return this.viewOf(map).items();
  }

  viewOf(map: MapView): IdListView<Fields> {
    if (!this.#cursor.hasChanged(map.container)) return this.#view;
    this.#records = mapIn(map, slotOf(map, collectionKeys.records));
    this.#deleted = partOf(map, collectionKeys.deleted, setKind.name)?.loadedLeaf as ORSet | undefined;
    const edited = this.#recordsCursor.take(this.#records);
    const flagged = this.#deletedCursor.take(this.#deleted?.elements) as readonly string[] | undefined;
    const order = orderOf(map)?.loadedLeaf as List | undefined;
    this.#view.update(order, edited && flagged && [...edited, ...flagged]);
    return this.#view;
  }
}
