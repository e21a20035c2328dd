/**
 * Reads all batches of a disk, whether the access list admits them or not, and replaces some of its packs
 * (compressed runs of batches).
 */
import type { SpaceKeys } from '../../base/space-keys.ts';
import { decodeStored } from '../../replica/disk/stored-batches.ts';
import { PackDirectory } from '../../replica/history/pack-directory.ts';
import type { BatchKey, StoredSpace } from '../../storage/store.ts';
import { isSigned, type Batch } from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { shortKeyOf } from '../../sync/packs/key.ts';
import { encodePack } from '../../sync/packs/pack.ts';
import { readPack } from '../history/stored-log.ts';
import type { Platform } from '../runtime/platform.ts';
import { TransientFailure } from '../runtime/failures.ts';

export interface DiskLog {
  readonly stored: StoredSpace;
  /** By key. A damaged pack is empty. */
  readonly packs: ReadonlyMap<string, readonly Batch[]>;
  /** The keys of the packs that were not read. */
  readonly skipped: readonly string[];
  /** The batches that have a record of their own. */
  readonly loose: readonly Batch[];
  /** Packs may overlap, so a batch can occur twice. */
  readonly all: readonly Batch[];
}

export async function readLog(
  { disk }: Platform,
  keys: SpaceKeys,
  skips?: (key: string) => boolean,
): Promise<DiskLog> {
  const skipped: string[] = [];
  const stored = await disk.load();
  const packs = new Map<string, Batch[]>();
  if (stored.packs !== undefined) {
    const { reader } = await disk.loadHistory();
    const directory = new PackDirectory();
    directory.merge(stored.packs);
    for (const key of [...directory.packs.keys()])
      if (skips?.(key) === true) skipped.push(key);
      else packs.set(key, await readPack(nobleCrypto, reader, directory, key));
    const still = new Set(await reader.packKeys());
    if ([...packs.keys()].some(key => !still.has(key)))
      throw new TransientFailure('another tab has changed the packs');
  }
  const loose = decodeStored({ crypto: nobleCrypto, keys }, stored.batches).batches;
  return { stored, packs, skipped, loose, all: [...packs.values(), loose].flat() };
}

export const isDamaged = ({ stored, packs }: DiskLog): boolean =>
  stored.damaged.some(({ kind }) => kind === 'batch') ||
  [...packs.values()].some(({ length }) => length === 0);

export const keyOf = ({ replicaId, sequence, id }: Batch): BatchKey => ({ replicaId, sequence, batchId: id });

/** `rests`: by the key of each pack to delete, those of its batches that stay. */
export function replacePacks(rests: ReadonlyMap<string, readonly Batch[]>) {
  const all = [...rests.values()];
  return {
    batches: all.filter(rest => rest.every(isSigned)).flat(),
    packs: all.filter(rest => !rest.every(isSigned)).map(rest => encodePack(nobleCrypto, rest)),
    droppedPacks: [...rests.keys()].flatMap(key => [key, shortKeyOf(key)]),
  };
}
