/** How a table's rows become the items of a document: cards here, and slots or answers in `slot-table`. */
import { cardValues, mapCardValues } from '../../workspace/model/card-values.ts';
import type { List } from './list.ts';
import { guessLayout, isEvident, type Layout, type Role, type Rows } from './table-layout.ts';
import type { ParsedRows } from './table-rows.ts';
import { listStrings } from './list-strings.ts';
import { fieldStrings } from './field-strings.ts';
import { listOfRows } from './table-list.ts';

/** Something that the cells leave open. */
export interface Question {
  readonly key: 'order' | 'half';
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

export const cardReader: TableReader = {
  roles: {
    title: listStrings.roles.title,
    note: listStrings.roles.note,
    field: listStrings.roles.field,
    group: listStrings.roles.group,
    tags: listStrings.roles.tags,
    people: listStrings.roles.people,
    ...mapCardValues('key', ({ label }) => fieldStrings.label(label)),
    places: listStrings.roles.places,
    skip: listStrings.roles.skip,
  },
  singleRoles: ['title', 'group', 'places', ...cardValues.map(({ key }) => key)],
  spareRole: 'field',
  guess: guessLayout,
  isEvident,
  read: listOfRows,
};
