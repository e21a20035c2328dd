/** Reads deleted characters from disk for the check after a merge, which is synchronous and retries later. */
import { type OpId, opKey } from '../../../crdt/context.ts';
import type { TextOp } from '../../../crdt/text/messages.ts';
import { textOpsIn, carriedOpsIn } from '../../../replica/documents/text-ops.ts';
import type { Replica } from '../../../replica/replica.ts';
import { LogReader } from '../../../space/reading/log-reader.ts';

/** By the id of each character that was asked for. Null if the log has no such operation. */
type Fetched = Map<string, TextOp | null | 'reading'>;

const fetchedBy = new WeakMap<Replica, Fetched>();

export const isReadingInserts = (replica: Replica): boolean =>
  [...(fetchedBy.get(replica)?.values() ?? [])].includes('reading');

/** The operations that inserted these characters. Undefined while they are being read. */
export function olderInserts(replica: Replica, ids: readonly OpId[]): Iterable<TextOp> | undefined {
  // After a start from a shared checkpoint, the log has not been loaded yet.
  const { verification } = replica;
  if (verification.type === 'promised') return verification.isStalled ? [] : undefined;
  const fetched: Fetched = fetchedBy.get(replica) ?? new Map<string, never>();
  fetchedBy.set(replica, fetched);
  const unasked = ids.filter(id => !fetched.has(opKey(id)));
  if (unasked.length > 0) fetchInserts(replica, unasked, fetched).catch(console.error);
  const found = ids.map(id => fetched.get(opKey(id)) ?? null);
  return found.includes('reading') ? undefined : new Set(found.filter(op => op !== null && op !== 'reading'));
}

async function fetchInserts(replica: Replica, ids: readonly OpId[], fetched: Fetched): Promise<void> {
  const left = new Set(ids.map(opKey));
  for (const key of left) fetched.set(key, 'reading');
  const take = (ops: readonly TextOp[]): void => {
    for (const op of ops)
      for (let at = 0; op.type === 'insert' && at < op.text.length; at++) {
        const key = opKey({ ...op.id, counter: op.id.counter + at });
        if (left.delete(key)) fetched.set(key, op);
      }
  };
  try {
    const reader = new LogReader(replica);
    for await (const some of reader.around(ids))
      take(some.flatMap(({ batch }) => [...textOpsIn(batch, replica).values()].flat()));
    // The missing operations are from before the history was erased. Most of those are at the very beginning
    // of the log.
    if (ids.every(({ replicaId }) => (reader.log.branchNamed(replicaId)?.tail?.nextCounter ?? 0) > 0)) return;
    for await (const some of reader.stream(0, replica.delivered.length)) {
      take(some.flatMap(({ batch }) => carriedOpsIn(batch)));
      if (left.size === 0) break;
    }
  } finally {
    for (const key of left) fetched.set(key, null);
  }
}
