/**
 * Messages, backups and mailbox parts hold lists of items, each a signed batch or a pack (many batches
 * compressed together; pack.ts).
 */
import { assert } from '../../base/assert.ts';
import { packBatchesMax } from '../../base/limits.ts';
import type { Crypto } from '../../base/ports.ts';
import { isSigned, type Batch } from '../batch.ts';
import { countFitting, decodePack, encodePack, runsIn } from './pack.ts';

/** What a replica has found in a pack of `count` batches. */
export interface IngestedPack {
  readonly proven: readonly Batch[];
  readonly count: number;
}

export interface Item {
  readonly bytes: Uint8Array;
  /** Those that were asked for. A pack may hold more. */
  readonly batches: Batch[];
}

/**
 * Items that hold `batches`, which are in causal order. An unsigned batch brings its whole pack along
 * (PACK2). Signed ones are packed where at least `packedMin` stand together. With `isForReaders`, such a pack
 * loses what comes before these batches in each log, which may lie below the floor.
 */
export function itemsOf(
  crypto: Crypto,
  batches: readonly Batch[],
  packedMin = Infinity,
  isForReaders = false,
): Item[] {
  const needed = new Set(batches.map(batch => (isSigned(batch) ? undefined : batch.pack?.key)));
  const byKey = new Map<string, Item>();
  const items: Item[] = [];
  const signed: Batch[] = [];
  const flush = (): void => {
    for (let at = 0; at < signed.length;) {
      const count = signed.length - at < packedMin ? 0 : countFitting(signed.slice(at, at + packBatchesMax));
      const some = signed.slice(at, (at += Math.max(1, count)));
      items.push({ bytes: (count > 1 ? encodePack(crypto, some) : (some[0] as Batch)).bytes, batches: some });
    }
    signed.length = 0;
  };
  for (const batch of batches) {
    const { pack } = batch;
    if (pack === undefined || !needed.has(pack.key)) signed.push(batch);
    else if (byKey.get(pack.key)?.batches.push(batch) === undefined) {
      flush();
      byKey.set(pack.key, (items[items.length] = { bytes: pack.bytes, batches: [batch] }));
    }
  }
  flush();
  const stored = new Set(byKey.values());
  return isForReaders ? items.map(item => (stored.has(item) ? cut(crypto, item) : item)) : items;
}

function cut(crypto: Crypto, { bytes, batches }: Item): Item {
  const all = decodePack(crypto, bytes);
  assert(all.ok, 'a pack that was unpacked can be unpacked again');
  const wanted = new Set(batches.map(({ id }) => id));
  const kept = suffixesFrom(all.value, ({ id }) => wanted.has(id));
  return { bytes: kept === all.value ? bytes : encodePack(crypto, kept).bytes, batches };
}

/** Each run from its first wanted batch on. The rest of the run is that batch's proof. */
export function suffixesFrom(
  batches: readonly Batch[],
  isWanted: (batch: Batch) => boolean,
): readonly Batch[] {
  if (batches.every(isWanted)) return batches;
  const kept = new Set(
    runsIn(batches).flatMap(run => (run.some(isWanted) ? run.slice(run.findIndex(isWanted)) : [])),
  );
  return batches.filter(batch => kept.has(batch));
}
