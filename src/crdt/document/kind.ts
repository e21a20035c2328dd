/**
 * What a document needs of a type of value. Each type keeps its own operations, codecs and rules;
 * the document only carries them. So a new type is one more object of this shape (kinds.ts).
 */
import type { Decoded } from '../../base/codec.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { Applied, Context, OpId } from '../context.ts';
import type { Replicas } from '../replicas.ts';

export interface Kind<Value, Op extends { readonly id: OpId }, Change> {
  /** Stands in saved bytes, so it never changes. */
  readonly code: number;
  readonly name: string;
  /**
   * The first byte of the operation lists that this version writes. A list with a higher one is
   * kept unread.
   */
  readonly opsVersion: number;
  readonly create: (context: Context) => Value;
  /** The reason why `apply` would refuse `ops` as a whole. Changes nothing. */
  readonly refuse: (value: Value, ops: readonly Op[]) => string | undefined;
  readonly apply: (value: Value, ops: readonly Op[]) => Applied<Change>;
  /**
   * Removes everything that `value` holds now, and nothing that others add meanwhile: two replicas
   * that clear at once have cleared once. Returns the operations.
   */
  readonly clear: (value: Value) => readonly Op[];
  /** How many counters one operation uses, at least 1. */
  readonly countersOf: (op: Op) => number;
  /** The same operations in fewer. */
  readonly join: (ops: readonly Op[]) => readonly Op[];
  readonly encodeOps: (ops: readonly Op[], replicaId: ReplicaId, firstCounter: number) => Uint8Array;
  /** Also refuses operations that do not use `counters` counters. */
  readonly decodeOps: (
    bytes: Uint8Array,
    replicaId: ReplicaId,
    firstCounter: number,
    counters: number,
  ) => Decoded<readonly Op[]>;
  /**
   * Canonical: equal values have equal bytes. `replicas`: those of the document that contains it.
   */
  readonly encode: (value: Value, replicas?: Replicas) => Uint8Array;
  /**
   * Also refuses ids that the document has not seen, since they would be given out again. While the caller
   * only validates (`decodeValidated`), the value may be `undefined` or incomplete.
   */
  readonly decode: (bytes: Uint8Array, context: Context, replicas?: Replicas) => Decoded<Value>;
}
