/**
 * Dependencies between transactions on registers. An overwritten value leaves no trace, so the order
 * of versions is known only in part: the initial state is first, and the rest is what the caller
 * may assume about the system.
 */
import { shortestCycle } from './cycles.ts';
import {
  directAnomaly,
  entryOf,
  show,
  type Element,
  type Inferred,
  type Key,
  type RecordedTransaction,
} from './history.ts';
import { processOrder, realtimeOrder } from './orders.ts';
import { elementsOf, type Writes } from './writes.ts';

export const assumptions = ['wfr-keys', 'sequential-keys', 'linearizable-keys'] as const;

/** What the checker may assume about the order of a register's versions. */
export interface VersionKnowledge {
  /**
   * `wfr-keys`: a transaction's write follows the version that it read. `sequential-keys` and
   * `linearizable-keys`: each key, taken alone, has that consistency.
   */
  readonly assume?: readonly (typeof assumptions)[number][] | undefined;
  /** The ids of the transactions in the order of their commits, if the system reports it. */
  readonly commitOrder?: readonly string[] | undefined;
}

type Version = Element | null;
type VersionPair = readonly [Version, Version];

/** What other transactions can tell of one's use of a key: its first read and its last write. */
interface Access extends RecordedTransaction {
  readonly by: number;
  readonly read: Version | undefined;
  readonly wrote: Element | undefined;
}

export function inferFromRegisters(
  history: readonly RecordedTransaction[],
  writes: Writes,
  knowledge: VersionKnowledge,
): Inferred {
  const { dependencies, anomalies }: Inferred = { dependencies: [], anomalies: [] };
  for (const [key, accesses] of accessesOf(history)) {
    const writeOf = (version: Version | undefined) => {
      const write = version === null || version === undefined ? undefined : writes.get(key)?.get(version);
      return write?.isFinal === true && write.writer.status !== 'fail' ? write : undefined;
    };
    const readers = new Map<Version, Access[]>();
    for (const access of accesses) {
      const { id, by, read } = access;
      if (read === undefined) continue;
      entryOf(readers, read, () => []).push(access);
      const write = writeOf(read);
      const why = (): string =>
        `${id} read ${show(read)} from ${key}, which ${String(write?.writer.id)} wrote.`;
      if (write !== undefined && write.by !== by)
        dependencies.push({ from: write.by, to: by, kind: 'wr', why });
    }
    // A write in doubt counts only if somebody read it.
    const certain = accesses.filter(({ status, wrote }) => status === 'ok' || readers.has(wrote ?? null));
    let pairs: VersionPair[] = [];
    for (const more of versionOrders(certain, knowledge)) {
      const known = [...pairs, ...more.filter(([a, b]) => a !== b)];
      const cycle = cycleOf(known);
      if (cycle === undefined) pairs = known;
      else
        anomalies.push(
          directAnomaly('cyclic-versions', [], `The versions of ${key} form a cycle: ${cycle}.`),
        );
    }
    for (const [earlier, later] of pairs) {
      const [before, write] = [writeOf(earlier), writeOf(later)];
      if (write === undefined) continue;
      const overwritten = `which ${write.writer.id} overwrote with ${show(later)}.`;
      if (before !== undefined) {
        const why = (): string => `${before.writer.id} wrote ${show(earlier)} to ${key}, ${overwritten}`;
        dependencies.push({ from: before.by, to: write.by, kind: 'ww', why });
      }
      for (const { id, by } of readers.get(earlier) ?? []) {
        const why = (): string => `${id} read ${show(earlier)} from ${key}, ${overwritten}`;
        if (by !== write.by) dependencies.push({ from: by, to: write.by, kind: 'rw', why });
      }
    }
  }
  return { dependencies, anomalies };
}

function accessesOf(history: readonly RecordedTransaction[]): Map<Key, Access[]> {
  const accesses = new Map<Key, Access[]>();
  for (const [by, transaction] of history.entries())
    for (const key of new Set(transaction.ops.map(op => op[1]))) {
      const own = transaction.ops.filter(op => op[1] === key);
      const isRead = own[0]?.[0] === 'r' && transaction.status === 'ok';
      const read = isRead ? (elementsOf(own[0]?.[2] ?? null)[0] ?? null) : undefined;
      const wrote = elementsOf(own.findLast(op => op[0] === 'w')?.[2] ?? null)[0];
      if (transaction.status !== 'fail' && (isRead || wrote !== undefined))
        entryOf(accesses, key, () => []).push({ ...transaction, by, read, wrote });
    }
  return accesses;
}

/** For each source of knowledge, pairs of an earlier and a later version of one key. */
function* versionOrders(accesses: readonly Access[], { assume = [], commitOrder }: VersionKnowledge) {
  const first = ({ read, wrote }: Access): Version => (read === undefined ? (wrote ?? null) : read);
  const last = ({ read, wrote }: Access): Version => wrote ?? read ?? null;
  const along = (edges: readonly { readonly from: number; readonly to: number }[]): VersionPair[] =>
    edges.map(({ from, to }) => [last(accesses[from] as Access), first(accesses[to] as Access)]);
  yield accesses.flatMap((access): VersionPair[] => [
    [null, first(access)],
    [null, last(access)],
  ]);
  if (assume.includes('wfr-keys')) yield accesses.map((access): VersionPair => [first(access), last(access)]);
  if (assume.includes('sequential-keys')) yield along(processOrder(accesses));
  if (assume.includes('linearizable-keys')) yield along(realtimeOrder(accesses));
  const written = new Map(accesses.map(({ id, wrote }) => [id, wrote]));
  const committed = (commitOrder ?? []).flatMap(id => written.get(id) ?? []);
  yield committed.map((version, at): VersionPair => [committed[at - 1] ?? null, version]);
}

function cycleOf(pairs: readonly VersionPair[]): string | undefined {
  const nodes = new Map<Version, number>();
  const nodeOf = (version: Version): number => entryOf(nodes, version, () => nodes.size);
  const edges = pairs.map(([a, b]) => ({
    from: nodeOf(a),
    to: nodeOf(b),
    text: `${show(a)} before ${show(b)}`,
  }));
  return shortestCycle(nodes.size, edges)
    ?.map(({ text }) => text)
    .join(', ');
}
