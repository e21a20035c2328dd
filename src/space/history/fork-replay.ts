/**
 * Prepares a fork in a long log. A fork renames operations from its log index on, so the documents must be
 * rebuilt. The earlier batches keep their meaning, and are replayed here, one pack (stored run of batches) at
 * a time. Only the later ones are needed in memory.
 */
import type { Prefix } from '../../replica/history/history.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Branch } from '../../sync/branches.ts';
import { span } from '../../sync/numbers.ts';
import type { Context } from './context.ts';
import { TransientFailure } from '../runtime/failures.ts';

const ignore = (): void => undefined;

/** The documents after the first `count` batches. Rejects if one of those is lost. */
export async function replayPrefix(context: Context, count: number): Promise<Prefix> {
  const { port, log, unit } = context.state;
  const documents = port.newDocuments();
  for (let next = 0; next < count;) {
    const logIndexes = log.slice(span(next, Math.min(count, next + 2 * unit)));
    const batches = await log.read(logIndexes);
    if (!context.isOpen || batches.length < logIndexes.length)
      throw new TransientFailure('the history cannot be read');
    for (const batch of batches) documents.apply(batch, ignore, ignore, port.log.readingOf(batch));
    next += logIndexes.length;
  }
  return { count, documents: documents.save() };
}

/**
 * The batches that precede the fork in its log, back to the last edit. They determine the counter with which
 * a branch begins.
 */
export async function readPredecessors(
  { state: { port, log } }: Context,
  logIndex: number,
): Promise<Batch[]> {
  const found: Batch[] = [];
  for (
    let branch: Branch | undefined = port.log.branchAt(logIndex);
    branch !== undefined;
    branch = branch.parent
  )
    for (let at = branch.logIndexes.countBelow(logIndex) - 1; at >= 0; at--) {
      const [batch] = await log.read([branch.logIndexes.at(at) as number]);
      if (batch === undefined) throw new TransientFailure('the history cannot be read');
      found.push(batch);
      if (batch.body.type === 'operations') return found;
    }
  return found;
}
