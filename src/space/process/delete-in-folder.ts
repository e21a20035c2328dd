/**
 * Deletes a folder's copy of a space. Only a mark stays: the file `removed/SPACE`, with a number. If the device
 * joins again, its log must not begin anew under its old name, so that is its next incarnation.
 */
import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { SpaceId } from '../../base/ids.ts';
import { OpenFailure } from '../open-failure.ts';
import { unlessMissing, writeDurably } from './durable-files.ts';
import { FolderDirectory } from './folder-directory.ts';
import { LevelStore, StoreBusy } from './level-store.ts';

const markOf = (dataDir: string, spaceId: SpaceId): string => join(dataDir, 'removed', spaceId);

/** 0 unless the space was deleted here. */
export async function incarnationAfterDeletion(dataDir: string, spaceId: SpaceId): Promise<number> {
  return Number(await readFile(markOf(dataDir, spaceId), 'utf8').catch(unlessMissing)) || 0;
}

const foldersBySpace = ['spaces', 'clusters', 'attachments', 'keyrings'];

/** With what was put aside as damaged, or was being written in a crash. */
async function pathsOf(folder: string, spaceId: SpaceId): Promise<string[]> {
  const names = (await readdir(folder).catch(unlessMissing)) ?? [];
  return names.filter(name => name.startsWith(spaceId)).map(name => join(folder, name));
}

export async function deleteInFolder(dataDir: string, spaceId: SpaceId): Promise<void> {
  const folders = await pathsOf(join(dataDir, 'spaces'), spaceId);
  if (folders.length > 0) {
    const store = await LevelStore.open(join(dataDir, 'spaces', spaceId)).catch((cause: unknown) => {
      throw new OpenFailure(cause instanceof StoreBusy ? 'busy' : 'disk', cause);
    });
    const mark = markOf(dataDir, spaceId);
    try {
      await mkdir(dirname(mark), { recursive: true, mode: 0o700 });
      // The time is more than anybody reaches by counting.
      const incarnation = Math.max(Date.now(), (await incarnationAfterDeletion(dataDir, spaceId)) + 1000);
      await writeDurably(mark, `${mark}.new`, String(incarnation));
    } finally {
      await store.closed();
    }
  }
  const paths = await Promise.all(foldersBySpace.map(name => pathsOf(join(dataDir, name), spaceId)));
  for (const path of paths.flat()) await rm(path, { recursive: true, force: true });
  // Last, so that a deletion which is interrupted leaves nothing that cannot be listed.
  await new FolderDirectory(dataDir).forget(spaceId);
}
