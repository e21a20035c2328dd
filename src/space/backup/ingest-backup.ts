/**
 * Ingests an encrypted backup into a running replica. It goes only as fast as signatures are checked, until
 * the disk has everything or progress stops.
 */
import type { Crypto } from '../../base/ports.ts';
import type { SpaceKeys } from '../../base/space-keys.ts';
import { countAhead, covers, type ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import { decodeBackupWithAccess } from './backup-with-access.ts';
import { isEncryptedWith, openBackup, type BackupRefusal } from './encrypted-backup.ts';
import type { Backup } from '../../sync/backup.ts';
import { decodeBatch, isPack, recordKinds } from '../../sync/batch.ts';
import { until, type Watched } from '../until.ts';

export type { Backup };

/** How many bytes of batches the replica gets at once, or one batch if that is longer. */
const bytesAtOnce = 128 * 1024;
/** The bytes that await verification stay below this: at four times as many the replica refuses more. */
const verifyingBytesLow = 512 * 1024;

/** The replica to fill, and `run`, which carries out its effects. */
export interface IngestTarget<Effects> {
  readonly replica: {
    readonly clock: ReadonlyVectorClock;
    readonly durableClock: ReadonlyVectorClock;
    readonly held: { readonly verifyingBytes: number; readonly uncertifiedBytes: number };
    /** Set under an access list. */
    readonly gate?: { olderKeys(): readonly Uint8Array[] } | undefined;
    readonly history?: { search(): Promise<void> } | undefined;
    ingestRecords(batches: readonly Uint8Array[]): Effects;
    ingest(batches: readonly Uint8Array[]): Effects;
  };
  readonly driver: Watched;
  readonly run: (effects: Effects) => void;
  /** After this long without any progress, the rest will not be delivered. */
  readonly patienceMs: number;
  /** Called once the file has proved to be of this space. */
  readonly opened?: (backup: Backup) => void;
}

export type IngestResult =
  | { readonly ok: true; readonly added: number }
  /**
   * `incomplete`: some of it builds on batches that are neither in it nor here, or was refused. The rest was
   * ingested.
   */
  | {
      readonly ok: false;
      readonly reason: BackupRefusal | 'another-space' | 'incomplete';
      readonly added: number;
    };

export async function ingestBackup<Effects>(
  crypto: Crypto,
  keys: SpaceKeys,
  file: Uint8Array,
  { replica, driver, run, patienceMs, opened: onOpened }: IngestTarget<Effects>,
): Promise<IngestResult> {
  const bytes = decodeBackupWithAccess(file).backup;
  const older = replica.gate?.olderKeys().find(key => isEncryptedWith(crypto, key, bytes));
  const opened = await openBackup(crypto, older ?? keys.storage, bytes);
  if (!opened.ok) return { ...opened, added: 0 };
  const { spaceId, clock, batches } = opened.backup;
  if (spaceId !== keys.spaceId) return { ok: false, reason: 'another-space', added: 0 };
  onOpened?.(opened.backup);
  const before = new Map(replica.clock);
  await feedBatches({ replica, driver, run }, batches);
  const stored = (): number => countAhead(replica.durableClock, before);
  while (!covers(replica.durableClock, clock)) {
    const reached = stored();
    if (!(await until(driver, () => stored() > reached, AbortSignal.timeout(patienceMs)))) break;
  }
  const added = stored();
  return covers(replica.durableClock, clock)
    ? { ok: true, added }
    : { ok: false, reason: 'incomplete', added };
}

/** Hands the replica batches as fast as it checks them. Resolves when it has been given the last. */
export async function feedBatches<Effects>(
  { replica, driver, run }: Pick<IngestTarget<Effects>, 'replica' | 'driver' | 'run'>,
  batches: readonly Uint8Array[],
): Promise<void> {
  // A log's batches wait apart while its certificate is being checked.
  const hasRoom = (): boolean => {
    const { verifyingBytes, uncertifiedBytes } = replica.held;
    return verifyingBytes === 0 || verifyingBytes + uncertifiedBytes < verifyingBytesLow;
  };
  // The file may have another branch of a log, with the numbers of old batches.
  if (replica.history) await replica.history.search();
  run(replica.ingestRecords(batches));
  for (let from = 0, to = 0; from < batches.length; from = to) {
    for (let bytes = 0; to < batches.length && bytes < bytesAtOnce; to++) bytes += batches[to]?.length ?? 0;
    run(replica.ingest(batches.slice(from, to)));
    // What follows a pack builds on it, and only some thousand batches may wait.
    const isReady = batches.slice(from, to).some(isPack) ? () => replica.held.verifyingBytes === 0 : hasRoom;
    if (!(await until(driver, isReady)) || driver.isClosed) return;
  }
}

/** The batches of a backup that are access lists. */
export function accessRecordsIn(crypto: Crypto, { batches }: Backup): Uint8Array[] {
  return batches.filter(bytes => {
    const batch = decodeBatch(crypto, bytes);
    const body = batch.ok ? batch.value.body : undefined;
    return body?.type === 'record' && body.kind === recordKinds.lock;
  });
}
