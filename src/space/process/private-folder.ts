/**
 * Closes a device's data to the other users of the computer. The folder itself may be one that others must enter,
 * such as the working directory, so this changes only the entries that are ours.
 */
import { execFile } from 'node:child_process';
import { chmod, mkdir, stat } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { unlessMissing } from './durable-files.ts';

const entries = ['device.json', 'spaces', 'clusters', 'attachments', 'keyrings', 'links', 'names', 'removed'];
const ofOthers = 0o077;
/** The file system has no permissions or is read-only, or the entry is another user's. */
const cannotChange = ['EPERM', 'ENOTSUP', 'EROFS'];

/** Windows has no modes. What is created in a folder later inherits its access list, so the folders are made now. */
async function restrictOnWindows(path: string, isFolder: boolean): Promise<void> {
  if (isFolder) await mkdir(path, { recursive: true });
  const grant = `${userInfo().username}:${isFolder ? '(OI)(CI)' : ''}F`;
  const { promise, resolve } = Promise.withResolvers<Error | null>();
  execFile('icacls', [path, '/grant:r', grant, '/inheritance:r'], { windowsHide: true }, resolve);
  const error = await promise;
  // A file system such as FAT has no access lists.
  if (error !== null) process.emitWarning(`Other users may be able to read ${path}: ${error.message}`);
}

export async function makePrivate(dataDir: string): Promise<void> {
  if (process.platform === 'win32') {
    await Promise.all(entries.map(name => restrictOnWindows(join(dataDir, name), name !== 'device.json')));
    return;
  }
  for (const name of entries) {
    const path = join(dataDir, name);
    const { mode = 0 } = (await stat(path).catch(unlessMissing)) ?? {};
    if ((mode & ofOthers) === 0) continue;
    await chmod(path, mode & ~ofOthers).catch((error: unknown) => {
      if (!cannotChange.includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    });
  }
}
