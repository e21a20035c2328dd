import type { ListKind } from '../../base/document-kinds.ts';
import type { CardTarget } from './table-list.ts';
import { cardReader, type TableReader } from './table-reader.ts';

/** Slots and answers need the date libraries, which load with the first such table. */
export async function readerFor(kind: ListKind = 'board', target?: CardTarget): Promise<TableReader> {
  return kind === 'board' ? cardReader(target) : (await import('./slot-table/reader.ts')).slotReader(kind);
}
