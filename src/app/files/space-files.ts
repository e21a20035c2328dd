/**
 * Writes a space, or some of its changes, to a sealed file, and reads it back:
 * docs/protocols/backup.md. A separate chunk, loaded only when somebody asks for it.
 */
import type { SpaceKeys } from '../../base/space-keys.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import { sealBackup } from '../../space/backup/sealed-backup.ts';
import { readWholeLog } from '../../space/backup/whole-log.ts';
import { takeBackup } from '../../space/backup/take-backup.ts';
import type { Effect } from '../../replica/effects.ts';
import type { Replica } from '../../replica/replica.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import type { TakenFile } from '../session/space-session.ts';

/** After this long without progress, the rest is not going to be delivered. */
const patienceMs = 5000;

export interface SpaceFiles {
  readonly replica: Replica;
  readonly keys: SpaceKeys;
  readonly run: (effects: readonly Effect[]) => void;
}

/** What the disk has beyond `since`. */
export async function toFile({ replica, keys }: SpaceFiles, since: ReadonlyVectorClock): Promise<Blob> {
  await readWholeLog(replica);
  const clock = new Map(replica.durableClock);
  const batches = [...replica.batchesBeyond(since)];
  const backup = { spaceId: keys.spaceId, since, clock, batches };
  const bytes = await sealBackup(nobleCrypto, keys.storage, backup);
  return new Blob([bytes], { type: 'application/octet-stream' });
}

export async function takeFile({ replica, keys, run }: SpaceFiles, file: Blob): Promise<TakenFile> {
  await until(() => replica.verification.type !== 'reading');
  return takeBackup(nobleCrypto, keys, new Uint8Array(await file.arrayBuffer()), {
    replica,
    run,
    patienceMs,
  });
}

async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await new Promise(resolve => setTimeout(resolve, 10));
}
