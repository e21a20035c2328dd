/** How a table's rows become the items of a document: cards here, and slots or answers in `slot-table`. */
import { cardValues, mapCardValues } from '../../workspace/model/card-values.ts';
import type { List } from './list.ts';
import { guessLayout, isEvident, type Layout, type Role, type Rows } from './table-layout.ts';
import type { ParsedRows } from './table-rows.ts';
import { listStrings } from './list-strings.ts';
import { fieldStrings } from './field-strings.ts';
import { listOfRows, namesakeIn, type CardTarget } from './table-list.ts';
import { titleFieldId } from '../../workspace/model/board-fields.ts';
import { typeNames } from './cell-strings.ts';
import type { FieldColumn } from './field-columns.ts';

/** Something that the cells leave open. */
export interface Question {
  /** A number is a column, for `Layout.readings`. */
  readonly key: 'order' | 'half' | number;
  readonly text: string;
  /** By the value for `Layout`. With an empty value among them, it must be answered. */
  readonly choices: Readonly<Record<string, string>>;
}

export interface TableReader {
  /** What a column can mean, with the labels. */
  readonly roles: Readonly<Partial<Record<Role, string>>>;
  /** Only one column can have each of these. The one that had it gets `spareRole`. */
  readonly singleRoles: readonly Role[];
  readonly spareRole: Role;
  /** `header`: the header row, if the person has chosen it. */
  guess(rows: Rows, header?: number): Layout;
  /** Every column is recognised, so it comes in without a preview. */
  isEvident(rows: Rows, layout: Layout): boolean;
  read(table: ParsedRows, layout: Layout): List;
  /** For the preview, where the cells alone do not show the result. */
  review?(rows: Rows, layout: Layout): List & { readonly questions: readonly Question[] };
}

export interface TablePreview {
  readonly name: string;
  readonly rows: Rows;
  readonly reader: TableReader;
  readonly guess: Layout;
  /** It will be a new document, and fits on a page. */
  readonly canBePage?: boolean;
}

/** A column that is named like one of the board's fields goes there, whatever else its name may mean. */
function guessCardLayout(rows: Rows, header: number | undefined, target: CardTarget): Layout {
  const layout = guessLayout(rows, header);
  const namesakes = layout.roles.map((_, at) => namesakeIn(target, rows[layout.header]?.[at])?.id);
  const roles = layout.roles.map((role, at): Role => {
    const id = namesakes[at];
    if (id !== undefined)
      return id === titleFieldId ? 'title' : (cardValues.find(({ key }) => key === id)?.key ?? 'field');
    return role === 'places' || (role === 'title' && namesakes.includes(titleFieldId)) ? 'field' : role;
  });
  return { ...layout, roles };
}

function questionOf(at: number, { field, doubt }: FieldColumn): Question[] {
  if (doubt === undefined) return [];
  const readings = doubt.isTie
    ? (['', ...doubt.readings, 'text'] as const)
    : (['text', ...doubt.readings] as const);
  const choices = Object.fromEntries(readings.map(reading => [reading, listStrings.readings[reading]]));
  return [{ key: at, text: listStrings.whichReading(field.name, doubt.cell), choices }];
}

export function cardReader(target: CardTarget = {}): TableReader {
  const review = (rows: Rows, layout: Layout) => {
    const { columns, form, ...list } = listOfRows({ rows, strayQuotes: [] }, layout, target);
    const made = form?.fields.map(
      ({ name, type }) => `${name} (${typeNames[namesakeIn(target, name)?.type ?? type]})`,
    );
    return {
      ...list,
      remarks: made ? [listStrings.fields(made.join(', '))] : [],
      questions: [...columns].flatMap(([at, column]) => questionOf(at, column)),
    };
  };
  /** A layout is of one table, and the preview asks on each render. */
  const reviews = new WeakMap<Layout, ReturnType<typeof review>>();
  return {
    roles: {
      title: listStrings.roles.title,
      note: listStrings.roles.note,
      field: listStrings.roles.field,
      group: listStrings.roles.group,
      tags: listStrings.roles.tags,
      people: listStrings.roles.people,
      ...mapCardValues('key', ({ label }) => fieldStrings.label(label)),
      skip: listStrings.roles.skip,
    },
    singleRoles: ['title', 'group', ...cardValues.map(({ key }) => key)],
    spareRole: 'field',
    guess: (rows, header) => guessCardLayout(rows, header, target),
    isEvident,
    read: (table, layout) => listOfRows(table, layout, target),
    review(rows, layout) {
      const result = reviews.get(layout) ?? review(rows, layout);
      reviews.set(layout, result);
      return result;
    },
  };
}
