/**
 * Messages, backups and mailbox parts hold lists of items, each a signed batch or a pack (many batches
 * compressed together; pack.ts).
 */
import { packBatchesMax } from '../../base/limits.ts';
import type { Crypto } from '../../base/ports.ts';
import { isSigned, type Batch } from '../batch.ts';
import { countFitting, encodePack } from './pack.ts';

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
 * (PACK2). Signed ones are packed where at least `packedMin` stand together.
 */
export function itemsOf(crypto: Crypto, batches: readonly Batch[], packedMin = Infinity): Item[] {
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
  return items;
}
