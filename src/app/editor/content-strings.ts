/** UI strings that the editor shows within a page. Those of the menus load later, in strings.ts. */
import { t } from '../../ui/messages.ts';

export const contentStrings = {
  page: t('editor.page', 'Page'),
  placeholder: t('editor.placeholder', 'Start writing…'),
  onlyTextInCell: t(
    'editor.onlyTextInCell',
    'A cell holds only text. Paste pictures and files above or below the table.',
  ),
  tableDeleted: t('editor.tableDeleted', 'The table was deleted.'),
  leave: t('editor.leave', 'Press Escape, then Tab, to leave the text.'),
  bothSides: t('editor.bothSides', 'Written on both sides'),
  linkedFrom: t('editor.linkedFrom', 'Linked from'),
  linkToDocument: t('editor.linkToDocument', 'Link to a document'),
  remotePicture: t(
    'editor.remotePicture',
    'A picture from elsewhere. It is not loaded, so that nobody learns who reads this.',
  ),
  missingPicture: t('editor.missingPicture', 'A picture: not here yet'),
  missingNamed: (name: string): string => t('editor.missingNamed', '{name}: not here yet', { name }),
  properties: t('editor.properties', 'Properties'),
  comment: t('editor.comment', 'Comment'),
  emptyTask: t('editor.emptyTask', 'Empty task'),
  table: (columns: string): string => t('editor.table', 'Table: {columns}', { columns }),
  headingCell: (column: number): string => t('editor.headingCell', 'Heading of column {column}', { column }),
  namedCell: (heading: string, row: number): string =>
    t('editor.namedCell', '{heading}, row {row}', { heading, row }),
  cell: (column: number, row: number): string =>
    t('editor.cell', 'column {column}, row {row}', { column, row }),
};
