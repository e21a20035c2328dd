/** Attached files that no document links. Erasing asks about those that it does not delete with the trash. */
import { filesOfTrash } from '../../space/erasure/files-of-trash.ts';
import { fileAddresses } from '../../space/files/address.ts';
import { writeDeleted } from '../../space/files/file-list.ts';
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { fileListOf, listedFiles } from '../attachments/listed-files.ts';
import { contentOf } from '../documents/by-kind.ts';
import type { DocumentsSession, SpaceSession } from '../session/space-session.ts';

export async function unlinkedFiles(session: SpaceSession): Promise<ReturnType<typeof listedFiles>> {
  const files = listedFiles(session);
  if (files.length === 0) return [];
  const linked = new Set<string | undefined>(
    filesOfTrash(session.replica.erasurePort.documents, session.spaceId),
  );
  for (const { documentId, kind } of readCatalogue(session.catalogue.document, session.firstPage).documents) {
    const content = await contentOf(kind);
    for (const [, id] of JSON.stringify(content?.asJson(session, documentId) ?? {}).matchAll(fileAddresses))
      linked.add(id);
  }
  return files.filter(({ id }) => !linked.has(id));
}

export function setDeleted(session: DocumentsSession, ids: readonly string[], isDeleted: boolean): void {
  for (const id of ids)
    fileListOf(session).transact(list => writeDeleted(list, id, isDeleted ? Date.now() : undefined));
}
