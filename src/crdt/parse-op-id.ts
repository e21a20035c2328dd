import { isId, type ReplicaId } from '../base/ids.ts';
import type { OpId } from './context.ts';
import type { Value } from './value.ts';

/** Reads an id that a document stores as `replica.counter`. */
export function parseOpId(key: Value | undefined): OpId | undefined {
  const [, replicaId = '', counter] = typeof key === 'string' ? (/^(\w+)\.(\d{1,15})$/.exec(key) ?? []) : [];
  return isId(replicaId) ? { replicaId: replicaId as ReplicaId, counter: Number(counter) } : undefined;
}
