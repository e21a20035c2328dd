/** UI strings for exporting. */
import { listOf } from '../../ui/format.ts';
import { t } from '../../ui/messages.ts';

export const strings = {
  title: t('export.title', 'Export'),
  close: t('export.close', 'Close'),
  what: t('export.what', 'What'),
  document: t('export.document', 'This document'),
  noDocument: t('export.noDocument', 'None is open'),
  space: t('export.space', 'The whole space'),
  documents: (count: number): string =>
    t('export.documents', '{count, plural, one {{count} document} other {{count} documents}}', { count }),
  as: t('export.as', 'Format'),
  formats: {
    markdown: [
      t('export.formats.markdown.label', 'Markdown'),
      t('export.formats.markdown.detail', 'Plain text with formatting. Images come as separate files.'),
    ],
    html: [
      t('export.formats.html.label', 'HTML'),
      t('export.formats.html.detail', 'A page for any browser, images included.'),
    ],
    json: [
      t('export.formats.json.label', 'JSON'),
      t('export.formats.json.detail', 'Plain data, for other programs.'),
    ],
    xlsx: [
      t('export.formats.xlsx.label', 'Excel'),
      t('export.formats.xlsx.detail', 'Cards, votes and bookings as a spreadsheet.'),
    ],
    csv: [
      t('export.formats.csv.label', 'CSV'),
      t(
        'export.formats.csv.detail',
        'The same for other programs. A ’ keeps text that looks like a formula from being one.',
      ),
    ],
  },
  /** What a format cannot hold. */
  lacks: {
    data: t(
      'export.lacks.data',
      'Import brings it all back, with comments. It holds no members or guest links, so votes and bookings come back as those of guests.',
    ),
    text: t(
      'export.lacks.text',
      'It holds no comments on pages. Import makes plain pages of boards, polls and booking sheets.',
    ),
    rows: t(
      'export.lacks.rows',
      'It holds no pages or pictures, and no settings of polls and booking sheets.',
    ),
  },
  about: t(
    'export.about',
    'You get the current version with its attached files, without its history. To restore a space later, make a backup in Settings.',
  ),
  noRows: t('export.noRows', 'For boards, polls and bookings.'),
  saving: t('export.saving', 'Saving…'),
  adding: (done: number, all: number) =>
    t('export.adding', 'Adding file {number} of {all}…', { number: done + 1, all }),
  missing: (names: readonly string[]) =>
    t(
      'export.missing',
      '{count, plural, one {Saved without {names}: no device that is online has it, or there is no room (a zip file holds 4 GB). Download it from Files.} other {Saved without {names}: no device that is online has them, or there is no room (a zip file holds 4 GB). Download them from Files.}}',
      { count: names.length, names: listOf(names) },
    ),
  failed: t('export.failed', 'That didn’t work. Try again.'),
  save: t('export.save', 'Save'),
} as const;
