/** UI strings for exporting a page's table, and for turning it into a table of its own. */
import { t } from '../../ui/messages.ts';

export const pageTableStrings = {
  exportTitle: t('pageTable.exportTitle', 'Export table'),
  cancel: t('pageTable.cancel', 'Cancel'),
  untitled: t('pageTable.untitled', 'Table'),
  noTable: t('pageTable.noTable', 'Click into a table first.'),
};
