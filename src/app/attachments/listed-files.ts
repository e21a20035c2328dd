/** The names and folders of files, for the sidebar and the search. Reading them starts no transfers. */
import { readFileList } from '../../space/files/file-list.ts';
import { fileListIdOf } from '../../space/files/list-id.ts';
import type { DocumentsSession } from '../session/space-session.ts';

export const fileListOf = (session: DocumentsSession) => session.valuesOf(fileListIdOf(session.spaceId));

/** `folder`: the key of a folder, which may be gone. */
export function listedFiles(session: DocumentsSession) {
  const { document } = fileListOf(session);
  return [...readFileList(document, () => false).files.values()]
    .filter(({ deletedMs }) => deletedMs === undefined)
    .map(file => ({ ...file, folder: document.map('folders').get(file.id) }))
    .sort((a, b) => a.name.localeCompare(b.name));
}

export function moveFile(session: DocumentsSession, id: string, folder: string | undefined): void {
  fileListOf(session).transact(document => void document.map('folders').set(id, folder ?? null));
}
