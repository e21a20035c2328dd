/**
 * Our own log grows here: pending edits become a batch. From then on the batch is delivered and stored like
 * any other. Its signature is made in the transaction that stores it.
 *
 * Each batch costs a signature and a transaction. So what is edited while one is under way gathers and shares
 * the next, unless the write queue lets it follow at once. Typing goes out without delay, but a burst does
 * not become one batch per character.
 */
import type { BatchId, DocumentId, ReplicaId } from '../../base/ids.ts';
import { batchDependenciesMax } from '../../base/limits.ts';
import type { HybridLogicalClock } from '../../clocks/hybrid-logical-clock.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import {
  encodeUnsigned,
  textSection,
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
  lastOf(name: ReplicaId): Batch | undefined;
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
  /** Further dependencies. They are removed too. */
  readonly alsoNamed?: BatchId[];
}

/** The text that a batch edits, if it does nothing else. */
function typedTextOf(body: Batch['body'] | undefined): DocumentId | undefined {
  const [section, ...others] = body?.type === 'operations' ? body.sections : [];
  return section?.kind === textSection && others.length === 0 ? section.documentId : undefined;
}

/**
 * The wall time for a batch's stamp. Milliseconds would be two thirds of a pack of keystrokes, so a batch that
 * continues typing has whole seconds. The first one in a text keeps its time, by which History tells changes apart.
 */
export function timeOf(body: Batch['body'], previous: Batch | undefined, wallMs: number): number {
  const text = typedTextOf(body);
  return text !== undefined && text === typedTextOf(previous?.body) ? wallMs - (wallMs % 1000) : wallMs;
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
  const frontier = [...(context.alsoNamed?.splice(0) ?? []), ...log.dependenciesFor(name)];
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
    stamp: hybridClock.stamp(timeOf(body, log.lastOf(name), clock.wallMs())),
  };
  const { id, unsigned } = encodeUnsigned(crypto, header, body);
  return unsignedBatch(id, header, body, unsigned);
}
