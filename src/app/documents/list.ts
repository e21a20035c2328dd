/**
 * Parses lists from spreadsheets, emails and other programs into items for a board, a poll or a booking
 * sheet, one per row.
 */
import type { Dated } from '../../base/time-span.ts';
import type { CardValues } from '../../workspace/model/card-values.ts';
import type { Cells } from '../../workspace/model/board.ts';
import type { FieldDefinition } from '../../workspace/model/board-fields.ts';
import { isTicked, withoutMarkers } from './list-markers.ts';
import { cleanText } from './markdown-files.ts';
import { guessLayout, isKnown, isValue } from './table-layout.ts';
import { literalRows, parseRows, type ParsedRows } from './table-rows.ts';
import type { SlotValues } from '../../services/bookings/slot-values.ts';

/** A longer table in a file is refused. */
export const rowsMax = 10_000;
export const columnsMax = 200;

export interface ListItem {
  readonly title: string;
  /** The name of a board's column; empty: the first one. */
  readonly group: string;
  /** The other cells, each with the name of its column if it has one. */
  readonly rest: readonly (readonly [name: string, value: string])[];
  /** `rest` is Markdown. Otherwise it is literal text. */
  readonly isMarkdown?: boolean;
  readonly tags: readonly string[];
  readonly people: readonly string[];
  /** Its number of places, if the list gives one. */
  readonly places: number | undefined;
  /** By the ids of the list's fields. */
  readonly cells?: Cells;
  /** The time of a slot or an answer. The title has it too. */
  readonly when?: Dated;
  /** The descriptive fields of a slot. */
  readonly slot?: SlotValues;
  /** What a card has fields for, and the indexes in `rest` of the cells that its note then need not repeat. */
  readonly card?: { readonly values: CardValues; readonly covered: readonly number[] };
}

/** The fields that a table's columns become on a board. */
export interface ListForm {
  readonly fields: readonly FieldDefinition[];
  /** The heading of the titles. */
  readonly titleName: string;
}

export interface List {
  readonly form?: ListForm | undefined;
  /** What stands above the table; empty: nothing. */
  readonly title: string;
  readonly items: readonly ListItem[];
  /** Sentences about what was left out, or read in a way that may surprise. */
  readonly remarks: readonly string[];
}

/** A table copied from a chat may still be inside a code fence. */
const unfenced = (text: string): string => /^\s*```\w*\n([^]*\n)```\s*$/.exec(text)?.[1] ?? text;

/** The cells of a file with a table. */
export const rowsOfFile = (source: string): ParsedRows =>
  parseRows(unfenced(cleanText(source)).replace(/^\s*\n/, ''));

/** A page's Copy marks its HTML with `markdownAttribute`. Importing that would load the editor. */
const isOwnCopy = (html: string): boolean => html.includes(' data-peerloom-markdown=');

/** What somebody copied: lines, or cells of a spreadsheet. `html` is the same with its formatting, if any. */
export function readText(source: string, html = ''): List | ParsedRows {
  const text = unfenced(cleanText(source));
  // Tabs that only indent lines make no table.
  const hasCells = /[^\t\n]\t/.test(text);
  // A formatted list needs no guessing: its commas make no table, and its numbers are markers.
  if (!hasCells && /<[ou]l\b/.test(html)) return listOfMarkedLines(text, /<ol\b/.test(html));
  const table =
    hasCells && isOwnCopy(html) ? literalRows(text) : parseRows(text, hasCells ? '\t' : undefined);
  const { rows } = table;
  const layout = guessLayout(rows);
  const head = rows[layout.header] ?? [];
  const [first = []] = rows;
  // One row is a transposed list, unless it mixes words with numbers or dates.
  const isAlike = new Set(first.filter(Boolean).map(isValue)).size === 1;
  if (hasCells && rows.length === 1 && isAlike && !layout.roles.includes('skip')) return listOfLines(first);
  const isHeaded =
    head.filter(isKnown).length > 1 || (layout.header === 0 && rows.every(row => row.length > 1));
  return hasCells || (isHeaded && rows.length > layout.header + 1) ? table : listOfMarkedLines(text);
}

export const plainItem = (title: string): ListItem => ({
  title,
  group: '',
  rest: [],
  tags: [],
  people: [],
  places: undefined,
});

const listOfLines = (lines: readonly string[]): List => ({
  title: '',
  items: lines.filter(Boolean).map(plainItem),
  remarks: [],
});

export const doneCard = { card: { values: { isDone: true }, covered: [] } } as const;

function listOfMarkedLines(text: string, isKnownNumbered = false): List {
  const lines = text.split('\n').filter(line => line.trim() !== '');
  const items = withoutMarkers(lines, isKnownNumbered).map((title, n) => ({
    ...plainItem(title),
    ...(isTicked(lines[n] ?? '') && doneCard),
  }));
  return { title: '', items: items.filter(({ title }) => title !== ''), remarks: [] };
}

export const textOfRow = (row: readonly string[] = []): string => row.filter(Boolean).join(' ');

/** The cells for which a card has no field. */
export const noteOf = ({ rest, card }: ListItem): string =>
  rest
    .filter((_, at) => card?.covered.includes(at) !== true)
    .map(([name, value]) => (name === '' ? value : `${name}: ${value}`))
    .join('\n');
