/**
 * Everything that a replica has and its disk lacks, as batches. For a page that has lost its disk
 * and must reload to get it back (src/app/runtime/carried-changes.ts).
 */
import { assert } from '../../base/assert.ts';
import type { BatchId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import { decodeBatch, fillSignature, signedMessage, type Batch } from '../../sync/batch.ts';
import { closeBatch } from '../log/own-batches.ts';
import type { Replica } from '../replica.ts';
import type { Wiring } from '../wiring.ts';

export interface Unsaved {
  /** Others' batches, which ours may build on. */
  readonly received: readonly Batch[];
  /** The continuation of our log, without signatures. */
  readonly own: readonly Batch[];
}

/** Closes batches of the pending edits on a copy of the log's end, so the replica can go on. */
export const unsavedIn = (replica: Pick<Replica, 'inspect'>): Unsaved => replica.inspect(unsavedOf);

function unsavedOf({ config, ownLog, log, delivery, writeQueue, hybridClock }: Wiring): Unsaved {
  const { name } = ownLog;
  const { unstored } = writeQueue;
  const batches = unstored.filter(batch => ownLog.has(batch));
  const bodies = delivery.documents.peekPending();
  const clock = new Map(log.clock);
  let tail: { readonly id: BatchId; readonly nextCounter: number } | undefined = log.tailOf(name);
  let frontier = log.dependenciesFor(name);
  const context = {
    config,
    name,
    hybridClock,
    records: [...ownLog.records],
    log: {
      clock,
      tailOf: (of: typeof name) => (of === name ? tail : log.tailOf(of)),
      lastOf: () => undefined,
      dependenciesFor: () => frontier,
    },
    documents: {
      get hasPending() {
        return bodies.length > 0;
      },
      drainPending: () => {
        const body = bodies.shift();
        assert(body !== undefined, 'only pending work is taken');
        return body;
      },
    },
  };
  for (let batch = closeBatch(context); batch !== undefined; batch = closeBatch(context)) {
    const { id, sequence, dependencies } = batch;
    batches.push(batch);
    clock.set(name, sequence + 1);
    // Only batches that join a wide frontier read the counter, and they come before any edit.
    tail = { id, nextCounter: tail?.nextCounter ?? 0 };
    frontier = frontier.filter(other => !dependencies.includes(other));
  }
  return { received: unstored.filter(batch => !ownLog.has(batch)), own: batches };
}

/** Throws if one of them is damaged. */
export function decodeUnsaved(crypto: Crypto, batches: readonly Uint8Array[]): Batch[] {
  return batches.map(bytes => {
    const batch = decodeBatch(crypto, bytes);
    if (!batch.ok) throw new Error(`an unsaved batch is damaged: ${batch.reason}`);
    return batch.value;
  });
}

/** What the device must sign for one of `own`, and where the signature goes. */
export function signingOf({ id, bytes }: Batch): {
  message: Uint8Array;
  fill: (signature: Uint8Array) => void;
} {
  return { message: signedMessage(id), fill: signature => fillSignature(bytes, signature) };
}
