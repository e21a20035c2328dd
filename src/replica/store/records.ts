/**
 * Checks the store's own records: outbox messages, sagas and reservations. They are encoded by field
 * name, and any version or client may have written them, so a cast alone would turn a missing field into
 * `undefined` in an id or a deadline.
 */
import type { Value } from '../../crdt/value.ts';

/** A record of the store lacks a required field. It is left as it is, and nothing acts on it. */
export class DamagedRecord extends Error {
  override readonly name = 'DamagedRecord';
  /** The record's key in the Raft group's store. */
  readonly key: string;
  constructor(key: string, field: string) {
    super(
      `the record ${JSON.stringify(key)} is damaged: its field "${field}" is missing or has a wrong type`,
    );
    this.key = key;
  }
}

export type ReportDamage = (damage: DamagedRecord) => void;

/** The `typeof` of each required field. `value`: anything but `undefined`. */
export type RequiredFields = Readonly<Record<string, 'string' | 'number' | 'object' | 'value'>>;

export function fieldOf(record: Value, name: string): Value | undefined {
  return typeof record === 'object' && record !== null ? (Reflect.get(record, name) as Value) : undefined;
}

/** Undefined if `record` has all the fields. */
export function damageOf(key: string, record: Value, fields: RequiredFields): DamagedRecord | undefined {
  for (const [name, type] of Object.entries(fields)) {
    const value = fieldOf(record, name);
    const isValid = type === 'value' ? value !== undefined : value !== null && typeof value === type;
    if (!isValid) return new DamagedRecord(key, name);
  }
  return undefined;
}

/** Workers meet a damaged record at every poll. The result reports each key once. */
export function oncePerKey(report: ReportDamage | undefined): ReportDamage {
  const reported = new Set<string>();
  return damage => {
    if (reported.has(damage.key)) return;
    reported.add(damage.key);
    report?.(damage);
  };
}
