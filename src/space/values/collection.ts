/** `Collection`: ordered records whose fields merge separately. collection-layout.ts has the stored form. */
import { checkArgumentCount, checkType } from '../../base/arguments.ts';
import { toHex } from '../../base/bytes.ts';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import type { DocumentText } from '../../crdt/document/handles/text.ts';
import { storable, valueKey, type Value } from '../../crdt/value.ts';
import { diffText } from '../text-diff.ts';
import { liveIds, partsOf } from './collection-layout.ts';
import { exposeContent } from './content.ts';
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
  readonly root: DocumentMap;
  snapshot(): unknown;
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
  readonly #parts: ReturnType<typeof partsOf>;

  /** @internal */
  constructor(host: CollectionHost, name: string, texts: readonly string[]) {
    this.name = name;
    this.#host = host;
    if (!Array.isArray(texts))
      throw new TypeError(`texts must be an array of fields' names, such as ['body']; got ${typeof texts}`);
    this.#texts = texts;
    this.#parts = partsOf(host.root.map(name));
    exposeContent(this);
  }

  /** The records in order, as in the document's snapshot. Those that have not changed keep their identity. */
  toJSON(): readonly Frozen<Item>[] {
    const { order } = this.#parts;
    const records = (this.#host.snapshot() as Record<string, unknown>)[this.name];
    return order.present && Array.isArray(records) ? (records as Frozen<Item>[]) : none;
  }
  /** `undefined` if there is no such record, or it is deleted. */
  get(id: string): Frozen<Item> | undefined {
    return this.toJSON().find(record => (record as AnyRecord).id === id);
  }

  /** Adds a record at `index`, by default at the end. Returns its new id. */
  add(fields: Frozen<Omit<Item, 'id'>>, index?: number): string {
    checkFields(fields);
    if ((fields as Partial<AnyRecord>).id !== undefined)
      throw new TypeError(
        'collection.add() takes no field "id": it returns the new record’s id. Name the field otherwise, or keep records with ids of your own in a map',
      );
    const id = toHex(crypto.getRandomValues(new Uint8Array(idBytes)));
    // An undo only flags it. Taking its fields back would leave a part of it for a redo.
    const step = { run: () => void this.#parts.deleted.add(id) };
    this.#host.atomically(() =>
      this.#host.undo.replacedBy(step, () => {
        const { order } = this.#parts;
        order.insert(index === undefined ? order.length : this.#gapAt(index), id);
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
    if (!this.#exists(id, 'move')) return false;
    const { order, deleted } = this.#parts;
    const stored = order.toArray();
    const from = stored.indexOf(id);
    const gap = this.#gapAt(index, id);
    const to = gap > from ? gap - 1 : gap;
    const passed = stored.slice(Math.min(from, to), Math.max(from, to) + 1);
    // Passing only deleted records would be a step for undo that shows nothing.
    if (liveIds(passed, deleted.values()).length > 1) order.move(from, to);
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
    if (!this.#isText(id, field))
      throw new TypeError(
        `"${field}" is no text; ask for collection('${this.name}', { texts: ['${field}'] })`,
      );
    return this.#parts.records.map(id).text(field);
  }

  #exists(id: string, call: string): boolean {
    checkType('id', id, 'string');
    const { order, deleted } = this.#parts;
    const isKnown = order.toArray().includes(id);
    // An erasure removes the ids of deleted records, so one of the right form may be such a record's.
    if (!isKnown && !idPattern.test(id))
      throw new RangeError(
        `collection('${this.name}').${call}() takes an id that add() has returned; got ${JSON.stringify(id)}`,
      );
    return isKnown && !deleted.has(id);
  }

  /** The gap in the stored order before the record that has `index` among those other than `moved`. */
  #gapAt(index: number, moved?: string): number {
    if (!Number.isInteger(index)) throw new TypeError(`index must be a whole number; got ${String(index)}`);
    const { order, deleted } = this.#parts;
    const stored = order.toArray();
    const next = liveIds(stored, deleted.values()).filter(id => id !== moved)[Math.max(0, index)];
    return next === undefined ? stored.length : stored.indexOf(next);
  }

  /** A stored field keeps its kind, whatever this program's options say. */
  #isText(id: string, field: string): boolean {
    const [kind] = this.#parts.records.map(id).kinds(field);
    return kind === undefined ? this.#texts.includes(field) : kind === 'text';
  }

  #write(id: string, fields: object): void {
    const record = this.#parts.records.map(id);
    for (const [field, value] of Object.entries(fields) as [string, unknown][]) {
      if (field === 'id') continue;
      if (value === undefined) record.delete(field);
      else if (this.#isText(id, field)) {
        checkType(`the text "${field}"`, value, 'string');
        this.#setText(id, field, value as string);
      } else {
        const stored = record.get(field);
        const next = storable(value as Value);
        // Writing an unchanged field again would overwrite someone's concurrent change.
        if (stored === undefined || valueKey(stored) !== valueKey(next)) record.set(field, next);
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
