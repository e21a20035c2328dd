/**
 * The file `CLOSED` in a space's folder: the last run ended in order, and its log ended at the batch
 * that the file names. Without it, the disk may have lost the tail of the log (SYNC58).
 */
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { BatchId } from '../../base/ids.ts';
import type { Head } from '../../storage/store.ts';
import { syncFolder } from './durable-files.ts';

// LevelDB leaves foreign names in its folder alone.
const fileIn = (folder: string): string => join(folder, 'CLOSED');

/** Also removes the marker, so that a run that is killed leaves none. */
export async function wasClosedCleanly(folder: string, heads: readonly Head[]): Promise<boolean> {
  const end = await readFile(fileIn(folder), 'utf8').catch(() => undefined);
  if (end === undefined) return false;
  await rm(fileIn(folder));
  await syncFolder(folder);
  return heads.some(({ batchId }) => batchId === end);
}

/** If the write fails or is lost, the next run merely asks its peers. */
export async function markClosedCleanly(folder: string, end: BatchId): Promise<void> {
  await writeFile(fileIn(folder), end, { mode: 0o600 }).catch(() => undefined);
}
