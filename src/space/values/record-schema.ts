/** How one version of a program sees stored records: under its own names for fields, and only if they fit its schema. */
import { isEqual, isObject, sameOr } from '../../base/sharing.ts';
import type { Value } from '../../crdt/value.ts';
import type { AnyRecord } from './collection.ts';
import { isFields } from './slots.ts';

/** Why a value does not fit a schema. */
export interface SchemaIssue {
  readonly message: string;
  /** The field, and the keys below it. */
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

/** A [Standard Schema](https://standardschema.dev), such as one of Zod, Valibot or ArkType. It must be synchronous. */
export interface RecordSchema<Input = unknown, Output = Input> {
  readonly '~standard': {
    readonly validate: (value: unknown) => unknown;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
  };
}

/** A stored record that does not fit the schema. */
export interface InvalidRecord {
  readonly id: string;
  /** As it is stored, with the names of `storedAs`. */
  readonly record: AnyRecord;
  readonly issues: readonly SchemaIssue[];
}

interface Validated {
  readonly value?: object;
  readonly issues?: readonly SchemaIssue[] | undefined;
}
interface Verdict {
  readonly record: AnyRecord;
  readonly issues?: InvalidRecord['issues'];
}

/** @internal */
export const pathOfIssue = ({ path = [] }: SchemaIssue): string[] =>
  path.map(part => String(isObject(part) ? part.key : part));

/** A schema may return dates and the like, which stay as they are. */
function frozen<Data>(data: Data): Data {
  const isPlain = Array.isArray(data) || (isObject(data) && Object.getPrototypeOf(data) === Object.prototype);
  if (isPlain && !Object.isFrozen(data)) Object.values(Object.freeze(data as object)).forEach(frozen);
  return data;
}

/** @internal */
export class RecordLens {
  readonly schema: RecordSchema | undefined;
  readonly storedAs: Readonly<Record<string, string | undefined>>;
  /** A stored record is another object once it has changed, so each is validated once. */
  readonly #verdicts = new WeakMap<AnyRecord, Verdict>();
  /** Those of the lens that this one replaces. A program may build its schema anew for each render. */
  readonly #earlier: WeakMap<AnyRecord, Verdict> | undefined;
  #stored: readonly AnyRecord[] = [];
  /** One for each of `#stored`. */
  #all: Verdict[] = [];
  #items: readonly AnyRecord[] | undefined;

  constructor(schema: RecordSchema | undefined, storedAs: RecordLens['storedAs'], earlier?: RecordLens) {
    if (
      schema !== undefined &&
      typeof (schema as Partial<RecordSchema> | null)?.['~standard']?.validate !== 'function'
    )
      throw new TypeError('schema must be a Standard Schema, such as one of Zod or Valibot');
    const names = Object.values(storedAs);
    if (
      !isFields(storedAs as Value) ||
      'id' in storedAs ||
      names.some((name, at) => typeof name !== 'string' || name === 'id' || names.indexOf(name) < at)
    )
      throw new TypeError(
        "storedAs must give fields different stored names, as in { title: 'name' }, and cannot rename the id",
      );
    this.schema = schema;
    this.storedAs = { ...storedAs };
    this.#earlier = earlier && earlier.#verdicts;
    this.#items = earlier && earlier.#items;
  }

  /** Undefined for a name that another field is stored under. */
  storedNameOf(field: string): string | undefined {
    if (Object.hasOwn(this.storedAs, field)) return this.storedAs[field];
    return Object.values(this.storedAs).includes(field) ? undefined : field;
  }
  /** Undefined for a stored field whose name the program uses for another. */
  fieldOf(stored: string): string | undefined {
    const field = Object.keys(this.storedAs).find(one => this.storedAs[one] === stored);
    return field ?? (Object.hasOwn(this.storedAs, stored) ? undefined : stored);
  }
  renamed(stored: AnyRecord): AnyRecord {
    const entries = Object.entries(stored).map(([name, value]) => [this.fieldOf(name), value] as const);
    return Object.fromEntries(entries.filter(([field]) => field !== undefined)) as AnyRecord;
  }

  /** A schema may require the id, or forbid it. */
  validate({ id, ...fields }: AnyRecord): Verdict {
    const record = { ...fields, id };
    let result = this.#run(record);
    if (result.issues) {
      const other = this.#run(fields);
      if ((other.issues?.length ?? 0) < result.issues.length) result = other;
    }
    const { value, issues } = result;
    return issues ? { record: Object.freeze(record), issues } : { record: frozen({ ...value, id }) };
  }
  #run(value: object): Validated {
    try {
      const result = this.schema?.['~standard'].validate({ ...value }) ?? { value };
      if (!(result instanceof Promise)) return result;
      result.catch(() => undefined);
      return { issues: [{ message: 'the schema must be synchronous, and must not throw' }] };
    } catch (error) {
      // A peer's value must not make reading throw.
      return { issues: [{ message: String(error) }] };
    }
  }

  verdictOf(stored: AnyRecord): Verdict {
    let verdict = this.#verdicts.get(stored);
    if (verdict !== undefined) return verdict;
    verdict = this.validate(this.renamed(stored));
    const earlier = this.#earlier?.get(stored);
    if (earlier && isEqual(earlier, verdict)) verdict = earlier;
    this.#verdicts.set(stored, verdict);
    return verdict;
  }

  /** Those that fit. The same array while it has the same records. */
  items(stored: readonly AnyRecord[]): readonly AnyRecord[] {
    if (stored !== this.#stored || this.#items === undefined) {
      const [last, all] = [this.#stored, this.#all];
      const items: AnyRecord[] = [];
      this.#all = stored.map((record, at) => {
        const verdict = (record === last[at] ? all[at] : undefined) ?? this.verdictOf(record);
        if (!verdict.issues) items.push(verdict.record);
        return verdict;
      });
      this.#stored = stored;
      this.#items = sameOr(this.#items, items);
    }
    return this.#items;
  }
}
