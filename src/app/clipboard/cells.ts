/** Parses tab-separated text as a table: from a database, a terminal or a text file. */
import Papa from 'papaparse';
import { writeMarkdown } from '../documents/html/write-markdown.ts';

/** Undefined: the text is no table. */
export function tableOf(text: string): string | undefined {
  const { data, errors } = Papa.parse<string[]>(text.replace(/[\r\n]+$/, ''), { delimiter: '\t' });
  const [head = []] = data;
  if (errors.length > 0 || data.length < 2 || head.length < 2) return undefined;
  if (data.some(({ length }) => length !== head.length)) return undefined;
  // Lines of code that begin with a tab.
  if (data.every(([first]) => first === '')) return undefined;
  return writeMarkdown({
    type: 'table',
    children: data.map(row => ({
      type: 'tableRow',
      children: row.map(cell => ({
        type: 'tableCell',
        children: [{ type: 'text', value: cell.replace(/\s+/g, ' ').trim() }],
      })),
    })),
  });
}
