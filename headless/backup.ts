/**
 * Exports an always-on replica's copy to a file, and imports a file into the copy: while no process serves
 * the copy, and without a network.
 */
import { existsSync } from 'node:fs';
import { open, rename, rm } from 'node:fs/promises';
import { countAhead } from '../src/clocks/vector-clock.ts';
import { nobleCrypto } from '../src/base/crypto.ts';
import type { SpaceRuntime } from '../src/space/runtime/space-runtime.ts';
import type { RestoredFiles } from '../src/space/backup/attachments.ts';
import { openBackup } from '../src/space/backup/encrypted-backup.ts';
import { decodeBackupWithAccess } from '../src/space/backup/backup-with-access.ts';
import { missingEntry } from '../src/space/backup/copy-log.ts';
import { ingestBackup, type Backup, type IngestResult } from '../src/space/backup/ingest-backup.ts';
import {
  beginBackup,
  checkFiles,
  decodeExtras,
  readLogPart,
  restoreExtras,
  type ByteSource,
} from '../src/space/backup/whole-backup.ts';
import { mayLackStore } from '../src/space/services/restored-store.ts';

/** After this long without progress, the rest is not going to be delivered. */
const patienceMs = 10_000;

export interface ExportEvents {
  /** The names of the attached files that this copy lacks, before anything is written. */
  readonly lacks?: (names: readonly string[]) => void;
  /** This copy is no member of the Raft group, so the backup lacks any store that the space has. */
  readonly lacksStore?: () => void;
  readonly progress?: (stage: 'checking' | 'writing', share: number) => void;
}

/**
 * The replica must be idle. Resolves with the number of batches in the file. A copy that is damaged, or lacks what
 * `file` has, never replaces it: it is written beside it, and the call rejects.
 */
export async function exportTo(
  file: string,
  runtime: SpaceRuntime,
  { lacks, lacksStore, progress }: ExportEvents = {},
): Promise<number> {
  const { held, lacking } = await checkFiles(runtime, share => progress?.('checking', share));
  if (lacking.length > 0) lacks?.(lacking.map(({ name }) => name));
  if (mayLackStore(runtime)) lacksStore?.();
  const { clock, missing, hasStore, writeTo } = await beginBackup(runtime, {
    files: held,
    progress: share => progress?.('writing', share),
  });
  // The earlier file shows losses that leave no trace, such as an emptied folder.
  const earlier = await earlierBackup(file, runtime);
  const extras = decodeExtras(earlier?.extras);
  const behind = runtime.replica.lacks(
    new Map([...(earlier?.clock ?? [])].filter(([name]) => name !== missingEntry)),
  );
  const changes = (count: number): string => `${String(count)} ${count === 1 ? 'change' : 'changes'}`;
  const cause = [
    missing > 0 && `is damaged, and cannot read ${changes(missing)}`,
    behind > 0 && `is behind the existing file by ${changes(behind)}`,
    lacking.some(({ id }) => extras?.files.some(one => one.id === id)) &&
      'lacks attached files that the existing file has',
    !hasStore && extras?.store !== undefined && 'lacks the store that the existing file has',
  ].find(one => one !== false);
  await replaceFile(cause === undefined ? file : `${file}.incomplete`, writeTo);
  if (cause === undefined) return countAhead(clock, new Map());
  throw new Error(
    `not written, because this copy ${cause}. ` +
      `What it has is in ${file}.incomplete. To complete it, let it meet another member, or --import an earlier file.`,
  );
}

/** Undefined if there is none, or it is under another key. */
async function earlierBackup(file: string, { keys }: SpaceRuntime): Promise<Backup | undefined> {
  if (!existsSync(file)) return undefined;
  const { backup } = decodeBackupWithAccess(await withSource(file, readLogPart));
  const earlier = await openBackup(nobleCrypto, keys.storage, backup);
  return earlier.ok ? earlier.backup : undefined;
}

/** Writes all of it or nothing. */
async function replaceFile(
  file: string,
  writeTo: (write: (bytes: Uint8Array) => Promise<void>) => Promise<void>,
): Promise<void> {
  const written = await open(`${file}.new`, 'w', 0o600);
  try {
    await writeTo(bytes => written.appendFile(bytes));
    await written.sync();
  } catch (error) {
    await rm(`${file}.new`, { force: true });
    throw error;
  } finally {
    await written.close();
  }
  await rename(`${file}.new`, file);
}

async function withSource<T>(file: string, use: (source: ByteSource) => Promise<T>): Promise<T> {
  const handle = await open(file, 'r');
  try {
    const { size } = await handle.stat();
    const read = async (at: number, length: number): Promise<Uint8Array> => {
      const bytes = new Uint8Array(Math.max(0, Math.min(length, size - at)));
      for (let done = 0; done < bytes.length;) {
        const { bytesRead } = await handle.read(
          bytes,
          done,
          Math.min(2 ** 30, bytes.length - done),
          at + done,
        );
        if (bytesRead === 0) return bytes.subarray(0, done);
        done += bytesRead;
      }
      return bytes;
    };
    return await use({ size, read });
  } finally {
    await handle.close();
  }
}

/** `hasStore`: the file's store is kept for a takeover. */
export type Imported = IngestResult & { readonly files?: RestoredFiles; readonly hasStore?: true };

export function importFrom(
  file: string,
  runtime: SpaceRuntime,
  progress?: (share: number) => void,
): Promise<Imported> {
  const { keys, replica, driver, platform } = runtime;
  return withSource(file, async source => {
    let extras: Uint8Array | undefined;
    const result = await ingestBackup(nobleCrypto, keys, await readLogPart(source), {
      replica,
      driver,
      run: effects => driver.run(effects),
      patienceMs,
      opened: backup => (extras = backup.extras),
    });
    if (result.added > 0) await platform.disk.restoreMark?.set();
    const { files, hasStore } = await restoreExtras(runtime, source, extras, progress);
    if (hasStore) await platform.disk.restoreMark?.set();
    return { ...result, ...(files && { files }), ...(hasStore && { hasStore }) };
  });
}
