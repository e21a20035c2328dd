/**
 * The descriptive fields of a slot, such as a room. Each is one line of text, and the last writer wins. Storage, the
 * form, copies, imports, exports, search and Review are derived from this table. CONTRIBUTING.md has the steps.
 *
 * There is none yet. A slot's title, kind, places and time are not of this sort: they decide what a booking request
 * gets, so each has rules of its own (`booking-sheet.ts`).
 */
import { cleanTitle } from '../../base/values.ts';

interface Declaration {
  /** In English, for exports. */
  readonly label: string;
  /** The headers under which a table is imported, in lower case. */
  readonly columnNames: RegExp;
  /** Everyone who has the sheet's guest link can read it. */
  readonly isForGuests: boolean;
}

/** Names that slots, erasing history or Review already give a meaning. */
type TakenKey =
  | 'title'
  | 'kind'
  | 'places'
  | 'when'
  | 'isPool'
  | 'pool'
  | 'seat'
  | 'note'
  | 'by'
  | 'was'
  | 'from'
  | 'deleter'
  | 'id'
  | 'key'
  | 'resource'
  | 'time'
  | 'date'
  | 'start'
  | 'end'
  | 'label'
  | 'description';

const table = {} as const satisfies Record<string, Declaration> & Partial<Record<TakenKey, never>>;
type Table = typeof table;

/** A field's name in the stored tree, in JSON and in programs. */
export type SlotValueKey = keyof Table;
export type SlotValueLabel = Table[SlotValueKey]['label'];
export type GuestSlotValueKey = {
  [Key in SlotValueKey]: Table[Key]['isForGuests'] extends true ? Key : never;
}[SlotValueKey];

/** A field that is empty is left out. */
export type SlotValues = { readonly [Key in keyof Table]?: string };

/** `Key | SlotValueKey`, in a form that the linter accepts while the table is empty. */
export type OrSlotValueKey<Key extends string> = keyof (Record<Key, unknown> & Table);
/** The same type. It fails to compile until `Type`, which is public or sent to guests, has each of the keys. */
export type Declaring<Type, _Keys extends keyof Type> = Type;

export interface SlotValue extends Declaration {
  readonly key: string;
}
export const slotValues: readonly SlotValue[] = Object.entries<Declaration>(table).map(([key, field]) => ({
  key,
  ...field,
}));

/** An object with an entry for each field, under its `name`. */
export const mapSlotValues = <Name extends 'key' | 'label', Entry>(
  name: Name,
  entryOf: (field: SlotValue) => Entry,
) =>
  Object.fromEntries(slotValues.map(field => [field[name], entryOf(field)])) as Record<
    Name extends 'key' ? SlotValueKey : SlotValueLabel,
    Entry
  >;

/** Empty if `source` lacks the field, or has a value that is no text. */
export const slotValueOf = (source: object, key: string): string =>
  cleanTitle((source as Readonly<Record<string, unknown>>)[key]);

/** The fields that are set, as they are stored. A value that is no text counts as not set. */
export function readSlotValues(get: (key: string) => unknown, fields = slotValues): SlotValues {
  const values: Record<string, string> = {};
  for (const { key } of fields) {
    const text = cleanTitle(get(key));
    if (text !== '') values[key] = text;
  }
  return values;
}

/** The same from an object that has other properties too. */
export const pickSlotValues = (source: object, fields = slotValues): SlotValues =>
  readSlotValues(key => slotValueOf(source, key), fields);
