/** Lists the files in what was dropped, chosen or pasted, folders included. */
import { isHidden } from '../documents/file-names.ts';
import type { Brought } from '../documents/incoming.ts';

/** As the browser hands them over; a folder is still to be read. */
export type Dropped = File | FileSystemDirectoryEntry;

/** More than that is a disk, not a folder of notes. */
const filesMax = 50_000;

export async function filesIn(dropped: readonly Dropped[]): Promise<readonly Brought[]> {
  const files: Brought[] = [];
  for (const one of dropped)
    if (one instanceof File) files.push({ path: one.webkitRelativePath || one.name, file: one });
    else await readFolder(one, files);
  return files;
}

async function readFolder(folder: FileSystemDirectoryEntry, files: Brought[]): Promise<void> {
  const path = folder.fullPath.replace(/^\//, '');
  // One line about the folder says it; nobody wants a line for each file of `.git`.
  if (isHidden(path)) {
    files.push({ path, file: undefined });
    return;
  }
  const reader = folder.createReader();
  while (files.length < filesMax) {
    // The browser gives a hundred at a time, and none at the end.
    const entries = await new Promise<readonly FileSystemEntry[]>(resolve =>
      reader.readEntries(resolve, () => resolve([])),
    );
    if (entries.length === 0) return;
    for (const entry of entries)
      if (entry.isDirectory) await readFolder(entry as FileSystemDirectoryEntry, files);
      else
        files.push({
          path: entry.fullPath.replace(/^\//, ''),
          file: await fileOf(entry as FileSystemFileEntry),
        });
  }
}

const fileOf = (entry: FileSystemFileEntry): Promise<File | undefined> =>
  new Promise(resolve => entry.file(resolve, () => resolve(undefined)));
