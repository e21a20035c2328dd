/** What the grid, the list and the form get from the table's screen, and the edits that they share. */
import type { OpId } from '../../../../crdt/context.ts';
import { addCard, addColumn, boardTree } from '../../../../workspace/model/board.ts';
import { titleFieldId } from '../../../../workspace/model/board-fields.ts';
import { textOfCell, type CellValue } from '../../../../workspace/model/cells.ts';
import type { Directory } from '../../../../workspace/model/people.ts';
import type { Editing } from '../../editing.ts';
import { withPictureStored } from '../cell-files.ts';
import { tableColumn } from '../column-strings.ts';
import type { TableField } from '../table-field.ts';
import type { Marks } from './marks.ts';
import type { Rows } from './rows.ts';
import type { Sort } from './view.ts';

export interface ShownTable {
  readonly editing: Editing;
  readonly directory: Directory;
  readonly isReader: boolean;
  /** The title is the first. */
  readonly fields: readonly TableField[];
  readonly rows: Rows;
  readonly sort: Sort | undefined;
  readonly marks: Marks;
}

export type FieldValues = readonly (readonly [TableField, CellValue | undefined])[];

/** Adds a card at the end of the first column. Undoing it deletes the card. */
export function addRow(editing: Editing, values: FieldValues): OpId | undefined {
  let card: OpId | undefined;
  // A picture is a document of its own, so it is stored before the board's transaction.
  const filled = values.map(([field, value]) => [field, withPictureStored(editing.session, value)] as const);
  editing.add(document => {
    const [column = addColumn(document, tableColumn)] = document.tree(boardTree).children();
    // A second write of the title would count as a deletion for readers, and as a renaming in the history.
    card = addCard(document, column, textOfCell(filled.find(([{ id }]) => id === titleFieldId)?.[1] ?? ''));
    for (const [field, value] of filled)
      if (card && value !== undefined) field.write?.(card, value)(document);
    return card;
  });
  return card;
}
