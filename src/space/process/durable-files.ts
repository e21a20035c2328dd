/** Stores a file so that after a crash it is there whole or not at all: for devices, vaults and mailboxes. */
import { existsSync, renameSync } from 'node:fs';
import { link, open, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import process from 'node:process';

type Reach = (point: 'written' | 'synced' | 'renamed' | 'kept') => Promise<void>;

/** Writes `beside`, syncs it, renames it to `file`, and syncs the folder. `reach`: for tests. */
export async function writeDurably(
  file: string,
  beside: string,
  content: string | Uint8Array,
  reach?: Reach,
  publish: (from: string, to: string) => Promise<void> = rename,
): Promise<void> {
  const handle = await open(beside, 'w', 0o600);
  try {
    await handle.writeFile(content);
    await reach?.('written');
    await handle.sync();
  } finally {
    await handle.close();
  }
  await reach?.('synced');
  await publish(beside, file);
  await reach?.('renamed');
  // The file's name is in the folder, which must be synced separately.
  await syncFolder(dirname(file));
  await reach?.('kept');
}

/** Like `writeDurably`, but if `file` exists by then, it stays as it is, also across processes. */
export async function createDurably(
  file: string,
  content: string | Uint8Array,
  reach?: Reach,
): Promise<void> {
  const beside = `${file}.${crypto.randomUUID()}.new`;
  // Unlike a rename, a link never replaces its target. On a file system without hard links, such as
  // FAT, the fallback is atomic only within this process.
  const publish = (): Promise<void> =>
    link(beside, file).catch(() => (existsSync(file) ? undefined : renameSync(beside, file)));
  await writeDurably(file, beside, content, reach, publish).finally(() => rm(beside, { force: true }));
}

/** Windows cannot sync a folder (EPERM), and NTFS journals its names itself. */
export async function syncFolder(folder: string): Promise<void> {
  if (process.platform === 'win32') return;
  const handle = await open(folder, 'r');
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}

/** For `catch`: undefined if the file does not exist. */
export function unlessMissing(error: unknown): undefined {
  if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined;
  throw error;
}

export const isOutOfRoom = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && (error.code === 'ENOSPC' || error.code === 'EDQUOT');
