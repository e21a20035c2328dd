/** Writes a spreadsheet's rows as a page with one table. */
import { literalText, literalInline } from '../../workspace/text/stored-text.ts';
import type { Layout, Rows } from './table-layout.ts';

const oneLine = (text: string): string => text.replace(/\s*[\r\n]\s*/g, ' ');

/** A pipe ends a cell even within an address, which `literalInline` leaves as it is. */
const cellOf = (text = ''): string => oneLine(text).split('|').map(literalInline).join('\\|');

const rowOf = (cells: readonly string[]): string => `| ${cells.join(' | ')} |\n`;

/** Rows above the header become paragraphs. */
export function tablePage(rows: Rows, { header, roles, skipped }: Layout): string {
  const columns = [...roles.keys()].filter(at => roles[at] !== 'skip');
  const lineOf = (row: readonly string[] = []): string => rowOf(columns.map(at => cellOf(row[at])));
  const leftOut = new Set(skipped);
  const above = rows.slice(0, Math.max(0, header));
  return [
    ...above.map(row => `${literalText(oneLine(row.filter(Boolean).join(' ')))}\n\n`),
    lineOf(rows[header]),
    rowOf(columns.map(() => '---')),
    ...rows.filter((_, at) => at > header && !leftOut.has(at)).map(lineOf),
  ].join('');
}
