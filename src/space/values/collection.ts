/** `Collection`: ordered records whose fields merge separately. collection-layout.ts has the stored form. */
import { checkArgumentCount, checkType } from '../../base/arguments.ts';
import { toHex } from '../../base/bytes.ts';
import { isEqual } from '../../base/sharing.ts';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import type { DocumentText } from '../../crdt/document/handles/text.ts';
import { storable, type Value } from '../../crdt/value.ts';
import type { IdListView } from '../../crdt/views/id-list-view.ts';
import { diffText } from '../text-diff.ts';
import { randomBytes } from './cells.ts';
import { partsOf } from './collection-layout.ts';
import { exposeContent } from './content.ts';
import type { SpaceMap } from './space-map.ts';
import type { Frozen } from './typed.ts';
import type { UndoStacks } from './undo.ts';

/** A record of a collection without a type. */
export interface AnyRecord {
  readonly id: string;
  readonly [field: string]: unknown;
}

/** The names of the fields of `Item` that hold strings. */
export type TextField<Item> = string &
  Exclude<{ [Name in keyof Item]-?: string extends Item[Name] ? Name : never }[keyof Item], 'id'>;

/** The options of `document.collection`. */
export interface CollectionOptions<Item = AnyRecord> {
  /** Fields that are stored as texts, so that concurrent edits of one field merge. Of any other, the last write wins. */
  readonly texts?: readonly TextField<Item>[];
}

/** @internal */
export interface CollectionHost {
  readonly root: SpaceMap;
  atomically<Result>(edits: () => Result): Result;
  readonly undo: UndoStacks;
}

const idBytes = 8;
const idPattern = /^[0-9a-f]{16}$/;
const none: readonly never[] = /* @__PURE__ */ Object.freeze([]);

function checkFields(fields: unknown): void {
  // The contents of an array, a Map or a Date are no fields.
  if (typeof fields !== 'object' || fields === null || Symbol.iterator in fields || fields instanceof Date)
    throw new TypeError('a record is an object of fields, such as { title: "Milk" }');
}

function checkIndex(index: number): void {
  if (!Number.isInteger(index)) throw new TypeError(`index must be a whole number; got ${String(index)}`);
}

/**
 * An ordered list of records. Each is whole or absent: its fields merge separately, and a deletion wins over
 * a concurrent edit or move.
 *
 * @example
 * ```ts
 * import { openSpace } from 'peerloom/space';
 *
 * const todo = (await openSpace()).document<{ items: { id: string; title: string; done: boolean }[] }>('todo');
 * const items = todo.collection('items');
 * const milk = items.add({ title: 'Milk', done: false });
 * items.add({ title: 'Tea', done: false });
 * items.update(milk, { done: true });
 * items.move(milk, 1);
 * console.log(items.toJSON().map(({ title, done }) => `${title}: ${done}`).join()); // Tea: false,Milk: true
 * ```
 */
export class Collection<Item extends { readonly id: string } = AnyRecord> {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'Collection';
  /** Its key in the document's snapshot. */
  readonly name: string;
  readonly #host: CollectionHost;
  readonly #texts: readonly string[];
  readonly #map: SpaceMap;
  readonly #parts: ReturnType<typeof partsOf>;

  /** @internal */
  constructor(host: CollectionHost, name: string, texts: readonly string[]) {
    this.name = name;
    this.#host = host;
    if (!Array.isArray(texts))
      throw new TypeError(`texts must be an array of fields' names, such as ['body']; got ${typeof texts}`);
    this.#texts = texts;
    this.#map = host.root.map(name);
    this.#parts = partsOf(this.#map);
    exposeContent(this);
  }

  /** The records in order, as in the document's snapshot. Those that have not changed keep their identity. */
  toJSON(): readonly Frozen<Item>[] {
    return this.#view?.items() ?? none;
  }
  /** `undefined` if there is no such record, or it is deleted. */
  get(id: string): Frozen<Item> | undefined {
    return this.#view?.get(id);
  }
  /** Undefined until the first record is added. */
  get #view(): IdListView<Frozen<Item>> | undefined {
    return this.#map.records as IdListView<Frozen<Item>> | undefined;
  }

  /** Adds a record at `index`, by default at the end. Returns its new id. */
  add(fields: Frozen<Omit<Item, 'id'>>, index?: number): string {
    checkFields(fields);
    if ((fields as Partial<AnyRecord>).id !== undefined)
      throw new TypeError(
        'collection.add() takes no field "id": it returns the new record’s id. Name the field otherwise, or keep records with ids of your own in a map',
      );
    if (index !== undefined) checkIndex(index);
    const id = toHex(randomBytes(idBytes));
    // An undo only flags it. Taking its fields back would leave a part of it for a redo.
    const step = { run: () => void this.#parts.deleted.add(id) };
    this.#host.atomically(() =>
      this.#host.undo.replacedBy(step, () => {
        const { order } = this.#parts;
        const gap = index === undefined ? order.length : this.#view?.storedIndexAt(Math.max(0, index));
        order.insert(gap ?? 0, id);
        this.#write(id, fields);
      }),
    );
    return id;
  }

  /**
   * Writes those of `fields` that differ, and removes those that are `undefined`. False if the record is
   * deleted, as it may have been by someone else a moment ago.
   */
  update(id: string, fields: Partial<Frozen<Item>>): boolean {
    checkArgumentCount('collection.update(id, fields)', arguments, 2);
    checkFields(fields);
    const { id: given = id } = fields as Partial<AnyRecord>;
    if (given !== id) throw new TypeError('collection.update() cannot change the field "id"');
    if (!this.#exists(id, 'update')) return false;
    this.#host.atomically(() => this.#write(id, fields));
    return true;
  }

  /** Moves a record so that it has `index`, or is first or last if that is outside. False if it is deleted. */
  move(id: string, index: number): boolean {
    const view = this.#view;
    if (!this.#exists(id, 'move') || view === undefined) return false;
    checkIndex(index);
    const from = view.indexOf(id);
    const to = Math.max(0, Math.min(index, view.length - 1));
    // Passing only deleted records would be a step for undo that shows nothing.
    if (to === from) return true;
    const stored = to < from ? view.storedIndexAt(to) : view.storedIndexAt(to + 1) - 1;
    this.#parts.order.move(view.storedIndexAt(from), stored);
    return true;
  }

  /** Undoing this brings the record back, with what others have changed meanwhile. False if it is deleted already. */
  delete(id: string): boolean {
    checkArgumentCount('collection.delete(id)', arguments, 1);
    if (!this.#exists(id, 'delete')) return false;
    this.#parts.deleted.add(id);
    return true;
  }

  /** The text of a field that is in the option `texts`, for edits by position. They are not undone by `undo`. */
  text(id: string, field: TextField<Item>): DocumentText {
    checkArgumentCount('collection.text(id, field)', arguments, 2);
    this.#exists(id, 'text');
    const record = this.#parts.records.map(id);
    if (!this.#isText(record, field))
      throw new TypeError(
        `"${field}" is no text; ask for collection('${this.name}', { texts: ['${field}'] })`,
      );
    return record.text(field);
  }

  #exists(id: string, call: string): boolean {
    checkType('id', id, 'string');
    const view = this.#view;
    // An erasure removes the ids of deleted records, so one of the right form may be such a record's.
    if (view?.has(id) !== true && !idPattern.test(id))
      throw new RangeError(
        `collection('${this.name}').${call}() takes an id that add() has returned; got ${JSON.stringify(id)}`,
      );
    return view?.isShown(id) === true;
  }

  /** A stored field keeps its kind, whatever this program's options say. */
  #isText(record: DocumentMap, field: string): boolean {
    const [kind] = record.kinds(field);
    return kind === undefined ? this.#texts.includes(field) : kind === 'text';
  }

  #write(id: string, fields: object): void {
    const record = this.#parts.records.map(id);
    for (const [field, value] of Object.entries(fields) as [string, unknown][]) {
      if (field === 'id') continue;
      if (value === undefined) record.delete(field);
      else if (this.#isText(record, field)) {
        checkType(`the text "${field}"`, value, 'string');
        this.#setText(id, field, value as string);
      } else {
        const next = storable(value as Value);
        // Writing an unchanged field again would overwrite someone's concurrent change.
        if (!isEqual(record.get(field), next)) record.set(field, next);
      }
    }
  }

  /** Its undo sets the earlier content, unless somebody has edited the text since. */
  #setText(id: string, field: string, content: string): void {
    const text = this.#parts.records.map(id).text(field);
    const before = text.toString();
    if (before === content && text.present) return;
    const run = (): void => {
      if (text.toString() === content) this.#setText(id, field, before);
    };
    this.#host.undo.replacedBy({ value: before, run }, () => {
      for (const { from, to, insert } of diffText(before, content)) {
        if (to > from) text.delete(from, to - from);
        if (insert !== '') text.insert(from, insert);
      }
      if (!text.present) text.touch();
    });
  }
}
