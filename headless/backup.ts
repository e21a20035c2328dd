/**
 * Writes the copy of an always-on replica to a file, and takes a file into the copy: while no
 * process serves the copy, and without a network.
 */
import { open, readFile, rename } from 'node:fs/promises';
import { nobleCrypto } from '../src/sync/crypto.ts';
import type { SpaceRuntime } from '../src/space/runtime/space-runtime.ts';
import { sealBackup } from '../src/space/backup/sealed-backup.ts';
import { requireMoved, readWholeLog } from '../src/space/backup/whole-log.ts';
import { takeBackup, type Taken } from '../src/space/backup/take-backup.ts';

/** After this long without progress, the rest is not going to be delivered. */
const patienceMs = 10_000;

/**
 * The replica must be idle. The file is written whole or not at all. Resolves with the number of
 * batches in it.
 */
export async function exportTo(file: string, { keys, replica, driver }: SpaceRuntime): Promise<number> {
  requireMoved(replica);
  await readWholeLog(driver, replica);
  const batches = [...replica.batchesBeyond(new Map())];
  const backup = { spaceId: keys.spaceId, since: new Map(), clock: replica.durableClock, batches };
  const sealed = await sealBackup(nobleCrypto, keys.storage, backup);
  const written = await open(`${file}.new`, 'w', 0o600);
  try {
    await written.writeFile(sealed);
    await written.sync();
  } finally {
    await written.close();
  }
  await rename(`${file}.new`, file);
  return batches.length;
}

export async function importFrom(file: string, { keys, replica, driver }: SpaceRuntime): Promise<Taken> {
  return takeBackup(nobleCrypto, keys, await readFile(file), {
    replica,
    driver,
    run: effects => driver.run(effects),
    patienceMs,
  });
}
