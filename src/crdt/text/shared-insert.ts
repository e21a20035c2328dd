/**
 * An insert that several replicas can make at once, and that happens once. Its characters belong to no replica:
 * their author is a hash of what they stand for, so equal inserts have equal ids, and a text skips what it has.
 * Only the texts of a document read it. It travels as an extension (extension-codec.ts) of one counter.
 */
import { concatBytes, fromHex, toHex } from '../../base/bytes.ts';
import { idBytes, type ReplicaId } from '../../base/ids.ts';
import type { OpId } from '../context.ts';
import { decodeTextOps, encodeTextOps } from './codec.ts';
import type { InsertOp, TextOp } from './messages.ts';

const SHARED_INSERT = 3;

/** Stored. Such an author's id begins with it; a replica's does with a chance of 2^-48. */
export const sharedAuthorPrefix = '000000000000';

/** `insert` begins at counter 0 of its author. */
export function sharedInsertOp(id: OpId, insert: InsertOp): TextOp {
  const { replicaId } = insert.id;
  const bytes = concatBytes(fromHex(replicaId), encodeTextOps([insert], replicaId, 0));
  return { type: 'unknown', id, kind: SHARED_INSERT, counters: 1, bytes };
}

/** The insert that `op` stands for, or else `op`. */
export function unshared(op: TextOp): TextOp {
  if (op.type !== 'unknown' || op.kind !== SHARED_INSERT) return op;
  const author = toHex(op.bytes.subarray(0, idBytes)) as ReplicaId;
  const read = decodeTextOps(op.bytes.subarray(idBytes), author, 0);
  const [insert] = read.ok && author.startsWith(sharedAuthorPrefix) ? read.value : [];
  return insert?.type === 'insert' ? insert : op;
}
