/**
 * Reads the values of a document in the form that the screens need. Its authors may have written
 * anything.
 */
import { plainLine } from './plain-line.ts';

/** A title, the name of a column, or an answer: one line, in UTF-16 units. */
export const titleLengthMax = 200;

/** One line without control characters, which could make one name read as another. */
export function cleanTitle(value: unknown): string {
  if (typeof value !== 'string') return '';
  const clean = plainLine(value.slice(0, 4 * titleLengthMax).replace(/[\t\n\r]+/g, ' '));
  return clean.length <= titleLengthMax
    ? clean
    : clean.slice(0, titleLengthMax).replace(/[\ud800-\udbff]$/, '');
}

/** Text of several lines. */
export function textValue(value: unknown, lengthMax: number): string {
  return typeof value === 'string' ? value.slice(0, lengthMax) : '';
}

/** An id as text, for keys. */
export function keyOf(id: { readonly replicaId: string; readonly counter: number }): string {
  return `${id.replicaId}.${String(id.counter)}`;
}
