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
import type { AnyRecord } from './collection.ts';
import { erasedNameOf, isErasedName } from '../../replica/documents/erased-names.ts';
import { collectionKeys, isCollection, isCollectionKey } from './collection-layout.ts';
import { leafSnapshots, plainSnapshotOf, type LeafSnapshot } from './leaf-snapshots.ts';
import { editedCopy, mergeRivals } from './converted-text.ts';
import type { RecordLens } from './record-schema.ts';
import {
  candidateKeys,
  containerOf,
  keyOf,
  keysOf,
  kindsUnder,
  mapIn,
  slotOf,
  type MapView,
  type Slot,
} from './slots.ts';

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

/** @internal */
export const collection = 'collection';

/** @internal */
export class MapSnapshot {
  readonly #cursor = new KeyCursor();
  /** Of a collection's record, which has it as a field. */
  readonly #id: string | undefined;
  readonly #entries = new SortedItems<unknown>();
  /** For the keys that hold something with parts of its own, by kind. */
  #readers: Map<string, Record<string, Reader | undefined>> | undefined;
  /** The kind that the program has opened each key as. It shows if the key holds several. */
  #preferred: Map<string, string> | undefined;
  /** Keys to read again, although nothing stored has changed. */
  #stale: string[] | undefined;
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

  /** A collection stays preferred, since a program that moves its data opens both. */
  prefer(key: string, kind: string): void {
    const before = (this.#preferred ??= new Map<string, string>()).get(key);
    if (before === kind || before === collection) return;
    this.#preferred.set(key, kind);
    this.refresh(key);
  }
  refresh(key: string): void {
    if (this.#stale?.includes(key) !== true) (this.#stale ??= []).push(key);
  }

  /** What is under one key; undefined if it is absent. It reads no other key. */
  readAt(map: MapView, key: string, slot = slotOf(map, key), kind = this.#kindAt(map, key, slot)): unknown {
    if (kind === undefined) return undefined;
    const reader = this.readerAt(key, kind);
    if (reader instanceof MapSnapshot || reader instanceof RecordsSnapshot)
      return reader.read(mapIn(map, slot));
    const own = kind === slot.kind ? slot : { ...slot, kind };
    const { cell } = slot;
    const stored = containerOf(map, own);
    const leaf = (cell?.rivals ? editedCopy(stored, (...copy) => mergeRivals(...copy, cell)) : stored)
      ?.loadedLeaf;
    return reader?.read(leaf) ?? shared(this.#entries.get(key), plainSnapshotOf(own, leaf));
  }

  #kindAt(map: MapView, key: string, slot: Slot): string | undefined {
    const preferred = this.#preferred?.get(key);
    if (slot.kind === undefined && preferred === undefined) this.#readers?.delete(key);
    if (
      slot.base === undefined &&
      preferred !== undefined &&
      preferred !== mapName &&
      kindsUnder(map.container, slot.storedKey).includes(preferred)
    )
      return preferred;
    if (slot.kind !== mapName && preferred !== mapName) return slot.kind;
    const inner = mapIn(map, slot);
    if (!isCollection(inner.container)) return inner.container?.present ? mapName : slot.kind;
    return preferred === mapName && !keysOf(inner).every(isCollectionKey) ? mapName : collection;
  }

  /** Undefined for a kind that has no parts that could be patched. */
  readerAt(key: string, kind: string): Reader | undefined {
    const Class =
      kind === collection ? RecordsSnapshot : kind === mapName ? MapSnapshot : leafSnapshots.get(kind);
    if (Class === undefined) return undefined;
    const readers = (this.#readers ??= new Map<string, Record<string, Reader>>()).get(key) ?? {};
    this.#readers.set(key, readers);
    return (readers[kind] ??= new Class());
  }

  #update(map: MapView): void {
    const changed = this.#cursor.take(map)?.concat(this.#stale ?? []);
    this.#stale = undefined;
    if (changed?.length === 0) return;
    const known = this.#entries.keys;
    const isFirst = changed === undefined && known.length === 0;
    const hasRecords = isCollection(map.container);
    for (const key of isFirst ? candidateKeys(map) : new Set(changed ?? [...candidateKeys(map), ...known]))
      if (!(hasRecords && isCollectionKey(key)) && this.#entries.set(key, this.readAt(map, key)))
        this.#value = undefined;
  }
}

/** @internal */
export type Reader = MapSnapshot | RecordsSnapshot | LeafSnapshot;

/** The part of a collection under `key`, unless some writer has put another kind there. */
function partOf(map: MapView, key: string, kind: string): Container | undefined {
  const slot = slotOf(map, key);
  return slot.kind === kind ? containerOf(map, slot) : undefined;
}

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
  /** By the hashes of ids, once a flag is such a hash. */
  #ids: Map<Value, string> | undefined;
  /** What the document's snapshot shows them through. */
  lens: RecordLens | undefined;
  readonly #view = new IdListView(
    id => !this.isDeleted(id),
    (id, last?: AnyRecord) => shared(last, this.#readRecord(id)),
  );

  /** A record that nobody has edited since it was saved keeps only its snapshot in memory. */
  #readRecord(id: string): AnyRecord {
    const record = mapIn(this.#records, slotOf(this.#records, id));
    const isAsStored = record.container?.isAsStored === true;
    const reader = this.#readers.get(id) ?? new MapSnapshot(id);
    const fields = reader.read(record) as AnyRecord;
    if (isAsStored) record.container.unbuild();
    else this.#readers.set(id, reader);
    return fields;
  }

  read(map: MapView): readonly AnyRecord[] {
    const items = this.viewOf(map).items();
    return this.lens?.items(items) ?? items;
  }

  /** As of the last `viewOf`. Also true for a record of which an erasure has left only the hash. */
  isDeleted(id: string): boolean {
    const hash = this.#ids && erasedNameOf(id);
    if (hash !== undefined) this.#ids?.set(hash, id);
    return (
      this.#deleted !== undefined &&
      (this.#deleted.has(id) || (hash !== undefined && this.#deleted.has(hash)))
    );
  }
  /** Undefined for the hash of an id that is not known here. */
  idOf(flag: Value): string | undefined {
    return isErasedName(flag) ? this.#ids?.get(flag) : (flag as string);
  }

  viewOf(map: MapView): IdListView<AnyRecord> {
    if (!this.#cursor.hasChanged(map.container)) return this.#view;
    this.#records = mapIn(map, slotOf(map, collectionKeys.records));
    this.#deleted = partOf(map, collectionKeys.deleted, setKind.name)?.loadedLeaf as ORSet | undefined;
    const edited = this.#recordsCursor.take(this.#records);
    let flags = this.#deletedCursor.take(this.#deleted?.elements);
    if (this.#ids === undefined && (flags ?? this.#deleted?.values())?.some(isErasedName)) {
      this.#ids = new Map();
      flags = undefined;
    }
    const order = partOf(map, collectionKeys.order, listKind.name)?.loadedLeaf as List | undefined;
    this.#view.update(order, edited && flags && [...edited, ...flags.flatMap(flag => this.idOf(flag) ?? [])]);
    return this.#view;
  }
}
