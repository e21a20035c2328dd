/** Reads a table's rows as items. It translates its remarks, so unlike list.ts it cannot run in a Worker. */
import { cardValues, readCardValues } from '../../workspace/model/card-values.ts';
import { comparableName, type Field } from '../../workspace/model/board-fields.ts';
import { cellLengthMax } from '../../workspace/model/cells.ts';
import type { DecimalMark } from '../../workspace/model/numbers.ts';
import { fieldColumnOf, type FieldColumn } from './field-columns.ts';
import { cellReader, type CellReader } from './cell-values.ts';
import { column, guessLayout, type Layout, type Role, type Rows } from './table-layout.ts';
import type { ParsedRows } from './table-rows.ts';
import { textOfRow, type List, type ListItem } from './list.ts';
import { listStrings } from './list-strings.ts';

/** What a table has beside its items. */
export function frameOf(
  { rows, strayQuotes }: ParsedRows,
  { header, skipped }: Layout,
): { title: string; remarks: string[] } {
  const remarks = [];
  if (skipped.length > 0) remarks.push(listStrings.rowsLeftOut(skipped.map(at => textOfRow(rows[at]))));
  if (strayQuotes.length > 0) remarks.push(listStrings.strayQuotes(strayQuotes));
  return { title: rows.slice(0, Math.max(0, header)).map(textOfRow).join(' '), remarks };
}

/** Spreadsheets write 4 as 4.0, and keyboards of East Asia as ４. 1.000 is ambiguous, and is not read. */
export function placesIn(cell = ''): number | undefined {
  const [, digits] = /^(\d{1,9})(?:[.,]00?)?$/.exec(cell.normalize('NFKC')) ?? [];
  return digits === undefined ? undefined : Number(digits);
}

/** What is known beside the cells. */
export interface CardTarget {
  /** Of the board that the cards are added to. */
  readonly fields?: readonly Field[] | undefined;
  readonly decimalMark?: DecimalMark | undefined;
}

/** The board's field of this name, be it its own or its title. */
export const namesakeIn = ({ fields = [] }: CardTarget, name = ''): Field | undefined =>
  fields.find(field => field.name !== '' && comparableName(field.name) === comparableName(name));

/** By column. One without a name, or with a text that no cell could hold, stays in the note. */
function fieldColumnsOf(names: readonly string[], body: Rows, layout: Layout, target: CardTarget) {
  const found = new Map<number, FieldColumn>();
  const filled = new Set<number>();
  for (const [at, role] of layout.roles.entries()) {
    const name = names[at] ?? '';
    if ((role !== 'field' && role !== 'places') || name === '') continue;
    const cells = column(body, at);
    if (cells.some(cell => cell.length > cellLengthMax)) continue;
    if (cells.length > 0) filled.add(at);
    const context = { ...target, answer: layout.readings?.[at], type: namesakeIn(target, name)?.type };
    found.set(at, fieldColumnOf(name, cells, context));
  }
  // Records keep a column that nobody has filled in yet. Other programs export dozens of those with their tasks.
  const keepsEmpty = filled.size > 0 && !layout.roles.includes('group');
  return new Map([...found].filter(([at]) => keepsEmpty || filled.has(at)));
}

/** As cards. `columns`: those that become fields. */
export function listOfRows(
  table: ParsedRows,
  layout = guessLayout(table.rows),
  target: CardTarget = table,
): List & { readonly columns: ReadonlyMap<number, FieldColumn> } {
  const { rows } = table;
  const names = rows[layout.header] ?? [];
  const skipped = new Set(layout.skipped);
  const body = rows.filter((_, at) => at > layout.header && !skipped.has(at));
  const { title, remarks } = frameOf(table, layout);
  const readers = new Map<number, CellReader>();
  for (const { key, type } of cardValues) {
    const at = layout.roles.indexOf(key);
    if (at < 0) continue;
    const cells = body.map(row => row[at] ?? '').filter(Boolean);
    const read = cellReader(type, cells);
    const unread = cells.filter(cell => read(cell) === undefined);
    if (unread.length > 0) remarks.push(listStrings.unclear[key](unread));
    readers.set(at, read);
  }
  const isTodoist = names[0] === 'TYPE' && names[1] === 'CONTENT';
  // Todoist and our own export write Markdown into their cells.
  const isMarkdown = isTodoist || names.toSpliced(1, 1).join().startsWith('Column,Note,Tags,People');
  const tasks = isTodoist ? body.filter(([type]) => type === 'task').map(row => row.with(0, '')) : body;
  const columns = fieldColumnsOf(names, tasks, layout, target);
  const undecided = [...columns].filter(([at, { doubt }]) => doubt && layout.readings?.[at] === undefined);
  if (undecided.length > 0)
    remarks.push(listStrings.keptAsText(undecided.map(([, { field }]) => field.name)));
  const fields = Array.from(columns.values(), ({ field }) => field);
  const readRow = (row: readonly string[]): ListItem => ({
    ...itemOf(row, names, layout, readers, columns),
    ...(isMarkdown && { isMarkdown }),
  });
  return {
    title,
    items: isTodoist ? todoistItems(body, readRow) : body.map(readRow),
    remarks,
    columns,
    ...(fields.length > 0 && { form: { fields, titleName: names[layout.roles.indexOf('title')] ?? '' } }),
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

/** `readers`: by column, for the fields that every card has. `fields`: the same for the board's own. */
function itemOf(
  row: readonly string[],
  names: readonly string[],
  { roles }: Layout,
  readers: ReadonlyMap<number, CellReader>,
  fields: ReadonlyMap<number, FieldColumn>,
): ListItem {
  const valueRoles = cardValues.map(({ key }) => key);
  const columnsOf = (...wanted: Role[]): number[] =>
    roles.flatMap((role, at) => (wanted.includes(role) && row[at] && !fields.has(at) ? [at] : []));
  const partsOf = (role: Role): string[] =>
    columnsOf(role).flatMap(at => row[at]?.split(/[,;|]/).flatMap(part => part.trim() || []) ?? []);
  const [title = -1] = [...columnsOf('title'), ...columnsOf('field', 'note'), ...columnsOf(...valueRoles)];
  const [group = -1] = columnsOf('group');
  const others = columnsOf('title', 'field', 'note', 'group', 'places', ...valueRoles).filter(
    at => at !== title && at !== group,
  );
  const cells = others.map(at => readers.get(at)?.(row[at] ?? ''));
  const card = {
    values: readCardValues(key => cells[others.indexOf(roles.indexOf(key))]?.value),
    covered: cells.flatMap((cell, at) => (cell?.isWhole === true ? [at] : [])),
  };
  const own = [...fields].flatMap(([at, { field, read }]) => {
    const value = row[at] ? read(row[at]) : undefined;
    return value === undefined ? [] : [[field.id, value] as const];
  });
  return {
    title: row[title] ?? '',
    group: row[group] ?? '',
    rest: others.map(at => [roles[at] === 'note' ? '' : (names[at] ?? ''), row[at] ?? '']),
    tags: partsOf('tags'),
    people: partsOf('people'),
    places: undefined,
    ...(own.length > 0 && { cells: Object.fromEntries(own) }),
    ...(cells.some(Boolean) && { card }),
  };
}
