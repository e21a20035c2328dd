/** A history of transactions on lists or on registers, as clients saw it. */

export type Key = string | number;
/** Each is appended or written once per key, so that a read names its writers. */
export type Element = string | number;

/** A read, write or append within a transaction, in Elle's notation. */
export type MicroOperation =
  | readonly ['append' | 'w', Key, Element]
  /** A read gives a list's elements, or a register's value. `null`: nothing was there. */
  | readonly ['r', Key, readonly Element[] | Element | null];

/** A transaction as its client observed it. */
export interface RecordedTransaction {
  readonly id: string;
  /** `fail`: it did not commit. `info`: in doubt; it counts as committed once somebody sees a write of it. */
  readonly status: 'ok' | 'fail' | 'info';
  readonly ops: readonly MicroOperation[];
  /** Its session, whose transactions stand in their order in the history. */
  readonly process?: string | number | undefined;
  /** On one clock. At equal times transactions overlap. */
  readonly invoked?: number | undefined;
  readonly returned?: number | undefined;
}

/** Adya's dependencies, then session order and real time. */
export type DependencyKind = 'ww' | 'wr' | 'rw' | 'process' | 'realtime';

/** `from` must come before `to`. Both are indexes into the history. */
export interface Dependency {
  readonly from: number;
  readonly to: number;
  readonly kind: DependencyKind;
  /** One sentence. A function, since few of them are ever shown. */
  readonly why: () => string;
}

export type CycleType = 'G0' | 'G1c' | 'G-single-item' | 'G-nonadjacent-item' | 'G2-item';
export type AnomalyType =
  | CycleType
  | 'G1a'
  | 'G1b'
  | 'dirty-update'
  | 'lost-update'
  | 'internal'
  | 'future-read'
  | 'garbage-read'
  | 'duplicate-elements'
  | 'incompatible-order'
  | 'cyclic-versions';

/** Which order a cycle needs beside the dependencies of the data. */
export const orders = ['data', 'process', 'realtime'] as const;
export type Order = (typeof orders)[number];

/** A violation of isolation, with the transactions that show it. */
export interface Anomaly {
  readonly type: AnomalyType;
  readonly order: Order;
  /** For a cycle, in its order. For a bad read, the reader, then the writer. */
  readonly transactions: readonly string[];
  /** For a cycle, `edges[i]` leads from `transactions[i]` to the next, and has `explanation[i]`. */
  readonly edges?: readonly DependencyKind[];
  readonly explanation: readonly string[];
}

/** What lists and registers each infer from a history. */
export interface Inferred {
  readonly dependencies: Dependency[];
  readonly anomalies: Anomaly[];
}

export const directAnomaly = (
  type: AnomalyType,
  of: readonly RecordedTransaction[],
  sentence: string,
): Anomaly => ({
  type,
  order: 'data',
  transactions: of.map(({ id }) => id),
  explanation: [sentence],
});

/** A value as a sentence shows it. */
export function show(value: readonly Element[] | Element | null): string {
  if (value === null) return 'nothing';
  if (typeof value !== 'object') return JSON.stringify(value);
  return value.length > 6 ? `[…, ${value.slice(-5).join(', ')}]` : `[${value.join(', ')}]`;
}

/** The value under `key`, which `create` supplies the first time. */
export function entryOf<K, V>(map: Map<K, V>, key: K, create: () => V): V {
  let value = map.get(key);
  if (value === undefined) map.set(key, (value = create()));
  return value;
}
