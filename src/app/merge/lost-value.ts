/** How the Review panel shows a field's value that lost to a concurrent write, and restores it. */
import { readLostValue, type ShownValue } from '../../workspace/merge/lost-value.ts';
import { setValue } from '../../workspace/model/edits.ts';
import type { ReviewEntry } from '../../workspace/model/review.ts';
import type { Editing } from '../documents/editing.ts';
import type { ContentSession, SpaceSession } from '../session/space-session.ts';
import { strings } from './strings.ts';
import { isCellKey } from '../../base/cell-keys.ts';
import { fieldWithKey } from '../../workspace/model/board-fields.ts';
import { cellAs, decodeCell, isFile, isPicture, type Cell } from '../../workspace/model/cells.ts';
import { Directory } from '../../workspace/model/people.ts';
import { cellText, nameOfField } from '../documents/cell-text.ts';

function textOf(value: ShownValue): string {
  if (typeof value === 'string') return value;
  return value ? strings.entries.yes : strings.entries.none;
}

/** Undefined as `readLostValue` is. */
export function lostValueOf(session: Pick<SpaceSession, 'catalogue' | 'valuesOf'>, entry: ReviewEntry) {
  const read = readLostValue(session, entry);
  if (read === undefined) return undefined;
  const { field, value, canRestore } = read;
  const { node, documentId } = entry.target;
  const ofCell =
    documentId && isCellKey(field) ? fieldWithKey(session.valuesOf(documentId).document, field) : undefined;
  const [lostCell, presentCell] = [value, read.present].map(
    stored => ofCell && cellAs(ofCell.type, decodeCell(stored, new Directory())),
  );
  const shown = (cell: Cell | undefined, text: ShownValue): string =>
    ofCell && cell ? cellText(ofCell.type, cell, 'whole') : textOf(text);
  const lost = shown(lostCell, read.lost);
  return {
    field,
    /** Of a board's own field. */
    fieldName: ofCell && nameOfField(ofCell),
    lost,
    photo: isFile(lostCell?.value) && isPicture(lostCell.value) ? lostCell.value : undefined,
    now: shown(presentCell, read.now),
    canRestore,
    restore: (editing: Editing<ContentSession>): void =>
      field === 'when' && node
        ? editing.retitle(node.id, lost, value)
        : editing.apply(setValue(node, field, value)),
  };
}
