/** What is said when people export. */
import { countOf } from '../../ui/quantities.ts';
import { listOf } from '../../ui/format.ts';

export const words = {
  title: 'Export',
  close: 'Close',
  what: 'What',
  document: 'This document',
  noDocument: 'None is open',
  space: 'The whole space',
  documents: (count: number): string => countOf(count, 'document'),
  as: 'Format',
  formats: {
    markdown: ['Markdown', 'Plain text with formatting. Images come as separate files.'],
    html: ['HTML', 'A page for any browser, images included.'],
    json: ['JSON', 'Plain data, for other programs.'],
    xlsx: ['Excel', 'Cards, votes and bookings as a spreadsheet.'],
    csv: ['CSV', 'The same for other programs. A ’ keeps text that looks like a formula from being one.'],
  },
  about:
    'You get the current version with its attached files, without its history. To restore a space later, make a backup in Settings.',
  noRows: 'For boards, polls and bookings.',
  saving: 'Saving…',
  adding: (done: number, all: number): string => `Adding file ${String(done + 1)} of ${String(all)}…`,
  missing: (names: readonly string[]): string =>
    `Saved without ${listOf(names)}: no device that is online has ${names.length === 1 ? 'it' : 'them'}, or there is no room (a zip file holds 4 GB). Download ${names.length === 1 ? 'it' : 'them'} from Files.`,
  failed: 'That didn’t work. Try again.',
  save: 'Save',
} as const;
