/** What the table, its form and a card's dialog need to read and write one field of any card. */
import { isEqual } from '../../../base/sharing.ts';
import { cleanTitle, titleLengthMax } from '../../../base/values.ts';
import type { OpId } from '../../../crdt/context.ts';
import type { Typing } from '../../../ui/field.ts';
import { boardTree, setCardValue } from '../../../workspace/model/board.ts';
import { isBuiltIn, titleFieldId, type Field } from '../../../workspace/model/board-fields.ts';
import { isDay } from '../../../workspace/model/card-values.ts';
import {
  cellAs,
  cellLengthMax,
  decodeCell,
  encodeCell,
  textOfCell,
  type Cell,
  type CellValue,
} from '../../../workspace/model/cells.ts';
import type { Edit } from '../../../workspace/model/edits.ts';
import type { Directory } from '../../../workspace/model/people.ts';
import { addToReview } from '../../../workspace/model/review.ts';
import type { Editing } from '../editing.ts';
import { withPictureStored } from './cell-files.ts';
import { nameOfField } from '../cell-text.ts';

export interface TableField extends Pick<Field, 'id' | 'type' | 'choices' | 'hasTime' | 'isPrefilled'> {
  /** In the page's language. */
  readonly name: string;
  readonly lengthMax: number;
  /** Absent for a card's column, tags, people and note. */
  readonly stored?: Field;
  read(card: OpId): CellValue | undefined;
  /** Absent if only the card's dialog edits it. */
  readonly write?: (card: OpId, value: CellValue | undefined) => Edit;
}

export function tableFieldOf({ values, session }: Editing, field: Field, directory: Directory): TableField {
  const cards = values.document.tree(boardTree);
  const isTitle = field.id === titleFieldId;
  return {
    ...field,
    name: nameOfField(field),
    lengthMax: isTitle ? titleLengthMax : cellLengthMax,
    stored: field,
    read: card => {
      const stored = cards.crdt.get(card, field.key);
      return isTitle ? cleanTitle(stored) || undefined : decodeCell(stored, directory);
    },
    write: (card, value) =>
      setCardValue(
        card,
        field.key,
        isTitle ? cleanTitle(textOfCell(value ?? '')) : encodeCell(withPictureStored(session, value)),
      ),
  };
}

export const cellOf = (field: TableField, card: OpId): Cell | undefined =>
  cellAs(field.type, field.read(card));

/** A board's own fields keep whatever is entered. Due and the built-in checkboxes take only their type. */
export function accepts(
  { stored, type, lengthMax, write }: TableField,
  value: CellValue | undefined,
): boolean {
  if (write === undefined || (typeof value === 'string' && value.length > lengthMax)) return false;
  if (value === undefined || stored === undefined || !isBuiltIn(stored) || type === 'text') return true;
  return type === 'date' ? isDay(value) : value === true;
}

export interface EnteredValue {
  readonly value: CellValue | undefined;
  /** What the person last saw stored. */
  readonly seen: CellValue | undefined;
  /** Values with the same one are undone together. */
  readonly typing?: Typing | undefined;
}

/** Stores what a person has entered. A value that somebody else wrote while they typed goes to Review. */
export function enterValue(editing: Editing, field: TableField, card: OpId, entered: EnteredValue): void {
  const { value, seen, typing } = entered;
  const present = field.read(card);
  const unseen = isEqual(present, seen) || isEqual(present, value) ? undefined : present;
  if (field.id === titleFieldId) {
    const title = editing.title(card);
    if (unseen !== undefined) title.overwrites?.(textOfCell(unseen));
    title.write(textOfCell(value ?? ''), typing ?? { before: title.read(), previous: title.read() });
    return;
  }
  if (unseen !== undefined && field.stored !== undefined) keepInReview(editing, card, field.stored.key);
  if (field.write !== undefined) editing.apply(field.write(card, value), typing);
}

function keepInReview({ session, values, documentId }: Editing, id: OpId, key: string): void {
  const cards = values.document.tree(boardTree);
  const writer = cards.writeOf(id, key)?.replicaId;
  session.catalogue.transact(catalogue =>
    addToReview(catalogue, {
      key: `typed ${crypto.randomUUID()}`,
      type: 'value',
      target: { documentId, node: { tree: boardTree, id } },
      text: JSON.stringify([key, cards.get(id, key), null]),
      author: writer && session.replica.deviceOf(writer),
    }),
  );
}

/** What cards have in a field, the most frequent first, after the field's own choices. It reads every card. */
export function textsInUse({ values }: Editing, field: TableField): readonly string[] {
  const counts = new Map<string, number>();
  for (const { id, depth } of values.document.tree(boardTree).walk()) {
    const cell = depth === 0 ? undefined : cellOf(field, id);
    const text = cell?.fits === true ? textOfCell(cell.value) : '';
    if (text !== '') counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  const used = [...counts].sort(([, a], [, b]) => b - a).map(([text]) => text);
  return [...new Set([...(field.type === 'choice' ? field.choices : []), ...used])];
}
