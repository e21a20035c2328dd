import type { DocumentId } from '../../base/ids.ts';
import type { TextEdit } from '../../crdt/undo/text-edit.ts';
import type { TextSession } from '../../space/documents.ts';
import { boardTree } from '../model/board.ts';
import { Note } from '../model/notes.ts';
import { closeEntry, readReview, targetKey } from '../model/review.ts';
import type { NoteSession, NoteText } from '../model/session.ts';
import { isEdit, type UndoStep } from './plan-undo.ts';
import type { Selection } from './replay-log.ts';

/** Carries out steps that have just been planned. `takeBack`: reverts an edit of a page or a note. */
export function applyUndo(
  session: NoteSession<NoteText & Pick<TextSession, 'transact'>>,
  { devices }: Selection,
  steps: readonly UndoStep[],
  takeBack: (textId: DocumentId, edit: TextEdit) => void,
): void {
  const undone = new Set<string>();
  for (const { documentId, subject, node, write, text } of steps.filter(isEdit)) {
    undone.add(
      targetKey({ documentId: subject as DocumentId, ...(node && { node: { tree: '', id: node } }) }),
    );
    // One transaction each, since its size has a limit.
    if (write !== undefined) session.valuesOf(documentId).transact(write);
    if (text === undefined) continue;
    takeBack(documentId, text.edit);
    session.pageOf(documentId).transact(text.separate);
    if (node !== undefined) new Note(session, subject as DocumentId, boardTree, node).mirror();
  }
  // "Kim deleted Monday, which you booked" no longer holds.
  for (const entry of readReview(session.catalogue.document))
    if (
      entry.type === 'notice' &&
      entry.to !== undefined &&
      devices.some(device => device === entry.author) &&
      undone.has(targetKey(entry.target))
    )
      session.catalogue.transact(catalogue => closeEntry(catalogue, entry));
}
