/** Fields and cells as text, in the page's language. */
import { exactNumberOf } from '../../ui/format.ts';
import { nameOf } from '../../ui/names.ts';
import { today } from '../../ui/today.ts';
import { clockText, dayText, dayWithoutYear } from '../../ui/wall-dates.ts';
import { titleFieldId, type Field } from '../../workspace/model/board-fields.ts';
import {
  isPerson,
  textOfCell,
  type Cell,
  type CellValue,
  type FieldType,
} from '../../workspace/model/cells.ts';
import { readNumber, type DecimalMark } from '../../workspace/model/numbers.ts';
import { fieldStrings } from './field-strings.ts';
import { cellStrings } from './cell-strings.ts';

export function nameOfField({ id, name, label }: Field): string {
  if (name !== '') return name;
  if (label === undefined) return cellStrings.untitled;
  return id === titleFieldId ? cellStrings.title : fieldStrings.label(label);
}

const decimalMark = (): DecimalMark => (exactNumberOf(0.5).includes(',') ? ',' : '.');

/** In the page's locale, or else in the other way, since a number pad may have only one mark. */
export const typedNumber = (text: string): number | undefined =>
  readNumber(text, decimalMark()) ?? readNumber(text, decimalMark() === '.' ? ',' : '.');

function shortDay(day: string): string {
  const { date } = today();
  if (day === date) return cellStrings.today;
  return day.startsWith(date.slice(0, 4)) ? dayWithoutYear(day) : dayText(day);
}

/** `form`: a short date says "Today", and leaves out this year. */
export function cellText(type: FieldType, { value, fits }: Cell, form: 'short' | 'whole' = 'short'): string {
  if (value === true) return fieldStrings.isSet;
  if (typeof value === 'number') return exactNumberOf(value);
  if (isPerson(value)) return nameOf(value.name);
  if (type !== 'date' || !fits) return textOfCell(value);
  const [day = '', time] = textOfCell(value).split(' ');
  const shownDay = form === 'short' ? shortDay(day) : dayText(day);
  return time === undefined ? shownDay : `${shownDay} ${clockText(time)}`;
}

/** As a person would type it, and as a spreadsheet in this locale reads it. */
export function textToEdit(value: CellValue | undefined): string {
  if (value === undefined) return '';
  return typeof value === 'number' ? String(value).replace('.', decimalMark()) : textOfCell(value);
}
