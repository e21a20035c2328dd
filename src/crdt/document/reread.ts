/**
 * After loading a document that an older version saved, applies the entries that the older version could not
 * decode, and so kept unread.
 */
import type { Context } from '../context.ts';
import { decodeEntry } from './batch-codec.ts';
import type { Container } from './container.ts';
import type { LeafOp } from './kinds.ts';

/**
 * Applies those of the container's unread entries that can be read now, causes first. The others
 * stay unread, and so does everything that builds on them.
 */
export function reread(container: Container, context: Context): void {
  const { kind, unread } = container;
  if (kind === undefined) return;
  const value = container.leaf(context);
  container.unread = unread.filter(({ id, entry }) => {
    const decoded = decodeEntry(entry.container, entry.counters, entry.bytes, id.replicaId, id.counter);
    if (!decoded.ok || decoded.value.type === 'unread') return true;
    return !kind.apply(value, decoded.value.ops as readonly LeafOp[]).ok;
  });
}
