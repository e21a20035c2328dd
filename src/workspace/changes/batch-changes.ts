/** What a person did in one batch. A person's changes, What's new and a card's history are lists of these. */
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import { keyOf } from '../../base/values.ts';
import { mapCode, treeKind } from '../../crdt/document/kinds.ts';
import { pathOf, type EditEntry } from '../../crdt/document/messages.ts';
import type { ListOp } from '../../crdt/list/messages.ts';
import type { MVSetOp } from '../../crdt/registers/messages.ts';
import type { Parent, TreeOp } from '../../crdt/tree/messages.ts';
import type { Value } from '../../crdt/value.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import type { Replica } from '../../replica/replica.ts';
import { documentSection, textSection, type Batch } from '../../sync/batch.ts';
import { cardCommentsMap, pollCommentsList } from '../model/card-comments.ts';
import { isDerivedNodeKey, meaningOf, sectionsOf } from './personal-edits.ts';
import type { SpaceLayout, Subject } from './space-layout.ts';

export type Action = 'changed' | 'created' | 'renamed' | 'moved' | 'deleted' | 'restored' | 'emptied';

/** What has changed inside a document. `key` names a card, a column, an answer or a slot. */
export type Detail =
  | { readonly type: 'text' | 'answered' | 'booked' | 'cancelled' | 'discussed' | 'settings' }
  | { readonly type: 'note'; readonly noteId: DocumentId }
  | { readonly type: 'added' | 'deleted' | 'tags' | 'people' | 'comment' | 'counted'; readonly key: string }
  | { readonly type: 'moved'; readonly key: string; readonly to: Parent }
  | { readonly type: 'set'; readonly key: string; readonly field: string; readonly value: Value | undefined };

export interface SingleChange {
  readonly subject: Subject;
  readonly action: Action;
  /** If the action is `changed`. */
  readonly detail?: Detail;
}

function actionOnEntry(field: string | undefined, { ops }: EditEntry): Action {
  if (field === 'kind') return 'created';
  if (field === 'title') return 'renamed';
  if (field === 'folder') return 'moved';
  if (field === 'purged') return 'emptied';
  const { value } = ops.at(-1) as MVSetOp;
  return Array.isArray(value) && value[2] === true ? 'deleted' : 'restored';
}

function reorderedBy({ ops }: EditEntry, replica: Replica, layout: SpaceLayout): SingleChange[] {
  const order = replica.document(layout.catalogueId).list('order');
  return (ops as readonly ListOp[]).flatMap(op => {
    const id = 'element' in op ? order.get(order.indexOf(op.element) ?? order.length) : undefined;
    const subject = typeof id === 'string' ? layout.subjectOf(id as DocumentId) : undefined;
    return subject === undefined ? [] : { subject, action: 'moved' };
  });
}

function detailOfNode(op: TreeOp): Detail[] {
  if (op.type === 'create') return [{ type: 'added', key: keyOf(op.id) }];
  const key = keyOf(op.node);
  if (op.type === 'move')
    return [op.parent === 'trash' ? { type: 'deleted', key } : { type: 'moved', key, to: op.parent }];
  return isDerivedNodeKey(op.key) ? [] : [{ type: 'set', key, field: op.key, value: op.value }];
}

function detailsOf({ container, ops }: EditEntry, meaning: ReturnType<typeof meaningOf>): Detail[] {
  const [top, key = ''] = pathOf(container);
  if (container.kind === treeKind.code) return (ops as readonly TreeOp[]).flatMap(detailOfNode);
  if (top === 'tags' || top === 'people') return [{ type: top, key }];
  if (top === cardCommentsMap) return [{ type: 'comment', key }];
  if (top === 'comments' || top === pollCommentsList) return [{ type: 'discussed' }];
  if (top === 'ballots' || top === 'replies' || meaning === 'entered') return [{ type: 'answered' }];
  if (meaning === 'tally') return [{ type: 'counted', key }];
  if (meaning === 'booking') return [{ type: 'booked' }];
  return [{ type: meaning === 'cancelled-booking' ? 'cancelled' : 'settings' }];
}

/** `devices`: those of the batch's author. */
export function changesIn(
  batch: Batch,
  replica: Replica,
  layout: SpaceLayout,
  devices: readonly DeviceId[],
): SingleChange[] {
  return sectionsOf(batch, replica).flatMap(
    ({ documentId, kind, operations, isPersonal }): SingleChange[] => {
      const whole = layout.subjectOf(documentId);
      if (!isPersonal || whole === undefined) return [];
      if (kind === textSection) {
        const detail: Detail = whole === documentId ? { type: 'text' } : { type: 'note', noteId: documentId };
        return [{ subject: whole, action: 'changed', detail }];
      }
      const read = kind === documentSection ? documentEngine.read(operations, batch.replicaId) : undefined;
      return (read?.ok === true ? read.value.entries : []).flatMap((entry): SingleChange[] => {
        const path = pathOf(entry.container);
        const subject = layout.subjectOf(documentId, path);
        const meaning = meaningOf(path, devices, entry.type === 'edit' ? entry.ops : []);
        // A device also ends guest links by itself, after a key rotation.
        if (subject === undefined || meaning === undefined || meaning === 'guest-link') return [];
        if (entry.type !== 'edit' || entry.container.kind === mapCode) return [];
        if (path[0] === 'order') return reorderedBy(entry, replica, layout);
        if (path[0] === 'documents') return [{ subject, action: actionOnEntry(path[2], entry) }];
        return detailsOf(entry, meaning).map(detail => ({ subject, action: 'changed', detail }));
      });
    },
  );
}
