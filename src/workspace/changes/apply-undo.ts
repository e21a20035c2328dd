/** Writes the edits of a planned undo of one person's changes (plan-undo.ts), and records it. */
import type { DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { TextEdit } from '../../crdt/undo/text-edit.ts';
import type { TextSession } from '../../space/document-sessions.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { closeEntry, readReview, targetKey } from '../model/review.ts';
import type { NoteSession, NoteText } from '../model/session.ts';
import { isEdit, type UndoPlan } from './plan-undo.ts';
import type { TextUndoing } from './text-replay.ts';
import { addUndoRecord, type CounterRange } from './undo-records.ts';

/**
 * Reverts an edit of a page or a note. It may return edits that put other people's text back. Those are made
 * after the record, so that reverting the undo leaves them.
 */
export type RevertText = (textId: DocumentId, edit: TextEdit) => (() => void) | undefined;

const nextCounterOf = ({ context }: Document): number => context.counter.next;

/**
 * Carries out a plan that has just been made, and records that. `reconcileGuests` makes the ballots and requests of a
 * poll or a sheet follow its guests' answers.
 */
export function applyUndo(
  { replica, platform }: SpaceRuntime,
  session: NoteSession<NoteText & Pick<TextSession, 'transact'>>,
  { request, logEnds, steps }: UndoPlan,
  revertText: RevertText,
  reconcileGuests: (documentId: DocumentId) => void,
): void {
  const nextTextCounter = (): number => replica.nextTextCounter;
  const wallMs = platform.clock.wallMs();
  const firstTextCounter = nextTextCounter();
  const documentCounters = new Map<DocumentId, CounterRange>();
  const followUps: (() => void)[] = [];
  const writeText = (textId: DocumentId, { edit, separate }: TextUndoing): void => {
    const followUp = revertText(textId, edit);
    if (followUp !== undefined) followUps.push(followUp);
    session.pageOf(textId).transact(separate);
  };
  const edits = steps.filter(step => isEdit(step) && step.putBack === undefined);
  for (const { documentId, write, text } of edits) {
    if (write !== undefined) {
      const values = session.valuesOf(documentId);
      const from = documentCounters.get(documentId)?.[0] ?? nextCounterOf(values.document);
      // One transaction each, since its size has a limit.
      values.transact(write);
      documentCounters.set(documentId, [from, nextCounterOf(values.document)]);
    }
    if (text !== undefined) writeText(documentId, text);
  }
  const textCounters = [firstTextCounter, nextTextCounter()] as const;
  session.catalogue.transact(catalogue =>
    addUndoRecord(catalogue, replica, { request, wallMs, logEnds, textCounters, documentCounters }),
  );
  // After the record, these are the admin's own edits, so no later undo judges them by the rule and removes them.
  for (const { documentId, text, putBack } of steps) if (text && putBack) writeText(documentId, text);
  for (const followUp of followUps) followUp();
  for (const id of new Set(edits.flatMap(({ guest, documentId }) => (guest === undefined ? [] : documentId))))
    reconcileGuests(id);
  if (request.type === 'take-back') return;

  // Notices about the undone edits, such as "Kim deleted Monday, which you booked", no longer hold.
  const undone = new Set(
    edits.map(({ subject, node }) =>
      targetKey({ documentId: subject as DocumentId, ...(node && { node: { tree: '', id: node } }) }),
    ),
  );
  for (const entry of readReview(session.catalogue.document))
    if (
      entry.type === 'notice' &&
      entry.to !== undefined &&
      request.devices.some(device => device === entry.author) &&
      undone.has(targetKey(entry.target))
    )
      session.catalogue.transact(catalogue => closeEntry(catalogue, entry));
}
