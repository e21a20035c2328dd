import type { DocumentKind } from '../../workspace/model/catalogue.ts';
import { cardReader, type TableReader } from './table-reader.ts';

/** Slots and answers need the date libraries, which load with the first such table. */
export async function readerFor(kind: DocumentKind = 'board'): Promise<TableReader> {
  return kind === 'bookings' || kind === 'poll'
    ? (await import('./slot-table/reader.ts')).slotReader(kind)
    : cardReader;
}
