/**
 * Our own log grows here: pending edits become a batch. From then on the batch is delivered and stored like
 * any other. Its signature is made in the transaction that stores it.
 *
 * Each batch costs a signature and a transaction. So what is edited while one is under way gathers and shares
 * the next, unless the write queue lets it follow at once. Typing goes out without delay, but a burst does
 * not become one batch per character.
 */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import { batchDependenciesMax } from '../../base/limits.ts';
import type { HybridLogicalClock } from '../../clocks/hybrid-logical-clock.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import {
  encodeUnsigned,
  unsignedBatch,
  type Batch,
  type BatchHeader,
  type RecordBody,
} from '../../sync/batch.ts';
import { certificateFor } from '../../sync/certificate.ts';
import type { ReplicaConfig } from '../config.ts';
import type { Documents } from '../documents/documents.ts';

/** Where logs end: `BatchLog`, or what stands in for it. */
interface Ends {
  readonly clock: ReadonlyVectorClock;
  tailOf(name: ReplicaId): { readonly id: BatchId; readonly nextCounter: number } | undefined;
  dependenciesFor(name: ReplicaId): BatchId[];
}

export interface OwnBatchesContext {
  readonly config: ReplicaConfig;
  readonly log: Ends;
  /** The clock name of the log that it goes into: this replica's name, or that of its branch. */
  readonly name: ReplicaId;
  readonly hybridClock: HybridLogicalClock;
  readonly documents: Pick<Documents, 'hasPending' | 'drainPending'>;
  /** Records to write, before any edit. The one that is written is removed. */
  readonly records: RecordBody[];
}

/**
 * A batch of what is pending, without its signature. The log's first batch is its certificate.
 * Undefined if nothing is pending. If the frontier is wider than a batch can name, the batch joins
 * a part of it and has no operations: the pending edits wait for a later batch.
 */
export function closeBatch(context: OwnBatchesContext): Batch | undefined {
  const { config, log, name, hybridClock, documents, records } = context;
  const { keys, crypto, replicaId, device, tabIndex, incarnation, clock } = config;
  const tail = log.tailOf(name);
  if (tail !== undefined && !documents.hasPending && records.length === 0) return undefined;
  const closed = config.goesOnFrom === undefined ? undefined : log.tailOf(config.goesOnFrom)?.id;
  const closure = tail === undefined && closed !== undefined ? { closes: closed } : {};
  const frontier = log.dependenciesFor(name);
  // Others may have built on it. We name it all the same: then everyone who has the closing batch has the
  // closed log.
  const dependencies = [
    ...new Set([...(closed === undefined || tail !== undefined ? [] : [closed]), ...frontier]),
  ].slice(0, batchDependenciesMax);
  const joins = frontier.length > batchDependenciesMax;
  const body =
    tail === undefined
      ? { ...certificateFor(crypto, keys, replicaId, device, tabIndex), ...closure }
      : joins
        ? ({ type: 'operations', firstCounter: tail.nextCounter, sections: [] } as const)
        : (records.shift() ?? documents.drainPending());
  const header: BatchHeader = {
    spaceId: keys.spaceId,
    replicaId,
    incarnation,
    sequence: log.clock.get(name) ?? 0,
    previous: tail?.id,
    dependencies: dependencies.sort(),
    stamp: hybridClock.stamp(clock.wallMs()),
  };
  const { id, unsigned } = encodeUnsigned(crypto, header, body);
  return unsignedBatch(id, header, body, unsigned);
}
