/** UI strings for a table's preview. */
import { t } from '../../ui/messages.ts';

export const strings = {
  question: (name: string) => t('tablePreview.question', 'Is “{name}” read correctly?', { name }),
  result: t('tablePreview.result', 'Result'),
  first: (title: string) => t('tablePreview.first', 'The first one will be “{title}”.', { title }),
  skip: t('tablePreview.skip', 'Skip this table'),
  stop: t('tablePreview.stop', 'Stop'),
  makePage: t('tablePreview.makePage', 'Make a page with a table'),
  addAll: t('tablePreview.addAll', 'Add, and don’t ask again'),
  add: (rows: number) =>
    t('tablePreview.add', '{rows, plural, one {Add {rows} row} other {Add {rows} rows}}', { rows }),
  column: (number: number) => t('tablePreview.column', 'column {number}', { number }),
  meaning: (column: string) => t('tablePreview.meaning', 'Meaning of {column}', { column }),
  addRow: (number: number) => t('tablePreview.addRow', 'Add row {number}', { number }),
  header: t('tablePreview.header', 'Header'),
  title: t('tablePreview.title', 'Title'),
  noHeader: t('tablePreview.noHeader', 'None'),
  headerRow: t('tablePreview.headerRow', 'Header row'),
  preview: t('tablePreview.preview', 'Preview'),
  row: t('tablePreview.row', 'Row'),
  pasted: t('tablePreview.pasted', 'Pasted cells'),
};
