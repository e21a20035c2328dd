/** Adds a field to the table of slots. Import it first, and only in a test that has its own page. */
import { slotValues, type SlotValue } from './slot-values.ts';

(slotValues as SlotValue[]).push({
  key: 'sample',
  label: 'Sample',
  columnNames: /^sample$/,
  isForGuests: false,
});
