/**
 * Records what the clients of a quorum store wrote, and what each had read before. It knows nothing of dots
 * or contexts, so a wrong version vector shows as a lost or a stale value.
 */
import { must } from '../checker.ts';

export interface Write {
  /** Undefined for a delete. */
  readonly value: number | undefined;
  readonly region: number;
  /** The values that it replaces, directly or through others. */
  readonly past: ReadonlySet<number>;
  acknowledgedMs: number;
}

export class CausalLedger {
  readonly #writes = new Map<string, Write[]>();
  readonly #byValue = new Map<number, Write>();

  get keys(): Iterable<string> {
    return this.#writes.keys();
  }

  begin(key: string, value: number | undefined, region: number, seen: readonly number[]): Write {
    const past = new Set(seen.flatMap(one => [one, ...(this.#byValue.get(one)?.past ?? [])]));
    const write = { value, region, past, acknowledgedMs: Infinity };
    this.#writes.set(key, [...(this.#writes.get(key) ?? []), write]);
    if (value !== undefined) this.#byValue.set(value, write);
    return write;
  }

  /**
   * Why `values` are stale for a read that began at `beganMs`, if they are. With a region, only
   * writes acknowledged there count.
   */
  staleness(key: string, values: readonly number[], beganMs: number, region?: number): string | undefined {
    const writes = this.#writes.get(key) ?? [];
    for (const value of values)
      must(
        writes.some(write => write.value === value),
        'a read returns what was written',
        () => `${key}: ${value}`,
      );
    // A client cannot see a tombstone, so any delete that has begun may explain an absence.
    const successors = writes.filter(({ value }) => value === undefined || values.includes(value));
    for (const { value, past, acknowledgedMs, region: at } of writes) {
      if (acknowledgedMs >= beganMs || at !== (region ?? at)) continue;
      const replaced = values.find(one => past.has(one));
      if (replaced !== undefined) return `${key} has ${replaced}, which ${value ?? 'a delete'} had replaced`;
      if (value !== undefined && !values.includes(value) && !successors.some(one => one.past.has(value)))
        return `${key} has [${values.join(', ')}], without ${value} or a successor`;
    }
    return undefined;
  }
}
