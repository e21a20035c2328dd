/**
 * Splits CSV and its relatives into cells. The separator depends on the locale of the program that
 * wrote the file, so it is the one that divides the rows most evenly, with the comma as the last guess.
 */
import Papa from 'papaparse';
import type { DecimalMark } from '../../workspace/model/numbers.ts';
import { isKnown, roleOfName, type Rows } from './table-layout.ts';

export interface ParsedRows {
  /** Without empty rows. */
  readonly rows: Rows;
  /** Cells that open a quote and do not close it at their end. Their quotes are kept as text. */
  readonly strayQuotes: readonly string[];
  /** If the file says which its numbers have. */
  readonly decimalMark?: DecimalMark;
}

const separators = ['\t', ';', '|', ','];
const sampleRows = 50;
/** Keeps spreadsheets from computing what somebody wrote: our own exports have it. */
const guardedFormula = /^'(?=[=+\-@\t\r\n\uff0b\uff0d\uff1d\uff20])/;
export const withoutFormulaGuard = (cell: string): string => cell.replace(guardedFormula, '');

function parse(text: string, delimiter: string, preview: number): ParsedRows {
  const options = { delimiter, newline: '\n', skipEmptyLines: 'greedy', preview } as const;
  let result = Papa.parse<string[]>(text, options);
  const strayQuotes: string[] = [];
  if (result.errors.length > 0) {
    // Papa Parse reads on to the next quote, which may be many rows below.
    const ends = `\\u{${delimiter.charCodeAt(0).toString(16)}}\\n`;
    const quoted = new RegExp(
      `(?<=^|[${ends}])(?:"[^"]*(?:""[^"]*)*" *(?=[${ends}]|$)|("[^${ends}]*))`,
      'gu',
    );
    const repaired = text.replace(quoted, (cell, stray: string | undefined) => {
      if (stray === undefined) return cell.trimEnd();
      strayQuotes.push(stray);
      return `"${stray.replaceAll('"', '""')}"`;
    });
    result = Papa.parse<string[]>(repaired, options);
  }
  const rows = result.data.map(row => row.map(cell => withoutFormulaGuard(cell.trim())));
  return { rows, strayQuotes };
}

/** Cells between tabs, as a page's Copy writes them: nothing is quoted or guarded, so every sign is text. */
export function literalRows(text: string): ParsedRows {
  const rows = text.split('\n').map(line => line.split('\t').map(cell => cell.trim()));
  return { rows: rows.filter(row => row.some(Boolean)), strayQuotes: [] };
}

/** 0: the separator does not make a table of the text. */
function evenness(text: string, separator: string): number {
  const { rows, strayQuotes } = parse(text, separator, sampleRows);
  const widths = rows.map(row => row.length).filter(width => width > 1);
  const isHeaded = rows.some(row => row.filter(isKnown).length > 1);
  if (!isHeaded && 2 * widths.length < rows.length) return 0;
  // The only column has a name, and commas in its cells.
  if (!isHeaded && rows[0]?.length === 1 && roleOfName(rows[0][0] ?? '') === 'title') return 0;
  const even = Math.max(0, ...widths.map(width => widths.filter(other => other === width).length));
  return (widths.length + even) / (1 + strayQuotes.length / sampleRows);
}

/** `text` has `\n` as line ends. Without `separator`, a line `sep=;` or the text itself says which. */
export function parseRows(text: string, separator?: string): ParsedRows {
  const [line, declared] = /^"?sep=(.)"?\n/i.exec(text) ?? [];
  if (line !== undefined && declared !== undefined) return parse(text.slice(line.length), declared, 0);
  if (separator !== undefined) return parse(text, separator, 0);
  const sample = text.slice(0, 256 * 1024);
  const scores = separators.map(one => evenness(sample, one));
  const best = Math.max(...scores);
  // One column: the unit separator is in no text.
  return parse(text, (best > 0 ? separators[scores.indexOf(best)] : undefined) ?? '\u001f', 0);
}
