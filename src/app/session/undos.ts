import { readUndoRecords, recordsInForce, type UndoRecord } from '../../workspace/changes/undo-records.ts';
import { adminsOf } from './naming.ts';
import type { ContentSession } from './space-session.ts';

/** The undos of people's changes that can be reverted, the latest first. */
export function undosInForce(session: ContentSession): UndoRecord[] {
  const records = readUndoRecords(session.catalogue.document, session.replica, adminsOf(session));
  return recordsInForce(records).filter(({ request }) => request.type === 'undo');
}
