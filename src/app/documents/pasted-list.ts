/** Handles a list pasted into a field. Loaded at the first such paste. */
import type { ListKind } from '../../base/document-kinds.ts';
import type { Document } from '../../crdt/document/document.ts';
import { readFields } from '../../workspace/model/board-fields.ts';
import { readText, textOfRow, type List } from './list.ts';
import { readerFor } from './table-readers.ts';
import type { ParsedRows } from './table-rows.ts';
import { previewCells } from './ws-paste-preview.ts';
import { listStrings } from './list-strings.ts';

export { addCards } from './document-writer.ts';
export { fitItems } from './list-limits.ts';
export { rowsMax } from './list.ts';
export { addAnswerItems, addSlotItems } from './slot-table/writer.ts';

export async function readPasted(kind: ListKind, text: string, html: string): Promise<List | ParsedRows> {
  const isFormattedList = kind === 'board' && /<li\b/i.test(html) && !/<table\b/i.test(html);
  return isFormattedList ? (await import('./html/pasted-cards.ts')).cardsOfHtml(html) : readText(text, html);
}

/** Shows a guessed layout first. Undefined: the person stopped. */
export async function listOfCells(
  field: HTMLElement,
  kind: ListKind,
  table: ParsedRows,
  board?: Document,
): Promise<List | undefined> {
  const { rows } = table;
  const reader = await readerFor(kind, { fields: board && readFields(board) });
  const guess = reader.guess(rows);
  if (reader.isEvident(rows, guess)) {
    const list = reader.read(table, guess);
    return { ...list, remarks: [listStrings.header(textOfRow(rows[0])), ...list.remarks] };
  }
  const layout = await previewCells(field, { rows, reader, guess });
  return layout && reader.read(table, layout);
}
