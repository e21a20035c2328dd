/**
 * The rows of a table in the order in which they are shown, and the sums of its columns. Another order or filter reads
 * one cell of every card. An edit reads only the cards that it touched, and puts them in place by binary search.
 */
import { sameOr } from '../../../../base/sharing.ts';
import { keyOf } from '../../../../base/values.ts';
import { compareHybridTime, type HybridTime } from '../../../../clocks/hybrid-logical-clock.ts';
import type { OpId } from '../../../../crdt/context.ts';
import type { Document } from '../../../../crdt/document/document.ts';
import { JournalCursor } from '../../../../crdt/journal.ts';
import type { TreeChange } from '../../../../crdt/tree/messages.ts';
import type { Tree } from '../../../../crdt/tree/tree.ts';
import { boardTree } from '../../../../workspace/model/board.ts';
import { textOfCell, type Cell } from '../../../../workspace/model/cells.ts';
import { cellOf, type TableField } from '../table-field.ts';
import { ExactSum } from './exact-sum.ts';
import { testOf, type TableView } from './view.ts';

export interface Row {
  readonly id: OpId;
  readonly key: string;
}

/** What is known of a card. A query sets the last three. */
interface Entry extends Row {
  isArchived: boolean;
  /** For each summed field. */
  amounts: readonly number[];
  isShown: boolean;
  /** Cells that fit come first, then those that do not, then the empty ones, in either direction. */
  group: 0 | 1 | 2;
  sortKey: number | string | HybridTime;
}

export interface Query {
  readonly fields: readonly TableField[];
  readonly view: TableView;
  /** Without a sort. Otherwise rows are in the order of the board. */
  readonly isNewestFirst: boolean;
}

/** The maps of a board that a row shows. */
const cardMaps = ['tags', 'people', 'notes'];
/** With more changed rows, sorting all is quicker. */
const patchedMax = 500;

/** "Plot 9" comes before "Plot 10". The numeric mode of `localeCompare` takes several times as long. */
const withPaddedNumbers = (text: string): string => text.replace(/\d+/g, digits => digits.padStart(12, '0'));

function sortKeyOf({ type }: TableField, { value, fits }: Cell): number | string {
  if (fits && typeof value === 'number') return value;
  const text = textOfCell(value);
  // A day alone is midnight UTC, so a time must be read as UTC too.
  if (fits && type === 'date') return Date.parse(text.length === 10 ? text : `${text.replace(' ', 'T')}Z`);
  return withPaddedNumbers(text);
}

/** A card's creation has no stamp, so that of its oldest value stands for it. */
function firstStampOf(tree: Tree, card: OpId): HybridTime {
  let first: HybridTime | undefined;
  for (const { stamp } of tree.entriesOf(card)?.values() ?? [])
    if (first === undefined || compareHybridTime(stamp, first) < 0) first = stamp;
  return first ?? { wallMs: 0, logical: 0 };
}

/** How one query selects and orders cards. */
class Plan {
  readonly query: Query;
  /** Rows that compare equal are in the board's order, or in the reverse of it. */
  readonly isReversed: boolean;
  readonly #tests: readonly ((entry: Entry) => boolean)[];
  readonly #sorted: TableField | undefined;
  readonly #direction: 1 | -1;

  constructor(query: Query) {
    const { fields, view, isNewestFirst } = query;
    this.query = query;
    this.#sorted = fields.find(({ id }) => id === view.sort?.field);
    this.isReversed = isNewestFirst && this.#sorted === undefined;
    this.#direction = this.isReversed || view.sort?.isDescending === true ? -1 : 1;
    const tests = view.filters.flatMap(filter => {
      const [field, test] = [fields.find(({ id }) => id === filter.field), testOf(filter)];
      return field === undefined ? [] : ({ id }: Entry) => test(cellOf(field, id));
    });
    const showsArchived = view.filters.some(({ field }) => field === 'archived');
    this.#tests = showsArchived ? tests : [({ isArchived }) => !isArchived, ...tests];
  }

  /** Returns whether it is shown. */
  apply(tree: Tree, entry: Entry): boolean {
    entry.isShown = this.#tests.every(test => test(entry));
    if (!entry.isShown) return false;
    const field = this.#sorted;
    const cell = field && cellOf(field, entry.id);
    entry.group = cell === undefined ? 2 : cell.fits ? 0 : 1;
    if (field !== undefined && cell !== undefined) entry.sortKey = sortKeyOf(field, cell);
    else entry.sortKey = this.isReversed ? firstStampOf(tree, entry.id) : 0;
    return true;
  }

  readonly compare = (a: Entry, b: Entry): number => {
    const { sortKey: left } = a;
    const { sortKey: right } = b;
    if (a.group !== b.group || left === right) return a.group - b.group;
    if (typeof left === 'number') return this.#direction * (left - (right as number));
    if (typeof left === 'string') return this.#direction * left.localeCompare(right as string);
    return this.#direction * compareHybridTime(left, right as HybridTime);
  };
}

/** The indexes of a card and of its ancestors, from its column down. */
function placeOf(tree: Tree, card: OpId): number[] {
  const place: number[] = [];
  for (
    let spot = tree.spotOf(card);
    spot;
    spot = typeof spot.parent === 'object' ? tree.spotOf(spot.parent) : undefined
  )
    place.unshift(spot.index);
  return place;
}

function comparePlaces(a: readonly number[], b: readonly number[]): number {
  const at = a.findIndex((index, depth) => index !== b[depth]);
  return at === -1 ? a.length - b.length : (a[at] ?? 0) - (b[at] ?? -1);
}

export class Rows {
  #shown: Entry[] = [];
  readonly #all = new Map<string, Entry>();
  /** All, in the order of the board. Undefined once a card has been added, moved or deleted. */
  #ordered: readonly Entry[] | undefined;
  #summed: readonly TableField[] = [];
  #sums: readonly ExactSum[] = [];
  #plan: Plan | undefined;
  readonly #cursor = new JournalCursor<TreeChange>();
  readonly #maps = cardMaps.map(name => ({ name, cursor: new JournalCursor<string>() }));

  get shown(): readonly Row[] {
    return this.#shown;
  }
  /** With those that are archived or filtered out. */
  get total(): number {
    return this.#all.size;
  }
  /** -1 if it is not shown. */
  indexOf(key: string): number {
    const entry = this.#all.get(key);
    return entry?.isShown === true ? this.#shown.indexOf(entry) : -1;
  }
  /** Of the shown rows. For a checkbox, the number of ticks. Undefined for other types. */
  sumOf(field: TableField): `${number}` | undefined {
    return this.#sums[this.#summed.indexOf(field)]?.toString();
  }

  /** `query`, and each of its fields, must be the same object for as long as it is equal. */
  update(document: Document, query: Query): void {
    const tree = document.tree(boardTree).crdt;
    const changed = this.#changedCards(document, tree);
    const summed = query.fields.filter(({ type }) => type === 'number' || type === 'checkbox');
    if (this.#plan === undefined || changed === undefined || sameOr(this.#summed, summed) !== this.#summed) {
      this.#all.clear();
      [this.#ordered, this.#plan, this.#summed] = [undefined, undefined, summed];
      this.#sums = summed.map(() => new ExactSum());
    } else this.#patch(tree, this.#plan, changed);
    if (this.#plan?.query !== query) this.#select(tree, (this.#plan = new Plan(query)));
  }

  /** Undefined if any may have changed. */
  #changedCards(document: Document, tree: Tree): ReadonlyMap<string, OpId> | undefined {
    const changes = this.#cursor.take(tree);
    const keys = this.#maps.map(({ name, cursor }) => cursor.take(document.map(name).crdt));
    if (changes === undefined || keys.includes(undefined)) return undefined;
    const placed = changes.filter(({ type }) => type === 'place');
    if (placed.length > 0) this.#ordered = undefined;
    // A column takes its cards along.
    if (placed.some(({ node }) => tree.countIn(node) > 0)) return undefined;
    const inMaps = keys.flat().flatMap(key => this.#all.get(key ?? '')?.id ?? []);
    const cards = new Map([...changes.map(({ node }) => node), ...inMaps].map(id => [keyOf(id), id]));
    return cards.size > patchedMax ? undefined : cards;
  }

  #read(tree: Tree, id: OpId, key: string): Entry {
    const entry = this.#all.get(key) ?? {
      id,
      key,
      isArchived: false,
      amounts: [],
      isShown: false,
      group: 0,
      sortKey: 0,
    };
    entry.isArchived = tree.get(id, 'archived') === true;
    entry.amounts = this.#summed.map(field => {
      const cell = cellOf(field, id);
      return cell?.fits === true ? Number(cell.value) : 0;
    });
    this.#all.set(key, entry);
    return entry;
  }
  #count({ amounts }: Entry, sign: 1 | -1): void {
    for (const [at, sum] of this.#sums.entries()) if (amounts[at]) sum.add(sign * amounts[at]);
  }

  #select(tree: Tree, plan: Plan): void {
    this.#ordered ??= [...tree.walk()]
      .filter(({ depth }) => depth > 0)
      .map(({ id }) => this.#all.get(keyOf(id)) ?? this.#read(tree, id, keyOf(id)));
    const shown: Entry[] = [];
    for (const entry of this.#ordered) {
      const wasShown = entry.isShown;
      if (plan.apply(tree, entry)) shown.push(entry);
      if (entry.isShown !== wasShown) this.#count(entry, wasShown ? -1 : 1);
    }
    this.#shown = (plan.isReversed ? shown.reverse() : shown).sort(plan.compare);
  }

  #patch(tree: Tree, plan: Plan, changed: ReadonlyMap<string, OpId>): void {
    // All leave first, so that the search meets only rows that are in order.
    for (const key of changed.keys()) {
      const at = this.indexOf(key);
      for (const entry of at === -1 ? [] : this.#shown.splice(at, 1)) this.#count(entry, -1);
    }
    for (const [key, id] of changed) {
      const entry =
        tree.parentOf(id) === 'root' || tree.isDeleted(id) ? undefined : this.#read(tree, id, key);
      if (entry === undefined) this.#all.delete(key);
      else if (plan.apply(tree, entry)) {
        this.#shown.splice(this.#positionFor(tree, plan, entry), 0, entry);
        this.#count(entry, 1);
      }
    }
  }

  #positionFor(tree: Tree, plan: Plan, entry: Entry): number {
    const place = placeOf(tree, entry.id);
    let [low, high] = [0, this.#shown.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      const other = this.#shown[middle] as Entry;
      const order =
        plan.compare(entry, other) ||
        (plan.isReversed ? -1 : 1) * comparePlaces(place, placeOf(tree, other.id));
      if (order < 0) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}
