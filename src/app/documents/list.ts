/**
 * Lists from spreadsheets, mails and other programs, as what a board, a poll or a booking sheet has:
 * one item a row.
 */
import type { Dated } from '../../base/time-span.ts';
import { cardValues, readCardValues, type CardValues } from '../../workspace/model/card-values.ts';
import { cellReader, type CellReader } from './cell-values.ts';
import { examples } from './examples.ts';
import { withoutMarkers } from './list-markers.ts';
import { cleanText } from './markdown-files.ts';
import { guessLayout, type Layout, type Role, isKnown, isValue } from './table-layout.ts';
import { parseRows, type ParsedRows } from './table-rows.ts';

/** A longer table in a file is refused. */
export const rowsMax = 10_000;
export const columnsMax = 200;

export interface ListItem {
  readonly title: string;
  /** The name of a board's column; empty: the first one. */
  readonly group: string;
  /** The other cells, each with the name of its column if it has one. */
  readonly rest: readonly (readonly [name: string, value: string])[];
  readonly tags: readonly string[];
  readonly people: readonly string[];
  /** How many can be had of it, if the list says so. */
  readonly places: number | undefined;
  /** What the list calls that number. */
  readonly placesName?: string;
  /** Of a slot or an answer. The title has it too. */
  readonly when?: Dated;
  /** What a card has fields for, and the indexes in `rest` of the cells that its note then need not repeat. */
  readonly card?: { readonly values: CardValues; readonly covered: readonly number[] };
}

export interface List {
  /** What stands above the table; empty: nothing. */
  readonly title: string;
  readonly items: readonly ListItem[];
  /** Sentences about what was left out, or read in a way that may surprise. */
  readonly remarks: readonly string[];
}

/** A table that was copied from a chat may still stand in the marks for code. */
const unfenced = (text: string): string => /^\s*```\w*\n([^]*\n)```\s*$/.exec(text)?.[1] ?? text;

/** The cells of a file with a table. */
export const rowsOfFile = (source: string): ParsedRows =>
  parseRows(unfenced(cleanText(source)).replace(/^\s*\n/, ''));

/** What somebody copied: lines, or cells of a spreadsheet. */
export function readText(source: string): List | ParsedRows {
  const text = unfenced(cleanText(source));
  // Tabs that only indent lines make no table.
  const hasCells = /[^\t\n]\t/.test(text);
  const table = parseRows(text, hasCells ? '\t' : undefined);
  const { rows } = table;
  const layout = guessLayout(rows);
  const head = rows[layout.header] ?? [];
  const [first = []] = rows;
  // One row is a list that lies on its side, unless it mixes words with numbers or dates.
  const isAlike = new Set(first.filter(Boolean).map(isValue)).size === 1;
  if (hasCells && rows.length === 1 && isAlike && !layout.roles.includes('skip')) return listOfLines(first);
  const isHeaded =
    head.filter(isKnown).length > 1 || (layout.header === 0 && rows.every(row => row.length > 1));
  return hasCells || (isHeaded && rows.length > layout.header + 1)
    ? table
    : listOfLines(withoutMarkers(text.split('\n')));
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

export const textOfRow = (row: readonly string[] = []): string => row.filter(Boolean).join(' ');

/** What a table has beside its items. */
export function frameOf(
  { rows, strayQuotes }: ParsedRows,
  { header, skipped }: Layout,
): { title: string; remarks: string[] } {
  const remarks = [];
  if (skipped.length > 0) remarks.push(`Rows left out: ${examples(skipped.map(at => textOfRow(rows[at])))}.`);
  if (strayQuotes.length > 0)
    remarks.push(`A quote that doesn’t enclose its cell was kept as text: ${examples(strayQuotes)}.`);
  return { title: rows.slice(0, Math.max(0, header)).map(textOfRow).join(' '), remarks };
}

/** Spreadsheets write 4 as 4.0, and keyboards of East Asia as ４. 1.000 is ambiguous, and is not read. */
export function placesIn(cell = ''): number | undefined {
  const [, digits] = /^(\d{1,9})(?:[.,]00?)?$/.exec(cell.normalize('NFKC')) ?? [];
  return digits === undefined ? undefined : Number(digits);
}

/** As cards. */
export function listOfRows(table: ParsedRows, layout = guessLayout(table.rows)): List {
  const { rows } = table;
  const names = rows[layout.header] ?? [];
  const skipped = new Set(layout.skipped);
  const body = rows.filter((_, at) => at > layout.header && !skipped.has(at));
  const { title, remarks } = frameOf(table, layout);
  const readers = new Map<number, CellReader>();
  for (const { key, type, noun } of cardValues) {
    const at = layout.roles.indexOf(key);
    if (at < 0) continue;
    const cells = body.map(row => row[at] ?? '').filter(Boolean);
    const read = cellReader(type, cells);
    const unread = cells.filter(cell => read(cell) === undefined);
    if (unread.length > 0) remarks.push(`Not clear as the ${noun}, and kept as text: ${examples(unread)}.`);
    readers.set(at, read);
  }
  const readRow = (row: readonly string[]): ListItem => itemOf(row, names, layout, readers);
  const isTodoist = names[0] === 'TYPE' && names[1] === 'CONTENT';
  return {
    title,
    items: isTodoist ? todoistItems(body, readRow) : body.map(readRow),
    remarks,
  };
}

/** Todoist writes sections, comments and view settings as rows between its tasks. */
function todoistItems(body: ParsedRows['rows'], readRow: (row: readonly string[]) => ListItem): ListItem[] {
  const items: ListItem[] = [];
  let section = '';
  for (const row of body) {
    const [type, content = ''] = row;
    const last = items.at(-1);
    if (type === 'section') section = content;
    else if (type === 'note' && last !== undefined)
      items[items.length - 1] = { ...last, rest: [...last.rest, ['', content]] };
    else if (type !== 'meta') {
      const item = readRow(row.with(0, ''));
      items.push({ ...item, group: item.group || section });
    }
  }
  return items;
}

/** `readers`: by column, for those that are fields of a card. */
function itemOf(
  row: readonly string[],
  names: readonly string[],
  { roles }: Layout,
  readers: ReadonlyMap<number, CellReader>,
): ListItem {
  const valueRoles = cardValues.map(({ key }) => key);
  const columnsOf = (...wanted: Role[]): number[] =>
    roles.flatMap((role, at) => (wanted.includes(role) && row[at] ? [at] : []));
  const partsOf = (role: Role): string[] =>
    columnsOf(role).flatMap(at => row[at]?.split(/[,;|]/).flatMap(part => part.trim() || []) ?? []);
  const [title = -1] = [...columnsOf('title'), ...columnsOf('field', 'note'), ...columnsOf(...valueRoles)];
  const [[group = -1], [places = -1]] = [columnsOf('group'), columnsOf('places')];
  const amount = placesIn(row[places]);
  const others = columnsOf('title', 'field', 'note', 'group', 'places', ...valueRoles).filter(
    at => at !== title && at !== group && (at !== places || amount === undefined),
  );
  const cells = others.map(at => readers.get(at)?.(row[at] ?? ''));
  const card = {
    values: readCardValues(key => cells[others.indexOf(roles.indexOf(key))]?.value),
    covered: cells.flatMap((cell, at) => (cell?.isWhole === true ? [at] : [])),
  };
  return {
    title: row[title] ?? '',
    group: row[group] ?? '',
    rest: others.map(at => [roles[at] === 'note' ? '' : (names[at] ?? ''), row[at] ?? '']),
    tags: partsOf('tags'),
    people: partsOf('people'),
    places: amount,
    ...(amount !== undefined && { placesName: names[places] ?? '' }),
    ...(cells.some(Boolean) && { card }),
  };
}

/** What a card has no other place for. */
export const noteOf = ({ rest, places, placesName = '', card }: ListItem): string =>
  [
    ...(places === undefined ? [] : [[placesName, String(places)] as const]),
    ...rest.filter((_, at) => card?.covered.includes(at) !== true),
  ]
    .map(([name, value]) => (name === '' ? value : `${name}: ${value}`))
    .join('\n');
