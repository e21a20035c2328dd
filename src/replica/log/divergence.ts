/**
 * What two sides of a partition wrote concurrently, from where they diverged (the fork) to where each has
 * what the other wrote (the join). Wall-clock time cannot decide this. Dependencies do: the first batch that
 * depends on one of the other side is after the join, and so is everything that depends on it.
 */
import type { BatchId, DocumentId, ReplicaId } from '../../base/ids.ts';
import { textSection, type Batch, type Operations } from '../../sync/batch.ts';
import type { Deliveries } from '../../sync/delivery-order.ts';

/** What is remembered of a batch, so that memory need not hold all of it. */
export interface DivergedBatch {
  readonly id: BatchId;
  readonly replicaId: ReplicaId;
  /** When it was written, by its author's clock. */
  readonly wallMs: number;
  /** The texts that it writes in. */
  readonly texts: readonly DocumentId[];
}

export interface Divergence {
  /** How many batches were delivered before the sides diverged. */
  readonly fork: number;
  /** In the order of delivery. */
  readonly mine: readonly DivergedBatch[];
  readonly theirs: readonly DivergedBatch[];
}

/**
 * `delivered`: the batches of the log, as it grows; all from `fork` on are in memory. Batches that
 * write nothing, such as certificates, are in no lane.
 */
export function divergenceSince(
  delivered: Deliveries,
  fork: number,
  isMine: (batch: Batch) => boolean,
): Divergence {
  const [mine, theirs]: [DivergedBatch[], DivergedBatch[]] = [[], []];
  /** By id: the batches of each side, and those that build on them. */
  const [onMine, onTheirs] = [new Set<BatchId>(), new Set<BatchId>()];
  for (let at = fork; at < delivered.length; at++) {
    const batch = delivered.at(at);
    if (batch === undefined) continue;
    const before = [...batch.dependencies, ...(batch.previous === undefined ? [] : [batch.previous])];
    const knowsMine = before.some(id => onMine.has(id));
    const knowsTheirs = before.some(id => onTheirs.has(id));
    const own = isMine(batch);
    if (own || knowsMine) onMine.add(batch.id);
    if (!own || knowsTheirs) onTheirs.add(batch.id);
    if (batch.body.type !== 'operations') continue;
    if (own && !knowsTheirs) mine.push(remembered(batch, batch.body));
    if (!own && !knowsMine) theirs.push(remembered(batch, batch.body));
  }
  return { fork, mine, theirs };
}

function remembered({ id, replicaId, stamp }: Batch, operations: Operations): DivergedBatch {
  return { id, replicaId, wallMs: stamp.wallMs, texts: textsIn(operations) };
}

/** The pages whose text these change. */
export const textsIn = (body: Batch['body']): readonly DocumentId[] =>
  body.type === 'operations'
    ? body.sections.filter(({ kind }) => kind === textSection).map(({ documentId }) => documentId)
    : [];
