/** A table as CSV. A cell that a spreadsheet would take for a formula is escaped. */
import papaparse from 'papaparse';
import type { Cell, Table } from './tables.ts';

/**
 * What a spreadsheet takes for the beginning of a formula, in any script, or skips on the way to one
 * (OWASP, "CSV Injection").
 */
const formula = /^[=+\-@\t\r\n\uff0b\uff0d\uff1d\uff20]/;

const forPrograms = (cell: Cell): string | number =>
  cell instanceof Date ? cell.toISOString() : (cell ?? '');

/** Where spreadsheets split at `;` or a tab, `a;=1+1` without quotes would become a formula. */
const needsQuotes = (cell: unknown): boolean => typeof cell === 'string' && /[;\t]/.test(cell);

export function csvOf({ head, rows }: Table): string {
  const data = [head, ...rows].map(row => row.map(forPrograms));
  return `${papaparse.unparse(data, { escapeFormulae: formula, quotes: needsQuotes })}\r\n`;
}
