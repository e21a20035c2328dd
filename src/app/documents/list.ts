/**
 * Lists from spreadsheets, mails and other programs, as what a board, a poll or a booking sheet has:
 * one item a row.
 */
import { cardValues, readCardValues, type CardValues } from '../../workspace/model/card-values.ts';
import { cellReader, type CellReader } from './cell-values.ts';
import { examples } from './examples.ts';
import { withoutMarkers } from './list-markers.ts';
import { cleanText } from './markdown-files.ts';
import { guessLayout, type Layout, type Role, isEvident } from './table-layout.ts';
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
  /** How many of the other cells stood before the title, if any. */
  readonly titleAt?: number;
  /** What a card has fields for, and the indexes in `rest` of the cells that its note then need not repeat. */
  readonly card?: { readonly values: CardValues; readonly covered: readonly number[] };
}

export interface List {
  /** What stands above the table; empty: nothing. */
  readonly title: string;
  readonly items: readonly ListItem[];
  /** Sentences about what was left out, or read in a way that may surprise. */
  readonly remarks: readonly string[];
  /** The cells, if their layout was guessed. */
  readonly guessed?: ParsedRows;
}

/** A table that was copied from a chat may still stand in the marks for code. */
const unfenced = (text: string): string => /^\s*```\w*\n([^]*\n)```\s*$/.exec(text)?.[1] ?? text;

/** The cells of a file with a table. */
export const rowsOfFile = (source: string): ParsedRows =>
  parseRows(unfenced(cleanText(source)).replace(/^\s*\n/, ''));

/** What somebody copied: lines, or cells of a spreadsheet. */
export function listOfText(source: string): List {
  const text = unfenced(cleanText(source));
  // Tabs that only indent lines make no table.
  const hasCells = /[^\t\n]\t/.test(text);
  const table = parseRows(text, hasCells ? '\t' : undefined);
  const { rows } = table;
  const layout = guessLayout(rows);
  // One row is a list that lies on its side.
  if (hasCells && rows.length === 1 && !layout.roles.includes('skip')) return listOfLines(rows[0] ?? []);
  if (!hasCells && !(layout.header === 0 && rows.length > 1 && rows.every(row => row.length > 1)))
    return listOfLines(withoutMarkers(text.split('\n')));
  const list = { ...listOfRows(table, layout), ...(!isEvident(rows, layout) && { guessed: table }) };
  const above = rows.slice(0, layout.header + 1).map(textOfRow);
  return above.length === 0
    ? list
    : { ...list, remarks: [`Read as the header: ${examples(above)}.`, ...list.remarks] };
}

const listOfLines = (lines: readonly string[]): List => ({
  title: '',
  items: lines
    .filter(Boolean)
    .map(title => ({ title, group: '', rest: [], tags: [], people: [], places: undefined })),
  remarks: [],
});

const textOfRow = (row: readonly string[] = []): string => row.filter(Boolean).join(' ');

export function listOfRows({ rows, strayQuotes }: ParsedRows, layout = guessLayout(rows)): List {
  const names = rows[layout.header] ?? [];
  const skipped = new Set(layout.skipped);
  const body = rows.filter((_, at) => at > layout.header && !skipped.has(at));
  const remarks = [];
  if (skipped.size > 0)
    remarks.push(`Rows left out: ${examples(layout.skipped.map(at => textOfRow(rows[at])))}.`);
  if (strayQuotes.length > 0)
    remarks.push(`A quote that doesn’t enclose its cell was kept as text: ${examples(strayQuotes)}.`);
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
    title: rows.slice(0, Math.max(0, layout.header)).map(textOfRow).join(' '),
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
  // Spreadsheets write 4 as 4.0, and keyboards of East Asia as ４. 1.000 is ambiguous, and stays text.
  const [, digits] = /^(\d{1,9})(?:[.,]00?)?$/.exec((row[places] ?? '').normalize('NFKC')) ?? [];
  const amount = digits === undefined ? undefined : Number(digits);
  const others = columnsOf('title', 'field', 'note', 'group', 'places', ...valueRoles).filter(
    at => at !== title && at !== group && (at !== places || amount === undefined),
  );
  const titleAt = others.filter(at => at < title).length;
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
    ...(titleAt > 0 && { titleAt }),
    ...(cells.some(Boolean) && { card }),
  };
}

/** All of an item in one line, but for its places, which a sheet has. */
export const lineOf = ({ title, titleAt = 0, rest, group, tags, people }: ListItem): string =>
  [...rest.map(([, value]) => value).toSpliced(titleAt, 0, title), group, ...tags, ...people]
    .filter(Boolean)
    .join(', ');
/** All of an item in one line. */
export const answerOf = (item: ListItem): string =>
  item.places === undefined ? lineOf(item) : `${lineOf(item)}, ${String(item.places)}`;
/** What a card has no other place for. */
export const noteOf = ({ rest, places, placesName = '', card }: ListItem): string =>
  [
    ...(places === undefined ? [] : [[placesName, String(places)] as const]),
    ...rest.filter((_, at) => card?.covered.includes(at) !== true),
  ]
    .map(([name, value]) => (name === '' ? value : `${name}: ${value}`))
    .join('\n');
