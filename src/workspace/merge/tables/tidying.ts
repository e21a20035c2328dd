/**
 * Repairs the tables of each text (tidy.ts) as soon as others' edits or an undo have changed it, before the
 * screen is drawn.
 */
import type { DocumentId } from '../../../base/ids.ts';
import { labelsOf, type Labels } from '../../../space/tables/labels.ts';
import type { MergeSession } from '../session.ts';
import { reviewDisplaced } from './displaced-text.ts';
import { tidyText, type Displaced, type Spared } from './tidy.ts';

export function tidyPage(
  session: Pick<MergeSession, 'catalogue' | 'pageOf'> & Partial<Pick<MergeSession, 'replica'>>,
  documentId: DocumentId,
  spared: Spared = 'deleted',
): void {
  const page = session.pageOf(documentId);
  if (page.crdt().extras === undefined) return;
  let displaced: readonly Displaced[] = [];
  page.transact(transaction => {
    displaced = tidyText(transaction, spared);
  });
  reviewDisplaced(session, documentId, displaced, replicaId => session.replica?.deviceOf(replicaId));
}

/** More batches than a peer's typing has in flight. */
const behindMax = 20;

/**
 * A device that is catching up passes through states that others have tidied long ago. It waits for the check
 * that follows every merge (`MergeSearch`).
 */
const isCatchingUp = ({ replica }: MergeSession): boolean =>
  replica.isRecovering ||
  replica.delivered.at(-1)?.pack !== undefined ||
  replica.status().peers.some(({ state, ahead }) => state === 'connected' && ahead > behindMax);

export function keepTidy(session: MergeSession): void {
  const due = new Set<DocumentId>();
  /**
   * A local keystroke leaves a table tidy. An undo or a command may not, and changes the labels (the CRDT
   * marks on its pipes).
   */
  const seen = new WeakSet<Labels>();
  session.subscribeDocuments((documentId, changed) => {
    if (changed?.type !== 'text' || due.has(documentId) || session.replica.isReader) return;
    const text = session.replica.text(documentId);
    if (text.extras === undefined || (changed.local && seen.has(labelsOf(text)))) return;
    if (!session.isInWorkspace(documentId)) return;
    due.add(documentId);
    queueMicrotask(() => {
      try {
        if (changed.local || !isCatchingUp(session))
          session.replica.automatically(() => tidyPage(session, documentId));
        seen.add(labelsOf(text));
      } finally {
        due.delete(documentId);
      }
    });
  });
}
