/** A new board's columns, stored in its author's language. `doneColumn` must match each translation of the last. */
import { t } from '../../../ui/messages.ts';

export const firstColumns = [
  t('board.firstColumns.toDo', 'To do'),
  t('board.firstColumns.doing', 'Doing'),
  t('board.firstColumns.done', 'Done'),
] as const;

/** The one column of a new table. */
export const tableColumn = t('board.tableColumn', 'Rows');
