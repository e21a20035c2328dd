/** Reads a table as the slots of a sheet, or the answers of a poll. Whatever is not imported is reported. */
import { datedTitle, identityOf } from '../../../base/time-span.ts';
import { cleanTitle } from '../../../base/values.ts';
import { DateError } from '../dates/series.ts';
import { plainItem, type List, type ListItem } from '../list.ts';
import { column, type Layout, type Role, type Rows } from '../table-layout.ts';
import type { Question, TableReader } from '../table-reader.ts';
import type { ParsedRows } from '../table-rows.ts';
import { guessSlotLayout, roleByName } from './layout.ts';
import { TableTimes, type TimeCells } from './times.ts';
import { strings } from './strings.ts';
import { frameOf, placesIn } from '../table-list.ts';
import { mapSlotValues, readSlotValues, type SlotValues } from '../../../services/bookings/slot-values.ts';
import { fieldStrings } from '../field-strings.ts';
import { viewerZone } from '../../../ui/today.ts';

const problemsShownMax = 5;

interface SlotCells extends TimeCells {
  /** As the preview counts. */
  readonly number: number;
  readonly title: string;
  readonly places: string;
  readonly slot: SlotValues;
}

function cellsOf(rows: Rows, { header, roles, skipped }: Layout): SlotCells[] {
  const leftOut = new Set(skipped);
  return rows.flatMap((row, at) => {
    if (at <= header || leftOut.has(at)) return [];
    const of = (role: Role): string =>
      row.filter((cell, index) => cell !== '' && roles[index] === role).join(', ');
    return {
      number: at + 1,
      title: of('title'),
      date: of('date'),
      start: of('start'),
      end: of('end'),
      places: of('places'),
      slot: readSlotValues(key => of(key as Role)),
    };
  });
}

/** Returns a sentence if the row cannot be read. */
function itemOf(cells: SlotCells, times: TableTimes): ListItem | string {
  const places = placesIn(cells.places);
  if (places === undefined && cells.places !== '') return strings.errors.places(cells.places);
  const hours = [cells.start, cells.end].filter(Boolean).join('–');
  // A number of places distinguishes an undated job from a footnote.
  if (!times.hasDays || (cells.date + hours === '' && places !== undefined)) {
    const title = [cells.title, hours].filter(Boolean).join(', ');
    return title === '' ? strings.errors.noTitle : { ...plainItem(title), places, slot: cells.slot };
  }
  try {
    const when = { ...times.spanOf(cells), label: cleanTitle(cells.title) };
    return { ...plainItem(datedTitle(when)), places, when, slot: cells.slot };
  } catch (error) {
    if (error instanceof DateError) return error.message;
    throw error;
  }
}

function questionsOf({ openDate, openHours }: TableTimes): Question[] {
  const questions: Question[] = [];
  if (openDate !== undefined)
    questions.push({ key: 'order', text: strings.whichOrder(openDate), choices: strings.orders });
  if (openHours !== undefined)
    questions.push({ key: 'half', text: strings.whichHalf(openHours), choices: strings.halves });
  return questions;
}

function readSlots(table: ParsedRows, layout: Layout, zone: string): List & { questions: Question[] } {
  const { rows } = table;
  const all = cellsOf(rows, layout);
  const times = new TableTimes(all, zone, layout);
  const items: ListItem[] = [];
  const problems: string[] = [];
  const cut: string[] = [];
  /** By identity: the row that has it. A sheet would show two such slots as one. */
  const seen = new Map<string, number>();
  for (const cells of all) {
    const leaveOut = (why: string): number => problems.push(`${strings.leftOut(cells.number)} ${why}`);
    const item = itemOf(cells, times);
    if (typeof item === 'string') {
      leaveOut(item);
      continue;
    }
    const identity = item.when ? identityOf(item.when) : String(cells.number);
    const twin = seen.get(identity);
    if (twin === undefined) items.push(item);
    else leaveOut(strings.errors.twice(twin));
    seen.set(identity, twin ?? cells.number);
    if (item.when && !item.title.startsWith(item.when.label)) cut.push(cells.title);
  }
  const body = rows.slice(layout.header + 1);
  const unmapped = layout.roles.flatMap((role, at) =>
    role === 'skip' && column(body, at).length > 0
      ? (rows[layout.header]?.[at] ?? '') || strings.column(at + 1)
      : [],
  );
  const { title, remarks } = frameOf(table, layout);
  if (body.length === 0) remarks.push(strings.onlyHeader);
  if (unmapped.length > 0) remarks.push(strings.unmapped(unmapped));
  if (cut.length > 0) remarks.push(strings.cut(cut));
  remarks.push(...problems.slice(0, problemsShownMax));
  if (problems.length > problemsShownMax)
    remarks.push(strings.moreLeftOut(problems.length - problemsShownMax));
  for (const key of times.assumed) remarks.push(strings.assumed[key]);
  return { title, items, remarks, questions: questionsOf(times) };
}

export function slotReader(kind: 'bookings' | 'poll', zone = viewerZone()): TableReader {
  const { places: _, ...pollRoles } = strings.roles;
  const { skip, ...named } = strings.roles;
  const sheetRoles = { ...named, ...mapSlotValues('key', ({ label }) => fieldStrings.label(label)), skip };
  /** A layout is of one table, and the preview asks on each render. */
  const reviews = new WeakMap<Layout, ReturnType<typeof readSlots>>();
  const review = (rows: Rows, layout: Layout) => {
    const result = reviews.get(layout) ?? readSlots({ rows, strayQuotes: [] }, layout, zone);
    reviews.set(layout, result);
    return result;
  };
  return {
    roles: kind === 'poll' ? pollRoles : sheetRoles,
    singleRoles: ['date', 'start', 'places'],
    spareRole: 'skip',
    guess: (rows, header) => guessSlotLayout(rows, kind === 'bookings', header),
    isEvident(rows, layout) {
      const isNamed = layout.roles.every((role, at) => role === 'skip' || role === roleByName(rows[0]?.[at]));
      const { remarks, questions } = review(rows, layout);
      return layout.header === 0 && isNamed && remarks.length + questions.length === 0;
    },
    read: (table, layout) =>
      table.strayQuotes.length > 0 ? readSlots(table, layout, zone) : review(table.rows, layout),
    review,
  };
}
