/** A virtual device as the models of documents see it, and its buttons for undoing people. */
import { assert } from '../../../base/assert.ts';
import { catalogueIdOf, type DocumentId } from '../../../base/ids.ts';
import { nobleCrypto } from '../../../base/crypto.ts';
import { reconcileEntered } from '../../../guests/members/on-behalf.ts';
import { applyUndo } from '../../../workspace/changes/apply-undo.ts';
import { planUndo, type UndoStep } from '../../../workspace/changes/plan-undo.ts';
import {
  readUndoRecords,
  recordsInForce,
  type UndoRequest,
} from '../../../workspace/changes/undo-records.ts';
import type { VirtualDevice } from '../device.ts';

export const sessionOf = ({ runtime: { documents, replica, spaceId } }: VirtualDevice) => ({
  replica,
  self: { deviceId: replica.deviceId, name: 'Someone', colour: 1, wallMs: 0 },
  catalogue: documents.valuesOf(catalogueIdOf(nobleCrypto, spaceId)),
  pageOf: (id: DocumentId) => documents.textOf(id),
  valuesOf: (id: DocumentId) => documents.valuesOf(id),
  subscribeDocuments: documents.subscribe.bind(documents),
});

/** Decisions only bear on the turn of a request that is made anew. */
const undecided = { decisionOf: () => undefined, owners: () => new Map<number, string>() };

export async function undo(admin: VirtualDevice, request: UndoRequest): Promise<readonly UndoStep[]> {
  const plan = await planUndo(admin.runtime, request);
  const session = sessionOf(admin);
  applyUndo(
    admin.runtime,
    session,
    plan,
    (id, edit) => void session.pageOf(id).revertEdit(edit, false),
    id => reconcileEntered(admin.runtime, undecided, id),
  );
  return plan.steps;
}

export function revertLatest(admin: VirtualDevice): Promise<readonly UndoStep[]> {
  const { catalogue, replica } = sessionOf(admin);
  const records = recordsInForce(readUndoRecords(catalogue.document, replica, [replica.deviceId]));
  const latest = records.find(({ request }) => request.type === 'undo');
  assert(latest !== undefined, 'an undo is in force');
  return undo(admin, { type: 'take-back', undoId: latest.id });
}
