/**
 * The fields that every board has. The reader, JSON, the handle for programs, the importers'
 * columns, search, export and Review are derived from this table.
 */
const table = {
  due: {
    property: 'due',
    type: 'date',
    label: 'Due',
    columnNames:
      /^(?:due(?:[ _-]?(?:date|on|by|at))?|deadline|fällig(?: am|keit(?:sdatum)?)?|frist|(?:date d['’])?échéance|date limite|(?:fecha de )?vencimiento|fecha límite|prazo|scadenza|vervaldatum|срок|期限|期日|截止日期)$/i,
  },
  done: {
    property: 'isDone',
    type: 'checkbox',
    label: 'Done',
    columnNames:
      /^(?:done|(?:due )?complete|completed(?:[ _](?:at|on|date))?|finished|erledigt|fertig|terminée?|fait|hecho|completad[ao]|concluído|fatto|voltooid|выполнено|完了|已完成)\??$/i,
  },
  archived: {
    property: 'isArchived',
    type: 'checkbox',
    label: 'Archived',
    columnNames:
      /^(?:archived|archiviert|archivée?|archivad[ao]|arquivado|archiviat[ao]|gearchiveerd|в архиве|已归档)$/i,
  },
} as const;
type Table = typeof table;

/** A field's name in the stored tree, in JSON and in programs. */
export type CardValueKey = keyof Table;

/** A day, such as `2027-01-02`, is the same in every time zone. A field that is not set is left out. */
export type CardValues = {
  readonly [Key in CardValueKey as Table[Key]['property']]?:
    | (Table[Key]['type'] extends 'date' ? string : boolean)
    | undefined;
};

export const cardValues = (Object.keys(table) as CardValueKey[]).map(key => ({ key, ...table[key] }));
type CardValue = (typeof cardValues)[number];

export const isDay = (value: unknown): value is string =>
  typeof value === 'string' && /^\d{4}-\d\d-\d\d$/.test(value) && !Number.isNaN(Date.parse(value));

const isSet = ({ type }: CardValue, value: unknown): value is string | true =>
  type === 'date' ? isDay(value) : value === true;

/** An object with an entry for each field, under its `name`. */
export const mapCardValues = <Name extends 'key' | 'label', Entry>(
  name: Name,
  entryOf: (field: CardValue) => Entry,
) =>
  Object.fromEntries(cardValues.map(field => [field[name], entryOf(field)])) as Record<
    CardValue[Name],
    Entry
  >;

/** A value of the wrong type counts as not set. */
export function readCardValues(get: (key: CardValueKey) => unknown): CardValues {
  const values: Record<string, string | true> = {};
  for (const field of cardValues) {
    const value = get(field.key);
    if (isSet(field, value)) values[field.property] = value;
  }
  return values;
}

/** The fields that are set, as they are stored. */
export const cardValueEntries = (card: CardValues): (readonly [CardValueKey, string | true])[] =>
  cardValues.flatMap(field => {
    const value = card[field.property];
    return isSet(field, value) ? [[field.key, value] as const] : [];
  });
