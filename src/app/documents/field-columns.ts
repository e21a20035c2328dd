/**
 * Decides what type of field a table's column becomes. It becomes numbers or dates only if all its cells agree on one
 * reading. Otherwise the person is asked, and without an answer it stays text.
 */
import { titleLengthMax } from '../../base/values.ts';
import { newFieldId, type FieldDefinition } from '../../workspace/model/board-fields.ts';
import { isFileAddress, readTick, type CellValue, type FieldType } from '../../workspace/model/cells.ts';
import { readNumber, type DecimalMark } from '../../workspace/model/numbers.ts';
import { readMoment } from './cell-values.ts';
import type { ColumnReading } from './table-layout.ts';

type Read = (cell: string) => CellValue | undefined;
type Typed = Exclude<ColumnReading, 'text'>;

const readers: Readonly<Record<Typed, Read>> = {
  point: cell => readNumber(cell, '.'),
  comma: cell => readNumber(cell, ','),
  'day-first': cell => readMoment(cell, 'day-first'),
  'month-first': cell => readMoment(cell, 'month-first'),
};
const rivals: readonly (readonly [Typed, Typed])[] = [
  ['point', 'comma'],
  ['day-first', 'month-first'],
];

/** Reading a date takes long, so a column is first tried by this many cells. */
const sampleCells = 40;
/** With a smaller share of numbers or dates, a column is text without a question. */
const askedShareMin = 0.5;
const choicesMax = 12;

/** A postcode, an account or a telephone number. */
const code = /^(?:0\d+|\d{16,}|\+\d{7,})$/;
/** It may be a version or a section. */
const looseDate = /^(?:\d\.\d\d?|\d\d\.\d)\.\d\d$/;

/** What the cells leave open. */
export interface Doubt {
  /** A cell that has two readings, or does not agree with the others. */
  readonly cell: string;
  readonly readings: readonly Typed[];
  /** Every reading fits every cell, so none can be suggested. */
  readonly isTie: boolean;
}

export interface FieldColumn {
  readonly field: FieldDefinition;
  /** A cell that does not fit stays text. */
  readonly read: Read;
  readonly doubt?: Doubt | undefined;
}

export interface ColumnContext {
  readonly answer?: ColumnReading | undefined;
  /** The type of the field that the column will be added to. */
  readonly type?: FieldType | undefined;
  /** The file says which it uses, as a workbook does. */
  readonly decimalMark?: DecimalMark | undefined;
}

/** Undefined if too few cells have either reading. */
function weigh(
  cells: readonly string[],
  pair: readonly [Typed, Typed],
  preferred?: Typed,
): Typed | Doubt | undefined {
  const isRead = (cell: string): boolean => pair.some(reading => readers[reading](cell) !== undefined);
  const sample = cells.slice(0, sampleCells);
  if (sample.filter(isRead).length < askedShareMin * sample.length) return undefined;
  const [first = [], second = []] = pair.map(reading => cells.map(readers[reading]));
  const [firstMisses = 0, secondMisses = 0] = [first, second].map(
    all => all.filter(one => one === undefined).length,
  );
  const [best, values] = firstMisses <= secondMisses ? [pair[0], first] : [pair[1], second];
  const differing = cells.find((_, at) => first[at] !== second[at]);
  if (firstMisses + secondMisses === 0 && differing !== undefined)
    return preferred && pair.includes(preferred)
      ? preferred
      : { cell: differing, readings: pair, isTie: true };
  const unread = cells.filter((cell, at) => values[at] === undefined || looseDate.test(cell));
  const [cell] = unread;
  // Plots or sections such as 1.1 and 1.10 would become one.
  const fractions = values.filter((_, at) => /^\d+\.\d*[1-9]0*$/.test(cells[at] ?? ''));
  if (best === 'point' && new Set(fractions).size < fractions.length) return undefined;
  if (cell === undefined) return best;
  if (unread.some(one => code.test(one))) return undefined;
  // The other reading is offered only if some cell has it.
  const readings = pair.filter(
    one =>
      one === best ||
      (one === pair[0] ? first : second).some((value, at) => value !== undefined && value !== values[at]),
  );
  return { cell, readings, isTie: false };
}

/** One word for yes and one for no. `x` and `y`, or `N` alone, mean something else, and 0 and 1 are numbers. */
function areTicks(cells: readonly string[]): boolean {
  const words = [...new Set(cells.map(cell => cell.toLowerCase()))];
  const ticks = words.map(readTick);
  if (ticks.includes(undefined) || new Set(ticks).size < words.length) return false;
  return (
    !words.some(word => /\d/.test(word)) && (ticks.includes(true) || words.some(word => word.length > 1))
  );
}

/** As a page links to a picture or a file. */
function readFile(cell: string): CellValue | undefined {
  const [, name = '', address] = /^!?\[((?:\\.|[^[\]\\])*)\]\((\S+)\)$/.exec(cell) ?? [];
  return isFileAddress(address) ? { name: name.replace(/\\(.)/g, '$1'), address } : undefined;
}

/** `cells`: those that are not empty. */
export function fieldColumnOf(
  name: string,
  cells: readonly string[],
  context: ColumnContext = {},
): FieldColumn {
  const { answer, decimalMark, type: wanted } = context;
  const distinct = [...new Set(cells)];
  const column = (type: FieldType, read: Read, more?: Partial<FieldDefinition>): FieldColumn => ({
    field: { id: newFieldId(), name, type, ...more },
    read,
  });
  const text = (): FieldColumn => column('text', cell => cell);
  if (cells.length === 0 || wanted === 'text' || wanted === 'choice' || wanted === 'person') return text();
  if (areTicks(distinct)) return column('checkbox', cell => readTick(cell) === true || undefined);
  if (distinct.every(readFile)) return column('file', readFile);
  for (const pair of rivals) {
    const outcome = weigh(distinct, pair, decimalMark && (decimalMark === '.' ? 'point' : 'comma'));
    if (outcome === undefined) continue;
    const doubt = typeof outcome === 'string' ? undefined : outcome;
    const reading = typeof outcome === 'string' ? outcome : pair.find(one => one === answer);
    if (reading === undefined) return { ...text(), doubt };
    const read: Read = cell => readers[reading](cell) ?? cell;
    if (pair.includes('point')) return { ...column('number', read), doubt };
    return { ...column('date', read, { hasTime: distinct.some(cell => /\d:\d\d/.test(cell)) }), doubt };
  }
  const isChoice =
    distinct.length <= choicesMax &&
    cells.length >= 2 * distinct.length &&
    distinct.every(cell => cell.length <= titleLengthMax && !cell.includes('\n') && !code.test(cell));
  return isChoice ? column('choice', cell => cell, { choices: distinct }) : text();
}
