/**
 * The rows of a table in the order in which they are shown, and the sums of its columns. Another order or filter reads
 * every card. An edit reads only the cards that it touched, and puts them in place by binary search.
 */
import { keyOf } from '../../../../base/values.ts';
import { compareHybridTime, type HybridTime } from '../../../../clocks/hybrid-logical-clock.ts';
import type { OpId } from '../../../../crdt/context.ts';
import type { Document } from '../../../../crdt/document/document.ts';
import { JournalCursor } from '../../../../crdt/journal.ts';
import type { TreeChange } from '../../../../crdt/tree/messages.ts';
import type { Tree } from '../../../../crdt/tree/tree.ts';
import { cachedIntl } from '../../../../ui/intl-cache.ts';
import { boardTree } from '../../../../workspace/model/board.ts';
import { textOfCell } from '../../../../workspace/model/cells.ts';
import { cellOf, type TableField } from '../table-field.ts';
import { ExactSum } from './exact-sum.ts';
import { testOf, type TableView } from './view.ts';

export interface Row {
  readonly id: OpId;
  readonly key: string;
}

interface Entry extends Row {
  /** Cells that fit come first, then those that do not, then the empty ones, in either direction. */
  readonly group: 0 | 1 | 2;
  readonly sortKey: number | string | HybridTime;
  /** For each summed field. Undefined if the row is not shown. */
  readonly amounts: readonly number[] | undefined;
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

const collator = cachedIntl(locale => new Intl.Collator(locale));

/** "Plot 9" comes before "Plot 10". A collator's own numeric mode takes several times as long. */
const withPaddedNumbers = (text: string): string => text.replace(/\d+/g, digits => digits.padStart(12, '0'));

/** A card's creation has no stamp, so that of its oldest value stands for it. */
function firstStampOf(tree: Tree, card: OpId): HybridTime {
  let first: HybridTime | undefined;
  for (const { stamp } of tree.entriesOf(card)?.values() ?? [])
    if (first === undefined || compareHybridTime(stamp, first) < 0) first = stamp;
  return first ?? { wallMs: 0, logical: 0 };
}

/** How one query reads and orders cards. */
class Plan {
  readonly query: Query;
  readonly summed: readonly TableField[];
  /** Rows that compare equal are in the board's order, or in the reverse of it. */
  readonly isReversed: boolean;
  readonly #tests: readonly ((card: OpId, tree: Tree) => boolean)[];
  readonly #sorted: TableField | undefined;
  readonly #direction: 1 | -1;
  readonly #compareTexts = collator().compare;

  constructor(query: Query) {
    const { fields, view, isNewestFirst } = query;
    this.query = query;
    this.summed = fields.filter(({ type }) => type === 'number' || type === 'checkbox');
    this.#sorted = fields.find(({ id }) => id === view.sort?.field);
    this.isReversed = isNewestFirst && this.#sorted === undefined;
    this.#direction = this.isReversed || view.sort?.isDescending === true ? -1 : 1;
    const tests = view.filters.flatMap(filter => {
      const [field, test] = [fields.find(({ id }) => id === filter.field), testOf(filter)];
      return field === undefined ? [] : (card: OpId) => test(cellOf(field, card));
    });
    const showsArchived = view.filters.some(({ field }) => field === 'archived');
    this.#tests = showsArchived ? tests : [(card, tree) => tree.get(card, 'archived') !== true, ...tests];
  }

  entryOf(tree: Tree, id: OpId): Entry {
    const key = keyOf(id);
    if (!this.#tests.every(test => test(id, tree)))
      return { id, key, group: 2, sortKey: 0, amounts: undefined };
    const amounts = this.summed.map(field => {
      const cell = cellOf(field, id);
      return cell?.fits === true ? Number(cell.value) : 0;
    });
    const field = this.#sorted;
    if (field === undefined)
      return { id, key, group: 0, sortKey: this.isReversed ? firstStampOf(tree, id) : 0, amounts };
    const cell = cellOf(field, id);
    if (cell === undefined) return { id, key, group: 2, sortKey: 0, amounts };
    const { value, fits } = cell;
    const isNumber = fits && typeof value === 'number';
    const text = isNumber ? '' : textOfCell(value);
    const sortKey = isNumber ? value : fits && field.type === 'date' ? text : withPaddedNumbers(text);
    return { id, key, group: fits ? 0 : 1, sortKey, amounts };
  }

  readonly compare = (a: Entry, b: Entry): number => {
    const [left, right] = [a.sortKey, b.sortKey];
    if (a.group !== b.group || left === right) return a.group - b.group;
    if (typeof left === 'number') return this.#direction * (left - (right as number));
    if (typeof left === 'string') return this.#direction * this.#compareTexts(left, right as string);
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
    return entry?.amounts === undefined ? -1 : this.#shown.indexOf(entry);
  }
  /** Of the shown rows. For a checkbox, the number of ticks. Undefined for other types. */
  sumOf(field: TableField): `${number}` | undefined {
    return this.#sums[this.#plan?.summed.indexOf(field) ?? -1]?.toString();
  }

  /** `query` must be the same object for as long as it is equal. */
  update(document: Document, query: Query): void {
    const tree = document.tree(boardTree).crdt;
    const changed = this.#changedCards(document, tree);
    if (this.#plan?.query === query && changed !== undefined) this.#patch(tree, this.#plan, changed);
    else this.#rebuild(tree, (this.#plan = new Plan(query)));
  }

  /** Undefined if any may have changed. */
  #changedCards(document: Document, tree: Tree): ReadonlyMap<string, OpId> | undefined {
    const changes = this.#cursor.take(tree);
    const keys = this.#maps.map(({ name, cursor }) => cursor.take(document.map(name).crdt));
    if (changes === undefined || keys.includes(undefined)) return undefined;
    // A column takes its cards along.
    if (changes.some(({ type, node }) => type === 'place' && tree.countIn(node) > 0)) return undefined;
    const inMaps = keys.flat().flatMap(key => this.#all.get(key ?? '')?.id ?? []);
    const cards = new Map([...changes.map(({ node }) => node), ...inMaps].map(id => [keyOf(id), id]));
    return cards.size > patchedMax ? undefined : cards;
  }

  #rebuild(tree: Tree, plan: Plan): void {
    this.#all.clear();
    this.#sums = plan.summed.map(() => new ExactSum());
    const shown: Entry[] = [];
    for (const { id, depth } of tree.walk()) {
      const entry = depth === 0 ? undefined : this.#add(plan.entryOf(tree, id));
      if (entry?.amounts !== undefined) shown.push(entry);
    }
    this.#shown = (plan.isReversed ? shown.reverse() : shown).sort(plan.compare);
  }

  #patch(tree: Tree, plan: Plan, changed: ReadonlyMap<string, OpId>): void {
    // All leave first, so that the search meets only rows that are in order.
    for (const key of changed.keys()) this.#remove(key);
    for (const id of changed.values()) {
      if (tree.parentOf(id) === 'root' || tree.isDeleted(id)) continue;
      const entry = this.#add(plan.entryOf(tree, id));
      if (entry.amounts === undefined) continue;
      const place = placeOf(tree, id);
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
      this.#shown.splice(low, 0, entry);
    }
  }

  #add(entry: Entry): Entry {
    this.#all.set(entry.key, entry);
    entry.amounts?.forEach((amount, at) => amount !== 0 && this.#sums[at]?.add(amount));
    return entry;
  }
  #remove(key: string): void {
    const at = this.indexOf(key);
    if (at !== -1) this.#shown.splice(at, 1);
    this.#all.get(key)?.amounts?.forEach((amount, n) => this.#sums[n]?.add(-amount));
    this.#all.delete(key);
  }
}
