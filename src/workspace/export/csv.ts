/** A table as CSV. A cell that a spreadsheet would take for a formula is escaped. */
import papaparse from 'papaparse';
import { textOf, type Cell, type Table } from './tables.ts';

/**
 * What a spreadsheet takes for the beginning of a formula, in any script, or skips on the way to one
 * (OWASP, "CSV Injection").
 */
export const formulaStart = /^[=+\-@\t\r\n\uff0b\uff0d\uff1d\uff20]/;

const forPrograms = (cell: Cell): string | number => (typeof cell === 'number' ? cell : textOf(cell));

/** Where spreadsheets split at `;` or a tab, `a;=1+1` without quotes would become a formula. */
const needsQuotes = (cell: unknown): boolean => typeof cell === 'string' && /[;\t]/.test(cell);

export function csvOf({ head, rows }: Table): string {
  const data = [head, ...rows].map(row => row.map(forPrograms));
  return `${papaparse.unparse(data, { escapeFormulae: formulaStart, quotes: needsQuotes })}\r\n`;
}
