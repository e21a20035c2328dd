/**
 * Writes a space, or some of its changes, to an encrypted file, and reads it back: docs/protocols/backup.md.
 * A separate chunk, loaded only when somebody asks for it.
 */
import type { SpaceKeys } from '../../base/space-keys.ts';
import { encryptLog } from '../../space/backup/copy-log.ts';
import { openBackup, encryptBackup } from '../../space/backup/encrypted-backup.ts';
import { accessRecordsIn, ingestBackup, type Backup } from '../../space/backup/ingest-backup.ts';
import type { Effect } from '../../replica/effects.ts';
import type { Replica } from '../../replica/replica.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { SpaceList } from '../session/space-list-session.ts';
import type { EncryptedCopy, ImportResult, MayLack, OnProgress } from '../session/storage-session.ts';
import type { Locks } from '../../space/access/api.ts';
import { until, type Watched } from '../../space/until.ts';
import { fromBase64Url, toHex } from '../../base/bytes.ts';
import type { DeviceId } from '../../base/ids.ts';
import {
  encodePointers,
  decodeBackupWithAccess,
  encodeBackupWithAccess,
} from '../../space/backup/backup-with-access.ts';
import {
  beginBackup,
  checkFiles,
  readLogPart,
  restoreExtras,
  sourceOf,
} from '../../space/backup/whole-backup.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { filesIfAny } from '../attachments/entrance.ts';
import { reachableBlob } from '../attachments/sources.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { blobOf } from './save-file.ts';

/** After this long without progress, the rest is not going to be delivered. */
const patienceMs = 5000;
/** Of the time that a backup of attached files takes, about this much is checking them. */
const checkingShare = 0.3;

export interface SpaceFiles {
  readonly runtime: SpaceRuntime;
  readonly session: SpaceSession;
  readonly replica: Replica;
  readonly driver: Watched;
  readonly keys: SpaceKeys;
  readonly run: (effects: readonly Effect[]) => void;
  /** The space's access lists, once their code is loaded. */
  readonly locks: () => Promise<Locks>;
  /** Those of the members' recovery codes, in base64url. */
  readonly pointers?: () => Iterable<string> | undefined;
  /** A file has brought the whole space. */
  readonly restored: () => void;
  readonly imageStore: Pick<SpaceList, 'spaces'>;
}

/**
 * What `device` lacks. If that includes the current key, the file also has the access lists that lead to it.
 */
export async function toFileFor(
  files: SpaceFiles,
  device: DeviceId,
  progress?: OnProgress,
): Promise<EncryptedCopy> {
  const { replica, keys } = files;
  const { gate } = replica;
  const { file, missing } = await encryptLog(files, new Map(replica.ackedBy(device) ?? []), progress);
  const listed =
    gate && (await files.locks()).state.lock?.devices.find(({ deviceId }) => deviceId === device);
  if (gate === undefined || listed?.hasLock !== false) return { file, missing };
  const batches = gate.records.flatMap(({ type, batch }) => (type === 'lock' ? [batch.bytes] : []));
  const accessBackup: Backup = { spaceId: keys.spaceId, since: new Map(), clock: new Map(), batches };
  const earlier = new Map(gate.olderKeys().map(key => [toHex(key), key])).values();
  const accessFiles = await Promise.all(
    [...earlier].map(key => encryptBackup(nobleCrypto, key, accessBackup)),
  );
  const head = encodeBackupWithAccess({ accessFiles, backup: new Uint8Array() });
  return { file: new Blob([head, file], { type: file.type }), missing };
}

/** The whole space, with what a device needs to go on from it. */
export async function toBackup(
  current: () => SpaceFiles,
  progress?: OnProgress,
  mayLack?: MayLack,
): Promise<EncryptedCopy | undefined> {
  const { runtime, session } = current();
  const attached = await filesIfAny(session);
  const checked = attached === undefined ? 0 : checkingShare;
  const { held, lacking: absent } = await checkFiles(
    runtime,
    share => progress?.(checked * share),
    async ({ id }) => {
      const file = attached?.get(id);
      return file !== undefined && (await reachableBlob(session, file)) !== undefined;
    },
  );
  const lacking = absent.map(({ name }) => name);
  if (lacking.length > 0 && (await mayLack?.(lacking)) === false) return undefined;
  // The key may have been replaced meanwhile.
  const files = current();
  const { replica } = files;
  // In a restricted space, the link that is saved with the file lets a device write only if the file has its
  // record.
  if (replica.gate !== undefined) (await files.locks()).link('edit');
  const pointers = [...(files.pointers?.() ?? [])].map(fromBase64Url).filter(one => one !== undefined);
  const isSettled = await until(
    files.driver,
    () => replica.status().keeping.type !== 'keeping',
    AbortSignal.timeout(patienceMs),
  );
  // A storage failure is already shown, and makes the backup all the more useful.
  if (!isSettled) throw new Error('the latest changes are still being saved, so the backup would lack them');
  const { missing, writeTo } = await beginBackup(runtime, {
    files: held,
    head: pointers.length === 0 ? undefined : encodePointers(pointers),
    progress: share => progress?.(checked + (1 - checked) * share),
  });
  return { file: held.length > 0 ? writeTo : await blobOf(writeTo), missing, lacking };
}

/**
 * `files`: called again after an access list in the file has given this device a new key. `linkKey`: the
 * storage key of a link that came with the file, and that the device may not have yet.
 */
export async function importFile(
  files: () => SpaceFiles,
  file: Blob,
  linkKey?: Uint8Array,
  progress?: OnProgress,
): Promise<ImportResult> {
  const source = sourceOf(file);
  const { accessFiles, backup: bytes } = decodeBackupWithAccess(await readLogPart(source));
  for (const accessFile of accessFiles) {
    const accessBackup = await openBackup(nobleCrypto, files().keys.storage, accessFile);
    if (accessBackup.ok) await follow(files, accessBackup.backup);
  }
  const { driver, replica, keys, run, restored, runtime, session } = files();
  let opened: Backup | undefined;
  const taken = await ingestBackup(nobleCrypto, keys, bytes, {
    replica,
    driver,
    run,
    patienceMs,
    opened: backup => (opened = backup),
  });
  // The file came with its link, and the mailbox may have been quicker.
  const isRestore = taken.added > 0 || linkKey !== undefined;
  // A vault's access file, which is news only to a device without an access list.
  if (opened?.clock.size === 0 && replica.gate === undefined) await follow(files, opened);
  else if (opened?.since.size === 0 && isRestore && accessFiles.length === 0) restored();
  if (opened?.extras !== undefined) {
    await filesIfAny(session);
    const extras = await restoreExtras(runtime, source, opened.extras, progress);
    if (extras.hasStore) restored();
    return { ...taken, ...(extras.files && { files: extras.files }) };
  }
  if (opened !== undefined || linkKey === undefined) return taken;
  // Only its access lists for now: under the old key, the rest could reach a device that they remove.
  const newer = await openBackup(nobleCrypto, linkKey, bytes);
  if (!newer.ok || !(await follow(files, newer.backup))) return taken;
  return importFile(files, file, linkKey, progress);
}

/** Passes a file's access lists to the device. Resolves with whether they gave it another key. */
async function follow(files: () => SpaceFiles, backup: Backup): Promise<boolean> {
  const { keys, run } = files();
  const access = await files().locks();
  for (const bytes of accessRecordsIn(nobleCrypto, backup)) run([{ type: 'lock-came', bytes }]);
  // Received access records are processed in a later task.
  await new Promise(resolve => setTimeout(resolve, 10));
  // An offer waits for the person's answer.
  await until(files().driver, () => !access.state.isMoving && access.state.offer === undefined);
  return files().keys !== keys;
}
