/**
 * The registers of a document, which are cleared when their key is removed. A register that keeps
 * only one value and its stamp cannot be emptied. A write made at the same time, by a slow clock,
 * would lose to what was just removed, and a replica that had dropped it as a loser could not bring
 * it back.
 *
 * So both registers are multi-value registers underneath: they keep everything that no known write
 * has overwritten, and clearing is a write of nothing. A write made at the same time is not
 * overwritten by it, and then shows alone. The register of one value reads the latest of what is
 * kept, by stamp and then by id. That is what an LWW-Register shows (lww-register.ts): an
 * overwriting write gets a later stamp, so the latest of all writes was never overwritten. Nor does
 * a stamp win for ever: even the last possible stamp goes with the write that carries it.
 *
 * In the register underneath, `null` means nothing. A value stands in an array, alone or after its
 * stamp. A space's maps add a tag behind it (src/space/values/SPEC.md), which means nothing here.
 */
import type { Reader } from '../../base/codec.ts';
import { compareHybridTime, isHybridTime, type HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import type { Applied, Context, OpId } from '../context.ts';
import { readArrayHead, readValue, type Value } from '../value.ts';
import type { MVSetOp } from './messages.ts';
import { MVRegister } from './mv-register.ts';

/** The register now shows `value`; `undefined` means nothing. */
export interface RegisterChange {
  readonly value: Value | undefined;
}

/** The register now holds `values`. */
export interface ValuesChange {
  readonly values: readonly Value[];
}

abstract class Clearable<Change> {
  /** The state itself, for the codec. */
  readonly register: MVRegister;

  constructor(context: Context, register = new MVRegister(context)) {
    this.register = register;
  }

  /** Whether this register could have written `held`. */
  protected abstract isHeld(held: Value): boolean;
  /** @internal */
  abstract change(): Change;

  /** Removes what it holds now. No operation if that is nothing. */
  localClear(): readonly MVSetOp[] {
    return this.register.values().every(held => held === null) ? [] : this.register.localSet(null);
  }

  /** The reason why `apply` would refuse `ops`. Changes nothing. */
  refuse(ops: readonly MVSetOp[]): string | undefined {
    for (const { value } of ops) if (value !== null && !this.isHeld(value)) return 'malformed value';
    return this.register.refuse(ops);
  }

  /** Applies all or none, and skips what is already here. */
  apply(ops: readonly MVSetOp[]): Applied<Change> {
    const reason = this.refuse(ops);
    if (reason !== undefined) return { ok: false, reason };
    const applied = this.register.apply(ops);
    if (!applied.ok) return applied;
    return { ok: true, changes: applied.changes.length === 0 ? [] : [this.change()] };
  }
}

/** @internal The kept value of one write, with its stamp. */
export interface Stamped {
  readonly stamp: HybridTime;
  readonly value: Value;
  readonly tag: string | undefined;
}

/** @internal */
export type StampedWrite = Stamped & { readonly id: OpId };

/** One value: the latest. */
export class ClearableRegister extends Clearable<RegisterChange> {
  readonly #context: Context;

  constructor(context: Context, register?: MVRegister) {
    super(context, register);
    this.#context = context;
  }

  /** `undefined` if nothing was written since the last clear. */
  get value(): Value | undefined {
    return this.latest()?.value;
  }

  /** @internal The operation that wrote `value`. */
  get write(): OpId | undefined {
    return this.latest()?.id;
  }

  localSet(value: Value, tag?: string): readonly MVSetOp[] {
    const { wallMs, logical } = this.#context.stamp(this.latest()?.stamp);
    return this.register.localSet(
      tag === undefined ? [wallMs, logical, value] : [wallMs, logical, value, tag],
    );
  }

  protected isHeld(held: Value): boolean {
    return stampedOf(held) !== undefined;
  }

  /** @internal */
  change(): RegisterChange {
    return { value: this.value };
  }

  /** @internal Of the writes that nothing has overwritten. */
  latest(): StampedWrite | undefined {
    let latest: StampedWrite | undefined;
    // They are in the order of replica ids, so of two equal stamps the one with the higher id
    // counts as later.
    for (const { value, dot } of this.register.siblings.siblings()) {
      const stamped = stampedOf(value);
      if (stamped === undefined) continue;
      if (latest === undefined || compareHybridTime(stamped.stamp, latest.stamp) >= 0)
        latest = { stamp: stamped.stamp, value: stamped.value, tag: stamped.tag, id: dot };
    }
    return latest;
  }
}

/** Everything that was written at the same time. */
export class ClearableMVRegister extends Clearable<ValuesChange> {
  /** In the order of their authors' ids; empty if nothing was written since the last clear. */
  values(): readonly Value[] {
    return this.register.values().flatMap(held => aloneOf(held) ?? []);
  }

  /** Overwrites everything that it holds now. */
  localSet(value: Value): readonly MVSetOp[] {
    return this.register.localSet([value]);
  }

  protected isHeld(held: Value): boolean {
    return aloneOf(held) !== undefined;
  }

  /** @internal */
  change(): ValuesChange {
    return { values: this.values() };
  }
}

/** @internal */
export function stampedOf(held: Value): Stamped | undefined {
  if (!isList(held) || held.length > 4) return undefined;
  const [wallMs, logical, value, tag] = held;
  if (tag !== undefined && typeof tag !== 'string') return undefined;
  if (typeof wallMs !== 'number' || typeof logical !== 'number' || value === undefined) return undefined;
  const stamp = { wallMs, logical };
  return isHybridTime(stamp) ? { stamp, value, tag } : undefined;
}

function aloneOf(held: Value): readonly [Value] | undefined {
  const [value] = isList(held) && held.length === 1 ? held : [];
  return value === undefined ? undefined : [value];
}

function isList(value: Value): value is readonly Value[] {
  return Array.isArray(value);
}

/**
 * Refuses bytes of what such a register never holds: anything but nothing, or a stamp, a value and perhaps
 * a tag. It checks the bytes, since the validation pass builds no value.
 */
export function checkStamped(reader: Reader): void {
  if (reader.peek() === 0) return;
  const [length, wallMs, logical] = [readArrayHead(reader), readValue(reader), readValue(reader)];
  const isStamp =
    typeof wallMs === 'number' && typeof logical === 'number' && isHybridTime({ wallMs, logical });
  if (!isStamp || (length !== 3 && length !== 4)) reader.fail('malformed value');
  if (length === 3) return;
  readValue(reader, 1);
  if (typeof readValue(reader) !== 'string') reader.fail('malformed value');
}

/** The same for a register of many values, which stand alone. */
export function checkAlone(reader: Reader): void {
  if (reader.peek() !== 0 && readArrayHead(reader) !== 1) reader.fail('malformed value');
}
