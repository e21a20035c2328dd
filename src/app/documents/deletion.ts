import { dayOf } from '../../ui/format.ts';
import type { RemovedEntry } from '../../workspace/model/catalogue.ts';
import { namingStrings } from '../session/naming-strings.ts';
import { isErasedLog, Naming } from '../session/naming.ts';
import type { ContentSession } from '../session/space-session.ts';

/** A sentence that says who signed a document's deletion. */
export function deletionOf(session: ContentSession, { documentId, remover }: RemovedEntry): string {
  const { write } = session.catalogue.document.map('documents').map(documentId).register('removed');
  if (write === undefined || isErasedLog(session.replica, write.replicaId))
    return namingStrings.deletedBeforeErasure;
  return namingStrings.deleted(new Naming(session).authorOf(write, 'full'), remover && dayOf(remover.wallMs));
}
