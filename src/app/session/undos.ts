import { readUndoRecords, recordsInForce, type UndoRecord } from '../../workspace/changes/undo-records.ts';
import { adminsOf } from './naming.ts';
import type { SpaceSession } from './space-session.ts';

/** The undos of people's changes that can be reverted, the latest first. */
export function undosInForce(session: SpaceSession): UndoRecord[] {
  const replica = session.runtime?.replica;
  if (replica === undefined) return [];
  const records = readUndoRecords(session.catalogue.document, replica, adminsOf(session));
  return recordsInForce(records).filter(({ request }) => request.type === 'undo');
}
