import type { StoreTransaction } from '../../storage/store.ts';
import type { Batch } from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { rangesOf } from '../../sync/packs/key.ts';
import { decodePack } from '../../sync/packs/pack.ts';

/** For checkers. Rows of signatures and of the index hold no batches. */
export function batchesInPacks(rows: NonNullable<StoreTransaction['packs']>): Batch[] {
  return rows.flatMap(({ key, bytes }) => {
    const pack = rangesOf(key).length > 0 ? decodePack(nobleCrypto, bytes) : undefined;
    return pack?.ok === true ? pack.value : [];
  });
}
