/** Guesses which row of a table is its header, which rows are no items, and what each column means. */
import { mapCardValues } from '../../workspace/model/card-values.ts';
import { slotRoleOfName } from './slot-table/column-names.ts';
import type { OrSlotValueKey } from '../../services/bookings/slot-values.ts';
import { readTick } from '../../workspace/model/cells.ts';

export type Rows = readonly (readonly string[])[];

/** `field`: one of a board's own fields. `skip`: left out. */
export type Role = OrSlotValueKey<keyof typeof names | 'date' | 'start' | 'end' | 'field' | 'skip'>;

export interface Layout {
  /** The index of the header row, or -1. The rows above it are the table's title. */
  readonly header: number;
  /** By column. */
  readonly roles: readonly Role[];
  /** The indexes of rows below the header that are no items: units, totals, the header again. */
  readonly skipped: readonly number[];
  /** It stays a table, on a page of its own, instead of becoming items. */
  readonly isPage?: boolean;
  /** The person's answers, where dates or hours could mean two things. */
  readonly order?: 'day-first' | 'month-first';
  readonly half?: 'am' | 'pm';
  /** By column: the person's answer, where a field's cells do not agree on one reading. */
  readonly readings?: Readonly<Record<number, ColumnReading | undefined>>;
}

/** Numbers by their decimal mark, or dates by their order. */
export type ColumnReading = 'text' | 'point' | 'comma' | 'day-first' | 'month-first';

/** A title may take this many rows above the header. */
export const headerRowMax = 10;
const sampleRows = 200;

/** What other programs call the columns that mean something here. */
const names = {
  title:
    /^(?:title|name|card|task(?: name)?|card(?: name| title)?|summary|subject|item|option|answer|slot|what|issue|task content|titel|aufgabe|betreff|bezeichnung|was|titre|nom|tâche|título|titulo|nombre|tarea|nome|titolo|attività|naam|taak|nazwa|название|задача|имя|名前|タイトル|标题|名称|任务)$/i,
  group:
    /^(?:status|state|column|list(?: name)?|stage|section(?:\/column)?|bucket(?: name)?|spalte|liste|statut|état|colonne|estado|columna|stato|colonna|kolom|状态|ステータス|статус)$/i,
  tags: /^(?:tags?|labels?|categor(?:y|ies)|schlagw(?:o|ö)rte?r?|étiquettes?|etiquetas?|etichette?|标签|タグ|метки)$/i,
  people:
    /^(?:people|members?|assign(?:ees?|ed to)|owner|zuständig|personen|assignés?|responsables?|assegnatari|toegewezen aan|担当者|负责人|исполнитель)$/i,
  note: /^(?:notes?|descriptions?|details|body|content|notiz(?:en)?|beschreibung|remarques?|notas?|descripción|descrição|descrizione|notitie|メモ|説明|备注|描述|описание|заметка)$/i,
  places:
    /^(?:places|seats|spots|capacity|quantity|amount|count|plätze|anzahl|menge|places disponibles|quantité|plazas|cantidad|posti|quantità|plaatsen|aantal|места|количество|数量|人数)$/i,
  ...mapCardValues('key', ({ columnNames }) => columnNames),
} as const;

/** Columns that are common, and never the title. */
const otherNames =
  /^(?:#|(?:.+[ _])?id|key|n[or]\.?|pos\.?|type|typ|tipo|kind|priority|priorität|date|day|time|zeit|uhrzeit|datum|fecha|due(?: date)?|price|preis|prix|precio|done|remarks?|comments?|bemerkung(?:en)?|commentaires?|observaciones)$/i;
const totalNames =
  /^(?:(?:grand |sub-? ?)?totals?|total général|sous-total|sum|(?:zwischen|gesamt)?summe|(?:ins)?gesamt|ergebnis|somme|suma|totale|totaal|razem|итого|всего|合計|合计|总计)(?: ?\(.*\))? ?:?$/i;
const unit =
  /^(?:[-–]|[([].{1,20}[)\]]|(?:in )?(?:[%€$£¥]|eur|usd|gbp|chf|[kmc]?[gml]|h|min|pcs\.?|stk\.?|stück|°[cf]))$/i;
const bullet = /^[-*+•◦▪·–§o\uf0a7\uf0b7]$/u;
const identifier = /^(?:[A-Z]{1,8}-?\d+|[\da-f-]{16,})$/;

export const roleOfName = (name: string): Role | undefined =>
  (Object.keys(names) as (keyof typeof names)[]).find(role => names[role].test(name));
export const isKnown = (name: string): boolean =>
  (roleOfName(name) ?? slotRoleOfName(name)) !== undefined || otherNames.test(name);
/** A number, an amount or a date. */
export const isValue = (cell: string): boolean =>
  /\p{Nd}/u.test(cell) &&
  /^[\p{Nd}\s.,:;/%€$£¥'’+()−-]+$/u.test(
    cell.replace(/\b(?:[A-Z]{3}|kg|h)\b/, '').replace(/(?<=\d)\s?(?:[ap]\.?m\b\.?|uhr|h|to|–)/gi, ''),
  );

const filled = (row: readonly string[] = []): string[] => row.filter(Boolean);
export const column = (rows: Rows, at: number): string[] => filled(rows.map(row => row[at] ?? ''));
export const mostly = (cells: readonly string[], test: (cell: string) => boolean): boolean =>
  cells.length > 0 && cells.filter(test).length >= 0.75 * cells.length;

/** How much the row looks like the header of the rows below it; 0: not at all. */
function headerScore(row: readonly string[], below: Rows): number {
  // "Owner" above "Member" is a value like it.
  const known = row.filter((name, at) => isKnown(name) && !mostly(column(below, at), isKnown)).length;
  if (below.length === 0) return known > 1 ? known : 0;
  // Years may name columns.
  if (row.some(cell => isValue(cell) && !(known > 0 && /^(?:19|20)\d\d$/.test(cell)))) return 0;
  const isAboveValues = row.some((name, at) => name !== '' && mostly(column(below, at), isValue));
  return known + (isAboveValues ? 0.5 : 0);
}

function guessHeader(rows: Rows): number {
  const sample = rows.slice(0, sampleRows);
  const width = Math.max(0, ...sample.map(row => filled(row).length));
  let [header, best] = [-1, 0];
  for (const [at, row] of sample.slice(0, headerRowMax).entries()) {
    const cells = filled(row).length;
    if (cells < 2 && (width > 1 || at > 0)) continue;
    const score = headerScore(row, sample.slice(at + 1));
    // Only several known names outweigh a full row above them, which may be an item.
    const isBelowTitle = score >= 2 || sample.slice(0, at).every(above => filled(above).length < cells);
    if (isBelowTitle && score > best && (best < 1 || score >= 2 * best)) [header, best] = [at, score];
  }
  return header;
}

function guessSkipped(rows: Rows, header: number): number[] {
  const head = rows[header]?.join('\t');
  return rows.flatMap((row, at) => {
    if (at <= header) return [];
    const [label = '', ...others] = filled(row);
    const isUnits = header >= 0 && at === header + 1 && filled(row).every(cell => unit.test(cell));
    const isTotal = totalNames.test(label) && others.length > 0 && others.every(isValue);
    return isUnits || isTotal || row.join('\t') === head ? [at] : [];
  });
}

function guessRoles(head: readonly string[], body: Rows, width: number): Role[] {
  const columns = Array.from({ length: width }, (_, at) => column(body, at));
  const roles: Role[] = [];
  for (const [at, cells] of columns.entries()) {
    const named = roleOfName(head[at] ?? '');
    const isMarks =
      at === 0 &&
      width > 1 &&
      !head[at] &&
      cells.length > 0 &&
      cells.every((cell, n) => bullet.test(cell) || cell.replace(/\)$/, '.') === `${String(n + 1)}.`);
    // Jira writes a column for each label.
    const isTaken = named !== undefined && named !== 'tags' && named !== 'people' && roles.includes(named);
    roles.push(isMarks ? 'skip' : named === undefined || isTaken ? 'field' : named);
  }
  if (roles.includes('title')) return roles;
  const fitness = columns.map((cells, at): number => {
    if (roles[at] !== 'field' && roles[at] !== 'note') return 0;
    if (/^content$/i.test(head[at] ?? '')) return 5;
    if (cells.length === 0) return 0;
    const isData = (cell: string): boolean =>
      isValue(cell) || identifier.test(cell) || readTick(cell) !== undefined;
    if (otherNames.test(head[at] ?? '') || mostly(cells, isData)) return 1;
    // A type repeats, and an occasional remark is mostly empty.
    if (2 * new Set(cells).size <= body.length) return 2;
    return roles[at] === 'note' ? 3 : 4;
  });
  const best = Math.max(0, ...fitness);
  return best === 0 ? roles : roles.with(fitness.indexOf(best), 'title');
}

/** `header`: the header row, if the person has chosen it. */
export function guessLayout(rows: Rows, header = guessHeader(rows)): Layout {
  const skipped = guessSkipped(rows, header);
  const body = rows.slice(0, sampleRows).filter((_, at) => at > header && !skipped.includes(at));
  const width = rows.reduce((most, row) => Math.max(most, row.findLastIndex(Boolean) + 1), 0);
  return { header, skipped, roles: guessRoles(rows[header] ?? [], body, width) };
}

/**
 * Whether the layout needs no guessing: the first row names what each column means, and all other rows are
 * items.
 */
export function isEvident(rows: Rows, { header, roles, skipped }: Layout): boolean {
  const isNamed = roles.every(
    (role, at) => role === roleOfName(rows[0]?.[at] ?? '') || column(rows, at).length === 0,
  );
  return rows.length === 0 || (header === 0 && skipped.length === 0 && isNamed && roles.includes('title'));
}
