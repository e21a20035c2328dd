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

export async function deleteInFolder(dataDir: string, spaceId: SpaceId): Promise<void> {
  const spaces = join(dataDir, 'spaces');
  // With those that were put aside as damaged.
  const folders = ((await readdir(spaces).catch(unlessMissing)) ?? []).filter(name =>
    name.startsWith(spaceId),
  );
  if (folders.length > 0) {
    const store = await LevelStore.open(join(spaces, spaceId)).catch((cause: unknown) => {
      throw new OpenFailure(cause instanceof StoreBusy ? 'busy' : 'disk', cause);
    });
    const mark = markOf(dataDir, spaceId);
    try {
      await mkdir(dirname(mark), { recursive: true });
      // The time is more than anybody reaches by counting.
      const incarnation = Math.max(Date.now(), (await incarnationAfterDeletion(dataDir, spaceId)) + 1000);
      await writeDurably(mark, `${mark}.new`, String(incarnation));
    } finally {
      await store.closed();
    }
  }
  const paths = [
    ...[spaceId, ...folders].map(name => join(spaces, name)),
    join(dataDir, 'attachments', spaceId),
    join(dataDir, 'keyrings', `${spaceId}.json`),
  ];
  for (const path of paths) await rm(path, { recursive: true, force: true });
  // Last, so that a deletion which is interrupted leaves nothing that cannot be listed.
  await new FolderDirectory(dataDir).forget(spaceId);
}
