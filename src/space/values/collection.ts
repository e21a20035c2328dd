/** `Collection`: ordered records whose fields merge separately. collection-layout.ts has the stored form. */
import { checkArgumentCount, checkType } from '../../base/arguments.ts';
import { toHex } from '../../base/bytes.ts';
import { isEqual } from '../../base/sharing.ts';
import { DocumentText } from '../../crdt/document/handles/text.ts';
import { storable, type Value } from '../../crdt/value.ts';
import type { IdListView } from '../../crdt/views/id-list-view.ts';
import { erasedNameOf } from '../../replica/documents/erased-names.ts';
import { diffText } from '../text-diff.ts';
import { randomBytes } from './cells.ts';
import { isCollection, isRandomId, partsOf } from './collection-layout.ts';
import { exposeContent } from './content.ts';
import type { RecordChange, RecordHistory } from './record-history.ts';
import { pathOfIssue, type InvalidRecord, type RecordLens, type RecordSchema } from './record-schema.ts';
import { RecordTextBinding } from './record-text.ts';
import type { RecordsSnapshot } from './snapshot.ts';
import { checkKey, type SpaceMap } from './space-map.ts';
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
  /** For a field that was renamed, the name that it is stored under: `{ title: 'name' }`. */
  readonly storedAs?: Readonly<Partial<Record<Exclude<keyof Item, 'id'>, string>>>;
}

/** The records that `Schema` gives. */
export type RecordOf<Schema extends RecordSchema> = NonNullable<Schema['~standard']['types']>['output'] & {
  readonly id: string;
};
/** The records that `Schema` takes, in which fields with defaults are optional. */
export type InputOf<Schema extends RecordSchema> = NonNullable<Schema['~standard']['types']>['input'];

/** @internal */
export interface CollectionHost {
  atomically<Result>(edits: () => Result): Result;
  readonly undo: UndoStacks;
  history(): Promise<RecordHistory>;
}

const idBytes = 8;

/** `id`: the only one that `fields` may have. */
function checkFields(fields: unknown, id?: string): void {
  // The contents of an array, a Map or a Date are no fields.
  if (typeof fields !== 'object' || fields === null || Symbol.iterator in fields || fields instanceof Date)
    throw new TypeError('a record is an object of fields, such as { title: "Milk" }');
  const { id: given = id } = fields as Partial<AnyRecord>;
  if (id !== undefined && given !== id) throw new TypeError('a collection cannot change the field "id"');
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
export class Collection<Item extends { readonly id: string } = AnyRecord, Input = Item> {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'Collection';
  /** Its key in the document's snapshot. */
  readonly name: string;
  readonly #host: CollectionHost;
  readonly #texts: readonly string[];
  readonly #map: SpaceMap;
  readonly #parts: ReturnType<typeof partsOf>;
  readonly #records: RecordsSnapshot;
  readonly #lens: RecordLens | undefined;

  /** @internal */
  constructor(
    host: CollectionHost,
    map: SpaceMap,
    records: RecordsSnapshot,
    texts: readonly string[],
    lens: RecordLens | undefined,
  ) {
    this.name = map.path[0] as string;
    this.#host = host;
    this.#texts = texts;
    this.#map = map;
    this.#parts = partsOf(map);
    this.#records = records;
    this.#lens = lens;
    exposeContent(this);
  }

  /** The records in order, as in the document's snapshot. Those that have not changed keep their identity. */
  toJSON(): readonly Frozen<Item>[] {
    const stored = this.#view.items();
    return (this.#lens?.items(stored) ?? stored) as readonly Frozen<Item>[];
  }
  /** `undefined` if there is no such record, it is deleted, or it does not fit the schema. */
  get(id: string): Frozen<Item> | undefined {
    return this.#shown(this.#view.get(id));
  }
  /** The records that do not fit the schema, in order. `update` and `delete` work on them. */
  invalid(): InvalidRecord[] {
    return this.#view.items().flatMap(stored => {
      const { record = stored, issues } = this.#lens?.verdictOf(stored) ?? {};
      return issues ? { id: stored.id, record, issues } : [];
    });
  }
  #shown(stored: AnyRecord | undefined): Frozen<Item> | undefined {
    const { record = stored, issues } = (stored && this.#lens?.verdictOf(stored)) ?? {};
    return (issues ? undefined : record) as Frozen<Item> | undefined;
  }
  get #view(): IdListView<AnyRecord> {
    return this.#records.viewOf(this.#map.binding.view);
  }
  /** The position among all records, also the invalid ones, of the one that is shown at `index`. */
  #placeOf(index: number): number {
    if (this.#lens?.schema === undefined) return index;
    const record = this.toJSON()[index] as AnyRecord | undefined;
    return record === undefined ? Infinity : this.#view.indexOf(record.id);
  }

  /** Adds a record at `index`, by default at the end. Returns its new id. */
  add(fields: Frozen<Omit<Input, 'id'>>, index?: number): string {
    checkFields(fields);
    if ((fields as Partial<AnyRecord>).id !== undefined)
      throw new TypeError(
        'collection.add() takes no field "id": it returns the new record’s id. For an id of your own, use ensure(id, fields)',
      );
    if (index !== undefined) checkIndex(index);
    const id = toHex(randomBytes(idBytes));
    // An undo only flags it. Taking its fields back would leave a part of it for a redo.
    const step = { run: () => this.#flag(id) };
    this.#host.atomically(() =>
      this.#host.undo.replacedBy(step, () => {
        this.#insert(id, fields, index);
        this.#write(id, fields, true);
      }),
    );
    return id;
  }

  /**
   * Adds a record with an id of your own at the end, unless it exists or was ever deleted. However many devices do
   * that, it is there once, and every edit wins over these fields. It is no step for `undo`. True if this call added it.
   */
  ensure(id: string, fields: Frozen<Omit<Input, 'id'>>): boolean {
    checkArgumentCount('collection.ensure(id, fields)', arguments, 2);
    checkKey(id);
    checkFields(fields, id);
    if (this.#view.has(id) || this.#records.isDeleted(id)) return false;
    this.#host.atomically(() =>
      this.#host.undo.without(() => {
        this.#insert(id, fields);
        // A text begins as a plain string, which its first edit converts.
        for (const [field, value] of Object.entries<Value | undefined>(
          fields as object as Record<string, Value>,
        )) {
          if (field === 'id' || value === undefined) continue;
          this.#checkText(field, value);
          this.#record(id).setCell(this.#storedName(field), value, true);
        }
      }),
    );
    return true;
  }

  #insert(id: string, fields: object, index?: number): void {
    const { slot, view } = this.#map.binding;
    if (slot.kind !== undefined && !isCollection(view.container))
      throw new TypeError(
        `${JSON.stringify([this.name])} holds a ${slot.kind}, which a collection would hide; move its data by ensure(id, fields) into a collection of another name`,
      );
    this.#validate({ ...fields, id });
    const { order } = this.#parts;
    order.insert(
      index === undefined ? order.length : this.#view.storedIndexAt(this.#placeOf(Math.max(0, index))),
      id,
    );
  }

  /**
   * Writes those of `fields` that differ, and removes those that are `undefined`. All others stay, also those that
   * the schema does not know. False if the record is deleted, as it may have been by someone else a moment ago.
   */
  update(id: string, fields: Partial<Frozen<Input>>): boolean {
    checkArgumentCount('collection.update(id, fields)', arguments, 2);
    checkFields(fields, id);
    if (!this.#exists(id, 'update')) return false;
    let changed: object = fields;
    const lens = this.#lens;
    if (lens?.schema !== undefined) {
      const stored = this.#view.get(id) as AnyRecord;
      const { record, issues } = lens.verdictOf(stored);
      const given = lens.renamed(stored);
      // A default is stored once it is given, since another version may have another.
      const isChanged = ([field, value]: [string, unknown]): boolean =>
        value === undefined ||
        !Object.hasOwn(given, field) ||
        (value !== record[field] && !isEqual(record[field], storable(value as Value)));
      changed = Object.fromEntries(Object.entries(fields).filter(isChanged));
      // An invalid record can be repaired field by field.
      this.#validate({ ...given, ...changed, id }, issues && changed);
    }
    this.#host.atomically(() => this.#write(id, changed));
    return true;
  }

  /** `only`: issues of other fields than these do not count. */
  #validate(fields: AnyRecord, only?: object): void {
    if (this.#lens?.schema === undefined) return;
    const record = Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
    const issues = this.#lens
      .validate(record as AnyRecord)
      .issues?.filter(issue => !only || Object.hasOwn(only, pathOfIssue(issue)[0] ?? ''));
    if (!issues?.length) return;
    const reasons = issues.map(issue => `${pathOfIssue(issue).join('.') || 'record'}: ${issue.message}`);
    throw new TypeError(`the record does not fit the schema of "${this.name}": ${reasons.join('; ')}`, {
      cause: issues,
    });
  }

  /** Moves a record so that it has `index`, or is first or last if that is outside. False if it is deleted. */
  move(id: string, index: number): boolean {
    if (!this.#exists(id, 'move')) return false;
    checkIndex(index);
    const view = this.#view;
    const { order } = this.#parts;
    const from = view.indexOf(id);
    const to = Math.min(this.#placeOf(Math.max(0, index)), view.length - 1);
    // Passing only deleted records would be a step for undo that shows nothing.
    if (to === from) return true;
    const stored = to < from ? view.storedIndexAt(to) : view.storedIndexAt(to + 1) - 1;
    this.#host.atomically(() => {
      // Each device that ensured it has put its id into the order, and the first counts.
      for (let at = view.storedIndexAt(from), copies = 0; at >= 0; copies++) {
        order.move(at, stored);
        at = view.isRepeated(id) ? order.toArray().indexOf(id) : -1;
        if (at >= stored - copies) return;
      }
    });
    return true;
  }

  /** Undoing this brings the record back, with what others have changed meanwhile. False if it is deleted already. */
  delete(id: string): boolean {
    checkArgumentCount('collection.delete(id)', arguments, 1);
    if (!this.#exists(id, 'delete')) return false;
    this.#flag(id);
    return true;
  }
  /** Readers get the flags, and an id of the program's own may be content. */
  #flag(id: string): void {
    this.#parts.deleted.add(isRandomId(id) ? id : erasedNameOf(id));
  }

  /** The text of a field that is in the option `texts`, for edits by position. The schema does not check those. */
  text(id: string, field: TextField<Item>): DocumentText {
    checkArgumentCount('collection.text(id, field)', arguments, 2);
    this.#exists(id, 'text');
    const name = this.#storedName(field);
    if (this.#record(id).kinds(name)[0] !== 'text' && !this.#texts.includes(field))
      throw new TypeError(
        `"${field}" is no text; ask for collection('${this.name}', { texts: ['${field}'] })`,
      );
    return this.#textAt(id, name);
  }

  /**
   * Every change of a record, also of a deleted one, with writes that lost. The oldest is first, and all devices
   * have the same order. Its code loads on demand, and the first call reads the space's log.
   */
  async history(id: string): Promise<RecordChange[]> {
    checkType('id', id, 'string');
    return (await this.#host.history()).changesOf(this.name, id, this.#lens);
  }
  /**
   * The record as the author of the change `version` saw it after that change. `undefined` if it was deleted, or does not fit
   * the schema.
   */
  async at(id: string, version: string): Promise<Frozen<Item> | undefined> {
    checkType('id', id, 'string');
    return this.#shown(await (await this.#host.history()).recordAt(this.name, id, version));
  }

  #exists(id: string, call: string): boolean {
    checkType('id', id, 'string');
    const view = this.#view;
    // Erasures up to version 2.0 left nothing of a deleted record, so an id of the right form may be such a record's.
    if (!view.has(id) && !isRandomId(id) && !this.#records.isDeleted(id))
      throw new RangeError(
        `collection('${this.name}').${call}() takes an id that add() has returned, or that ensure() was given; got ${JSON.stringify(id)}`,
      );
    return view.isShown(id);
  }

  #record(id: string): SpaceMap {
    return (this.#parts.records as SpaceMap).map(id);
  }
  #textAt(id: string, name: string): DocumentText {
    checkKey(name);
    const byDefault = () => (this.get(id) as AnyRecord | undefined)?.[this.#lens?.fieldOf(name) ?? name];
    return new DocumentText(new RecordTextBinding(this.#host, this.#record(id).binding, name, byDefault));
  }
  #storedName(field: string): string {
    const name = this.#lens === undefined ? field : this.#lens.storedNameOf(field);
    if (name === undefined)
      throw new TypeError(
        `"${field}" is where storedAs keeps "${String(this.#lens?.fieldOf(field))}"; write that field`,
      );
    return name;
  }
  /** A schema may allow other values too, such as `null`. */
  #checkText(field: string, value: unknown): void {
    if (this.#texts.includes(field) && !this.#lens?.schema) checkType(`the text "${field}"`, value, 'string');
  }

  /** `isNew`: nobody else knows the id, so a text needs no conversion. */
  #write(id: string, fields: object, isNew = false): void {
    const record = this.#record(id);
    for (const [field, value] of Object.entries(fields) as [string, unknown][]) {
      if (field === 'id') continue;
      const name = this.#storedName(field);
      const before = record.get(name);
      // A field that is stored as a text stays one, whatever this program's options say.
      const isText = record.kinds(name)[0] === 'text';
      if (value !== undefined) this.#checkText(field, value);
      if (typeof value === 'string' && (isText || this.#texts.includes(field))) {
        if (value === before) continue;
        const text = isNew ? record.text(name) : this.#textAt(id, name);
        const shown = isNew ? '' : text.toString();
        for (const { from, to, insert } of diffText(shown, value)) {
          if (to > from) text.delete(from, to - from);
          if (insert !== '') text.insert(from, insert);
        }
        if (typeof before !== 'string' && value === shown) text.touch();
        continue;
      }
      // An undo restores the text alone, so it must have what was written beside it.
      if (isText) this.#textAt(id, name).insert(0, '');
      if (value === undefined) record.delete(name);
      // Writing an unchanged field again would overwrite someone's concurrent change.
      else if (!isEqual(before, storable(value as Value))) record.set(name, value as Value);
    }
  }
}
