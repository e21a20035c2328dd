/**
 * Exports an always-on replica's copy to a file, and imports a file into the copy: while no process serves
 * the copy, and without a network.
 */
import { existsSync } from 'node:fs';
import { open, readFile, rename } from 'node:fs/promises';
import { countAhead } from '../src/clocks/vector-clock.ts';
import { nobleCrypto } from '../src/base/crypto.ts';
import type { SpaceRuntime } from '../src/space/runtime/space-runtime.ts';
import { openBackup } from '../src/space/backup/encrypted-backup.ts';
import { decodeBackupWithAccess } from '../src/space/backup/backup-with-access.ts';
import { missingEntry, encryptLog } from '../src/space/backup/copy-log.ts';
import { ingestBackup, type IngestResult } from '../src/space/backup/ingest-backup.ts';

/** After this long without progress, the rest is not going to be delivered. */
const patienceMs = 10_000;

/**
 * The replica must be idle. Resolves with the number of batches in the file. An incomplete copy never
 * replaces `file`: it is written beside it, and the call rejects.
 */
export async function exportTo(file: string, runtime: SpaceRuntime): Promise<number> {
  const { file: copy, clock, missing } = await encryptLog(runtime, new Map());
  const encrypted = new Uint8Array(await copy.arrayBuffer());
  const lacked = missing > 0 ? missing : await countOnlyIn(file, runtime);
  if (lacked === 0) {
    await replaceFile(file, encrypted);
    return countAhead(clock, new Map());
  }
  await replaceFile(`${file}.incomplete`, encrypted);
  const cause = missing > 0 ? 'is damaged, and cannot read' : 'is behind the existing file by';
  throw new Error(
    `not written, because this copy ${cause} ${String(lacked)} ${lacked === 1 ? 'change' : 'changes'}. ` +
      `What it has is in ${file}.incomplete. To complete it, let it meet another member, or --import an earlier file.`,
  );
}

/** Finds losses that leave no trace, such as an emptied folder. A file under another key counts 0. */
async function countOnlyIn(file: string, { keys, replica }: SpaceRuntime): Promise<number> {
  if (!existsSync(file)) return 0;
  const earlier = await openBackup(
    nobleCrypto,
    keys.storage,
    decodeBackupWithAccess(await readFile(file)).backup,
  );
  if (!earlier.ok) return 0;
  return replica.lacks(new Map([...earlier.backup.clock].filter(([name]) => name !== missingEntry)));
}

/** Writes all of it or nothing. */
async function replaceFile(file: string, encrypted: Uint8Array): Promise<void> {
  const written = await open(`${file}.new`, 'w', 0o600);
  try {
    await written.writeFile(encrypted);
    await written.sync();
  } finally {
    await written.close();
  }
  await rename(`${file}.new`, file);
}

export async function importFrom(
  file: string,
  { keys, replica, driver, platform }: SpaceRuntime,
): Promise<IngestResult> {
  const result = await ingestBackup(nobleCrypto, keys, await readFile(file), {
    replica,
    driver,
    run: effects => driver.run(effects),
    patienceMs,
  });
  if (result.added > 0) await platform.disk.restoreMark?.set();
  return result;
}
