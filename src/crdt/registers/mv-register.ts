/**
 * A register that keeps what was written at the same time (multi-value register; DeCandia et al.
 * 2007, Dynamo; Shapiro et al. 2011, section 3.2.2): It holds one value after one write, and
 * several until somebody has seen all of them and decided. It needs no clock: a write names the
 * writes that it has seen (their dots), and overwrites those.
 *
 * The state is a set of dotted version vectors (src/clocks/dotted-version-vector.ts).
 */
import { assert } from '../../base/assert.ts';
import { contains, DottedVersionVectorSet } from '../../clocks/dotted-version-vector.ts';
import type { Applied, Context, OpId } from '../context.ts';
import { drawId, refuseId } from '../log-order.ts';
import { storable, type Value } from '../value.ts';
import type { MVChange, MVSetOp } from './messages.ts';
import { OverwriteCheck, type Siblings } from './siblings.ts';

/** A multi-value register, which keeps all concurrent writes. */
export class MVRegister {
  /** The state itself, for the codec. */
  readonly siblings: Siblings;
  readonly #context: Context;

  constructor(context: Context, siblings: Siblings = new DottedVersionVectorSet<Value>()) {
    this.#context = context;
    this.siblings = siblings;
  }

  /**
   * One for each write that no other overwrote, in the order of their authors' ids, which is the
   * same on every replica. Empty before the first write. Two may be equal if two people wrote the
   * same.
   */
  values(): readonly Value[] {
    return this.siblings.siblings().map(({ value }) => value);
  }

  /** Overwrites everything that it holds now. */
  localSet(value: Value): readonly MVSetOp[] {
    return this.localSetOver(value, this.siblings.overwrittenBy(this.#context.replicaId));
  }

  /** @internal Overwrites only this replica's own write, and `overwrites` of others. */
  localSetOver(value: Value, overwrites: readonly OpId[]): readonly MVSetOp[] {
    const copy = storable(value);
    const { replicaId } = this.#context;
    const id = drawId(this.#context, this.siblings.context.get(replicaId) ?? 0);
    const ops: readonly MVSetOp[] = [{ type: 'set', id, value: copy, overwrites }];
    const applied = this.apply(ops);
    assert(applied.ok, 'a write made here breaks no rule');
    return ops;
  }

  /** The reason why `apply` would refuse `ops`. Changes nothing. */
  refuse(ops: readonly MVSetOp[]): string | undefined {
    const [only] = ops;
    if (only !== undefined && ops.length === 1) return refuseId(only.id) ?? this.#refuseOnly(only);
    const check = new OverwriteCheck(this.siblings.context);
    for (const { id, overwrites } of ops) {
      const reason = refuseId(id) ?? check.refuse(id, overwrites);
      if (reason !== undefined) return reason;
    }
    return undefined;
  }

  /** For a single write: nothing before it in its list needs to be remembered. */
  #refuseOnly({ id, overwrites }: MVSetOp): string | undefined {
    const { context } = this.siblings;
    if (contains(context, id)) return undefined;
    for (const dot of overwrites) if (!contains(context, dot)) return 'unknown write';
    return undefined;
  }

  /** Applies all or none, and skips what is already here. */
  apply(ops: readonly MVSetOp[]): Applied<MVChange> {
    const reason = this.refuse(ops);
    if (reason !== undefined) return { ok: false, reason };
    let changed = false;
    for (const { id, value, overwrites } of ops)
      if (this.siblings.write(id, value, this.#overwritten(id, overwrites))) changed = true;
    return { ok: true, changes: changed ? [{ values: this.values() }] : [] };
  }

  /**
   * Adds the writes that need not be named: its author's earlier ones, under the replica ids that it had
   * before its log forked.
   */
  #overwritten({ replicaId }: OpId, overwrites: readonly OpId[]): readonly OpId[] {
    const forebears = this.#context.forebears?.(replicaId) ?? [];
    if (forebears.length === 0) return overwrites;
    return [...overwrites, ...forebears.flatMap(forebear => this.siblings.siblingOf(forebear)?.dot ?? [])];
  }
}
