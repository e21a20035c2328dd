/**
 * The path of each document in an exported archive: in its folders, under names that every file system
 * accepts.
 */
import type { ListedDocument } from '../documents/documents-controller.ts';
import { rowsOf } from '../../workspace/model/folders.ts';
import type { Named } from '../documents/manifest.ts';
import { freeName } from '../documents/markdown-files.ts';
import type { DocumentsSession } from '../session/space-session.ts';
import { storedTitleOf } from '../documents/by-kind.ts';

export interface ExportPaths {
  /** Parents before their children. */
  readonly folders: readonly Named[];
  /** The paths of the folders, by their keys. */
  readonly folderPaths: ReadonlyMap<unknown, string>;
  /** By document id. */
  readonly documents: ReadonlyMap<string, Named>;
}

/** `end`: the extension of the documents' files. */
export function pathsOf(
  session: DocumentsSession,
  listed: readonly ListedDocument[],
  end: string,
): ExportPaths {
  // The export has folders of these names for itself.
  const top = {
    prefix: '',
    taken: new Map([
      ['pictures', 1],
      ['files', 1],
    ]),
  };
  const directories = new Map<string | undefined, typeof top>();
  const folders: Named[] = [];
  const folderPaths = new Map<string, string>();
  const documents = new Map<string, Named>();
  for (const { folder, document, parent } of rowsOf(session.catalogue.document, listed)) {
    const { prefix, taken } = directories.get(parent?.key) ?? top;
    if (folder !== undefined) {
      const path = prefix + freeName(folder.title, '', taken);
      folders.push({ path, title: folder.title });
      folderPaths.set(folder.key, path);
      directories.set(folder.key, { prefix: `${path}/`, taken: new Map() });
    } else if (document.kind !== 'unknown')
      documents.set(document.documentId, {
        path: prefix + freeName(storedTitleOf(document), end, taken),
        title: storedTitleOf(document),
      });
  }
  return { folders, folderPaths, documents };
}

/** The address of `to` in the file `from`. Both are paths from the top of the archive. */
export function relativePath(from: string, to: string): string {
  const [source, target] = [from.split('/').slice(0, -1), to.split('/')];
  let shared = 0;
  while (shared < source.length && source[shared] === target[shared]) shared++;
  return '../'.repeat(source.length - shared) + target.slice(shared).join('/');
}
