/**
 * The items that a list of ids puts in order, such as a collection's records. Ids may be hidden, and any writer
 * can store anything: of an id that is there twice the first counts, and what is no string is skipped.
 *
 * Positions are found by `indexOf` on arrays of rows, which takes 4 µs for ten thousand.
 */
import { sameOr } from '../../base/sharing.ts';
import { JournalCursor } from '../journal.ts';
import type { List } from '../list/list.ts';
import type { ListChange } from '../list/messages.ts';
import type { Value } from '../value.ts';

interface Row<Item> {
  readonly id: string;
  isShown: boolean;
  item: Item | undefined;
  isStale: boolean;
}

/** Beyond this many changes, one pass over the list costs less than patching. */
const patchesMax = 256;

export class IdListView<Item> {
  readonly #isShown: (id: string) => boolean;
  readonly #read: (id: string, last: Item | undefined) => Item;
  readonly #cursor = new JournalCursor<ListChange>();
  #rows = new Map<string, Row<Item>>();
  /** One for each element of the list; undefined for one that is skipped. */
  #stored: (Row<Item> | undefined)[] = [];
  /** Invariant: the rows of `#stored` that are shown, in that order. */
  #shown: Row<Item>[] = [];
  /** The ids that the list has more than once. */
  readonly #repeated = new Set<Value>();
  #items: readonly Item[] | undefined;
  #isStale = true;

  /** Items are read only when somebody asks for them. */
  constructor(isShown: (id: string) => boolean, read: (id: string, last: Item | undefined) => Item) {
    this.#isShown = isShown;
    this.#read = read;
  }

  /** Call it before any other method. `changed`: the ids whose item or visibility may differ; undefined for all. */
  update(list: List | undefined, changed: readonly string[] | undefined): void {
    const changes = this.#cursor.take(list);
    if (changes?.length === 0 && changed?.length === 0) return;
    this.#isStale = true;
    const stale = changed?.flatMap(id => this.#rows.get(id) ?? []) ?? [...this.#rows.values()];
    for (const row of stale) row.isStale = true;
    const isFew = changes !== undefined && changes.length + stale.length <= patchesMax;
    if (isFew && changes.every(change => this.#patch(change)))
      for (const row of stale) this.#show(row, this.#isShown(row.id));
    else this.#rebuild(list?.toArray() ?? []);
  }

  /** Whether it is in the list, shown or not. */
  has(id: string): boolean {
    return this.#rows.has(id);
  }
  isRepeated(id: string): boolean {
    return this.#repeated.has(id);
  }
  isShown(id: string): boolean {
    return this.#rows.get(id)?.isShown === true;
  }
  get(id: string): Item | undefined {
    const row = this.#rows.get(id);
    return row?.isShown === true ? this.#itemOf(row) : undefined;
  }
  /** Frozen, and the same array while it has the same items. */
  items(): readonly Item[] {
    if (this.#isStale || this.#items === undefined)
      this.#items = sameOr(
        this.#items,
        this.#shown.map(row => this.#itemOf(row)),
      );
    this.#isStale = false;
    return this.#items;
  }

  /** The ids that are shown. */
  get length(): number {
    return this.#shown.length;
  }
  /** Among those that are shown; -1 if it is not. */
  indexOf(id: string): number {
    return this.#shown.indexOf(this.#rows.get(id) as Row<Item>);
  }
  /** The index in the list of the id that is shown at `index`; beyond the last, the list's length. */
  storedIndexAt(index: number): number {
    const row = this.#shown[index];
    return row === undefined ? this.#stored.length : this.#stored.indexOf(row);
  }

  #itemOf(row: Row<Item>): Item {
    if (row.isStale) row.item = this.#read(row.id, row.item);
    row.isStale = false;
    return row.item as Item;
  }

  /** False if the list must be read again. Collections and catalogues only insert single ids, and move them. */
  #patch(change: ListChange): boolean {
    if (change.type === 'move') {
      const [row] = this.#stored.splice(change.from, 1);
      // The move may decide which of two equal ids is the first.
      if (row === undefined || this.#repeated.has(row.id)) return false;
      this.#show(row, false);
      this.#insert(row, change.to);
      return true;
    }
    if (change.type !== 'insert') return false;
    const [id] = change.values;
    if (change.values.length > 1 || typeof id !== 'string' || this.#rows.has(id)) return false;
    const row = { id, isShown: false, item: undefined, isStale: true };
    this.#rows.set(id, row);
    this.#insert(row, change.index);
    return true;
  }

  #insert(row: Row<Item>, index: number): void {
    this.#stored.splice(index, 0, row);
    this.#show(row, this.#isShown(row.id), index);
  }

  /** `index`: its place in `#stored`, if that is known. */
  #show(row: Row<Item>, isShown: boolean, index?: number): void {
    if (row.isShown === isShown) return;
    row.isShown = isShown;
    if (!isShown) {
      this.#shown.splice(this.#shown.indexOf(row), 1);
      return;
    }
    const stored = this.#stored;
    let next = (index ?? stored.indexOf(row)) + 1;
    while (next < stored.length && stored[next]?.isShown !== true) next++;
    const after = stored[next];
    this.#shown.splice(after === undefined ? this.#shown.length : this.#shown.indexOf(after), 0, row);
  }

  #rebuild(ids: readonly Value[]): void {
    const last = this.#rows;
    this.#rows = new Map();
    this.#shown = [];
    this.#repeated.clear();
    this.#stored = ids.map(id => {
      if (typeof id !== 'string') return undefined;
      if (this.#rows.has(id)) return void this.#repeated.add(id);
      const row = last.get(id) ?? { id, isShown: false, item: undefined, isStale: true };
      this.#rows.set(id, row);
      row.isShown = this.#isShown(id);
      if (row.isShown) this.#shown.push(row);
      return row;
    });
  }
}
