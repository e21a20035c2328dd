/**
 * Lists from spreadsheets, mails and other programs, as what a board, a poll or a booking sheet has:
 * one item a row.
 *
 * Which sign separates cells depends on the language of the computer that wrote them: where a comma
 * is in 3,50 it is a semicolon. So the sign is found out by how evenly it divides the rows, with the
 * comma as the last guess. Above the names of the columns people write a title, and programs `sep=;`.
 */
import Papa from 'papaparse';
import { cleanText } from './markdown-files.ts';

/** A longer table in a file is refused. */
export const rowsMax = 10_000;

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
}

export interface List {
  /** What stands above the table; empty: nothing. */
  readonly title: string;
  readonly items: readonly ListItem[];
}

/** What the columns of others are called that mean something here. */
const roles = {
  title:
    /^(?:title|name|card|task(?: name)?|card(?: name| title)?|summary|subject|item|option|answer|slot|what|issue|titel|aufgabe|betreff|bezeichnung|was|titre|nom|tâche|título|titulo|nombre|tarea|nome|titolo|attività|naam|taak|nazwa|название|задача|имя|名前|タイトル|标题|名称|任务)$/i,
  group:
    /^(?:status|state|column|list(?: name)?|stage|section(?:\/column)?|bucket(?: name)?|spalte|liste|statut|état|colonne|estado|columna|stato|colonna|kolom|状态|ステータス|статус)$/i,
  tags: /^(?:tags?|labels?|categor(?:y|ies)|schlagw(?:o|ö)rte?r?|étiquettes?|etiquetas?|etichette?|标签|タグ|метки)$/i,
  people:
    /^(?:people|members?|assign(?:ees?|ed to)|owner|zuständig|personen|assignés?|responsables?|assegnatari|toegewezen aan|担当者|负责人|исполнитель)$/i,
  note: /^(?:notes?|descriptions?|details|body|content|notiz(?:en)?|beschreibung|remarques?|notas?|descripción|descrição|descrizione|notitie|メモ|説明|备注|描述|описание|заметка)$/i,
  places:
    /^(?:places|seats|spots|capacity|quantity|amount|count|plätze|anzahl|menge|places disponibles|quantité|plazas|cantidad|posti|quantità|plaatsen|aantal|места|количество|数量|人数)$/i,
} as const;
type Role = keyof typeof roles;

const separators = ['\t', ';', '|', ','];
/** A number or a date: what a column's name is not. */
const isValue = (cell: string): boolean => /\d/.test(cell) && /^[\d\s.,:;/%€$£+()-]+$/.test(cell);

/** A sign that keeps spreadsheets from computing what somebody wrote: our own exports have it. */
const guardedFormula = /^'(?=[=+\-@\t\r\n\uff0b\uff0d\uff1d\uff20])/;

const partsOf = (cell = ''): readonly string[] =>
  cell
    .split(/[,;|]/)
    .map(part => part.trim())
    .filter(Boolean);

/** The rows of a table, without those that have nothing in them. */
function rowsOf(text: string): string[][] {
  const [, said] = /^sep=(.)\n/i.exec(text) ?? [];
  const { data } = Papa.parse<string[]>(said === undefined ? text : text.slice(6), {
    delimiter: said ?? '',
    delimitersToGuess: separators,
    newline: '\n',
    skipEmptyLines: 'greedy',
  });
  return data.map(row => row.map(cell => cell.trim().replace(guardedFormula, '')));
}

/** A table that was copied from a chat may still stand in the marks for code. */
const unfenced = (text: string): string => /^\s*```\w*\n([^]*\n)```\s*$/.exec(text)?.[1] ?? text;

/** How many of these cells are names of columns that mean something here. */
const rolesIn = (cells: readonly string[] = []): number =>
  cells.filter(name => Object.values(roles).some(role => role.test(name))).length;

/** A file with a table. */
export function listOfTable(source: string): List {
  const rows = rowsOf(unfenced(cleanText(source)).replace(/^\s*\n/, ''));
  const width = Math.max(0, ...rows.slice(0, 100).map(row => row.filter(Boolean).length));
  // A title above the table has no second cell.
  let above = 0;
  while (width > 1 && above < rows.length - 1 && (rows[above] ?? []).filter(Boolean).length < 2) above++;
  // Nor is a row of groups above the names of the columns an item.
  if (rolesIn(rows[above]) === 0 && rolesIn(rows[above + 1]) > 1) above++;
  const title = rows
    .slice(0, above)
    .map(row => row.filter(Boolean).join(' '))
    .join(' ');
  return { title, items: itemsOf(rows.slice(above)) };
}

/** What somebody copied: lines, or cells of a spreadsheet. */
export function listOfText(source: string): List {
  const text = unfenced(cleanText(source));
  if (text.includes('\t')) {
    const rows = rowsOf(text);
    const [only = []] = rows;
    // One row is a list that lies on its side.
    return { title: '', items: rows.length === 1 ? only.filter(Boolean).map(itemOf) : itemsOf(rows) };
  }
  const lines = text.split('\n').map(lineItem).filter(Boolean);
  const rows = rowsOf(text);
  const isTable = rows.length > 1 && rows.every(row => row.length > 1) && hasNames(rows);
  return { title: '', items: isTable ? itemsOf(rows) : lines.map(itemOf) };
}

/** A line without the mark of a list. */
const lineItem = (line: string): string =>
  line.replace(/^\s*(?:(?:[-*+•◦▪·–]|\d{1,3}[.)])\s+)?(?:\[[ xX]?\]\s+)?/u, '').trim();

const itemOf = (title: string): ListItem => ({
  title,
  group: '',
  rest: [],
  tags: [],
  people: [],
  places: undefined,
});

/** Whether the first row has the names of the columns. */
function hasNames([names = [], ...rows]: readonly (readonly string[])[]): boolean {
  if (names.some(isValue)) return false;
  const known = rolesIn(names);
  // A table without a row has only its names.
  if (rows.length === 0) return known > 1;
  if (known > 0) return true;
  // A column of numbers below a word.
  return names.some((name, at) => name !== '' && rows.every(row => isValue(row[at] ?? '')));
}

function itemsOf(rows: readonly (readonly string[])[]): readonly ListItem[] {
  const named = hasNames(rows);
  const names = named ? (rows[0] ?? []) : [];
  const columnOf = (role: Role): number => names.findIndex(name => roles[role].test(name));
  const [group, tags, people, places] = [
    columnOf('group'),
    columnOf('tags'),
    columnOf('people'),
    columnOf('places'),
  ];
  const [titled, note] = [columnOf('title'), columnOf('note')];
  return (named ? rows.slice(1) : rows).flatMap((row): ListItem[] => {
    const own = (at: number): boolean =>
      (row[at] ?? '') !== '' && ![group, tags, people, places].includes(at);
    const title = own(titled) ? titled : row.findIndex((_, at) => own(at));
    // Spreadsheets write 4 as 4.0, and keyboards of East Asia as ４.
    const [, digits] = /^(\d{1,6})(?:[.,]0+)?$/.exec((row[places] ?? '').normalize('NFKC')) ?? [];
    const amount = digits === undefined ? undefined : Number(digits);
    const rest = row.flatMap((value, at) => {
      const isSaid = [title, group, tags, people].includes(at) || (at === places && amount !== undefined);
      return isSaid || value === '' ? [] : [[at === note ? '' : (names[at] ?? ''), value] as const];
    });
    return [
      {
        title: row[title] ?? '',
        group: row[group] ?? '',
        rest,
        tags: partsOf(row[tags]),
        people: partsOf(row[people]),
        places: amount,
        ...(amount === undefined ? {} : { placesName: names[places] ?? '' }),
      },
    ];
  });
}

/** All of an item in one line, but for its places, which a sheet has. */
export const lineOf = ({ title, rest, group, tags, people }: ListItem): string =>
  [title, ...rest.map(([, value]) => value), group, ...tags, ...people].filter(Boolean).join(', ');
/** All of an item in one line. */
export const answerOf = (item: ListItem): string =>
  item.places === undefined ? lineOf(item) : `${lineOf(item)}, ${String(item.places)}`;
/** What a card has no other place for. */
export const noteOf = ({ rest, places, placesName = '' }: ListItem): string =>
  [...(places === undefined ? [] : [[placesName, String(places)] as const]), ...rest]
    .map(([name, value]) => (name === '' ? value : `${name}: ${value}`))
    .join('\n');
