/**
 * Finds anomalies in a history of transactions (Adya, Liskov and O'Neil 2000). A search through all
 * serial orders ends at a few hundred transactions. So this infers which transaction must precede
 * which, and looks for cycles, as Elle does. What it reports did happen; it can miss an anomaly
 * whose versions nobody read.
 */
import { checkOneOf, isFields } from '../fields.ts';
import { shortestCycle, type CycleShape } from './cycles.ts';
import {
  orders,
  type Anomaly,
  type AnomalyType,
  type CycleType,
  type Dependency,
  type DependencyKind,
  type Order,
  type RecordedTransaction,
} from './history.ts';
import { inferFromLists } from './lists.ts';
import { refuseMisnamed } from './misnamed.ts';
import { ordered, processOrder, realtimeOrder } from './orders.ts';
import { inferFromRegisters, type VersionKnowledge } from './registers.ts';
import { validateKnowledge, validateTransactions } from './validate.ts';
import { badReads, writesOf } from './writes.ts';

/** The anomalies found in a history of transactions. */
export interface TransactionVerdict {
  /** Those that need no cycle first, then one shortest cycle of each type that no other implies. */
  readonly anomalies: readonly Anomaly[];
  /** How many dependencies were inferred from the data. With none, there was little to judge. */
  readonly dependencies: number;
}

const readUncommitted: readonly AnomalyType[] = [
  'G0',
  'garbage-read',
  'duplicate-elements',
  'cyclic-versions',
];
const readCommitted = readUncommitted.concat(
  'G1a',
  'G1b',
  'G1c',
  'dirty-update',
  'incompatible-order',
  'future-read',
);
const snapshotIsolation = readCommitted.concat(
  'internal',
  'lost-update',
  'G-single-item',
  'G-nonadjacent-item',
);
const serializable = snapshotIsolation.concat('G2-item');

export interface LevelRule {
  readonly forbids: readonly AnomalyType[];
  /** The strongest order that it respects. */
  readonly order: Order;
}
export const levelRules = {
  'read-uncommitted': { forbids: readUncommitted, order: 'data' },
  'read-committed': { forbids: readCommitted, order: 'data' },
  'repeatable-read': { forbids: serializable.filter(type => type !== 'internal'), order: 'data' },
  'snapshot-isolation': { forbids: snapshotIsolation, order: 'data' },
  'strong-session-snapshot-isolation': { forbids: snapshotIsolation, order: 'process' },
  'strong-snapshot-isolation': { forbids: snapshotIsolation, order: 'realtime' },
  serializable: { forbids: serializable, order: 'data' },
  'strong-session-serializable': { forbids: serializable, order: 'process' },
  'strict-serializable': { forbids: serializable, order: 'realtime' },
} as const satisfies Record<string, LevelRule>;
/** An isolation level, defined by the anomalies that it forbids. */
export type IsolationLevel = keyof typeof levelRules;

/** The anomalies that `level` forbids. */
export function violations(
  { anomalies }: TransactionVerdict,
  level: IsolationLevel | LevelRule,
): readonly Anomaly[] {
  if (!isFields(level)) checkOneOf('level', level, Object.keys(levelRules));
  const rule: LevelRule = typeof level === 'string' ? levelRules[level] : level;
  checkOneOf('level.order', rule.order, orders);
  const strongest = orders.indexOf(rule.order);
  return anomalies.filter(
    ({ type, order }) => rule.forbids.includes(type) && orders.indexOf(order) <= strongest,
  );
}

/** Such as `G2-item` or `G-single-item-realtime`. */
export const nameOf = ({ type, order }: Anomaly): string => (order === 'data' ? type : `${type}-${order}`);
/** Returns an anomaly's explanation as text. */
export const describeAnomaly = (anomaly: Anomaly): string =>
  `${nameOf(anomaly)}: ${anomaly.explanation.join(' ')}`;

/**
 * Finds the isolation anomalies in a history of transactions. A history with an `append` is one of
 * lists; `knowledge` is for registers.
 *
 * @group Start here
 * @example
 * ```ts
 * import { checkTransactions, violations } from 'peerloom/consistency';
 *
 * const writeSkew = checkTransactions([
 *   { id: 'Ana', status: 'ok', ops: [['r', 'y', null], ['w', 'x', 1]] },
 *   { id: 'Bo', status: 'ok', ops: [['r', 'x', null], ['w', 'y', 1]] },
 * ]);
 * console.log(violations(writeSkew, 'snapshot-isolation').length); // 0
 * console.log(violations(writeSkew, 'serializable')[0]?.type); // G2-item
 * ```
 */
export function checkTransactions(
  history: readonly RecordedTransaction[],
  knowledge: VersionKnowledge = {},
): TransactionVerdict {
  const hasLists = validateTransactions(history) === 'list';
  validateKnowledge(history, knowledge);
  const verdict = findAnomalies(history, hasLists, knowledge);
  refuseMisnamed(
    history,
    renamed => findAnomalies(renamed, hasLists, knowledge).anomalies.length > verdict.anomalies.length,
  );
  return verdict;
}

function findAnomalies(
  history: readonly RecordedTransaction[],
  hasLists: boolean,
  knowledge: VersionKnowledge,
): TransactionVerdict {
  const writes = writesOf(history);
  const { dependencies, anomalies } = hasLists
    ? inferFromLists(history, writes)
    : inferFromRegisters(history, writes, knowledge);
  const all = [...dependencies, ...processOrder(history), ...realtimeOrder(history)];
  const cycles = families.flatMap(family => cyclesOf(history, all, family));
  return {
    anomalies: [...badReads(history, writes), ...anomalies, ...cycles],
    dependencies: dependencies.length,
  };
}

interface CycleRule {
  readonly type: CycleType;
  readonly closing: DependencyKind;
  readonly others: readonly DependencyKind[];
  readonly isNonadjacent?: true;
}
/** Within a family, a level that forbids one type forbids those before it. */
const families: readonly (readonly CycleRule[])[] = [
  [
    { type: 'G0', closing: 'ww', others: ['ww'] },
    { type: 'G1c', closing: 'wr', others: ['ww', 'wr'] },
  ],
  [
    { type: 'G-single-item', closing: 'rw', others: ['ww', 'wr'] },
    { type: 'G-nonadjacent-item', closing: 'rw', others: ['ww', 'wr', 'rw'], isNonadjacent: true },
    { type: 'G2-item', closing: 'rw', others: ['ww', 'wr', 'rw'] },
  ],
];

function cyclesOf(
  history: readonly RecordedTransaction[],
  dependencies: readonly Dependency[],
  family: readonly CycleRule[],
): Anomaly[] {
  const anomalies: Anomaly[] = [];
  let rules = family;
  for (const [strength, order] of orders.entries())
    for (const [at, { type, closing, others, isNonadjacent = false }] of rules.entries()) {
      const allowed = new Set<string>([...others, ...orders.slice(1, strength + 1)]);
      const shape: CycleShape<Dependency> = {
        closing: ({ kind }) => kind === closing,
        others: ({ kind }) => allowed.has(kind),
        isNonadjacent,
      };
      const found = shortestCycle(history.length, dependencies, shape);
      if (found === undefined) continue;
      const cycle = joinOrders(history, found);
      anomalies.push({
        type,
        order,
        transactions: cycle.map(({ from }) => String(history[from]?.id)),
        edges: cycle.map(({ kind }) => kind),
        explanation: cycle.map(({ why }) => why()),
      });
      // With a stronger order, only a more severe type is news.
      rules = rules.slice(0, at);
      break;
    }
  return anomalies;
}

/** Session order and real time are transitive, so steps of one of them in a row are one. */
function joinOrders(history: readonly RecordedTransaction[], cycle: readonly Dependency[]): Dependency[] {
  const joined: Dependency[] = [];
  for (const edge of cycle) {
    const last = joined.at(-1);
    if (last?.kind === edge.kind && (edge.kind === 'process' || edge.kind === 'realtime'))
      joined.splice(-1, 1, ordered(history, edge.kind, last.from, edge.to));
    else joined.push(edge);
  }
  return joined;
}
