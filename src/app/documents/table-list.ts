/** Reads a table's rows as items. It translates its remarks, so unlike list.ts it cannot run in a Worker. */
import { cardValues, readCardValues } from '../../workspace/model/card-values.ts';
import { cellReader, type CellReader } from './cell-values.ts';
import { guessLayout, type Layout, type Role } from './table-layout.ts';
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

/** As cards. */
export function listOfRows(table: ParsedRows, layout = guessLayout(table.rows)): List {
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
  const isMarkdown = isTodoist || names.join().startsWith('Column,Card,Note,Tags,People');
  const readRow = (row: readonly string[]): ListItem => ({
    ...itemOf(row, names, layout, readers),
    ...(isMarkdown && { isMarkdown }),
  });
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
