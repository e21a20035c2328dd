/**
 * Closes a device's data to the other users of the computer. The folder itself may be one that others must enter,
 * such as the working directory, so this changes only the entries that are ours.
 */
import { chmod, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { unlessMissing } from './durable-files.ts';

const entries = ['device.json', 'spaces', 'clusters', 'attachments', 'keyrings', 'links', 'names', 'removed'];
const ofOthers = 0o077;
/** The file system has no permissions or is read-only, or the entry is another user's. */
const cannotChange = ['EPERM', 'ENOTSUP', 'EROFS'];

export async function makePrivate(dataDir: string): Promise<void> {
  for (const name of entries) {
    const path = join(dataDir, name);
    const { mode = 0 } = (await stat(path).catch(unlessMissing)) ?? {};
    if ((mode & ofOthers) === 0) continue;
    await chmod(path, mode & ~ofOthers).catch((error: unknown) => {
      if (!cannotChange.includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    });
  }
}
