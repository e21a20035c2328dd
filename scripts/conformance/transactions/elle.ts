/**
 * Elle's cases on our checker. A verdict passes if we agree on validity, find each anomaly that
 * Elle names or a special case of it, and rule out each level that Elle rules out. We may find more:
 * Elle stops at the first label of an edge that is both a dependency and real time.
 */
import {
  checkTransactions,
  levelRules,
  nameOf,
  violations,
  type LevelRule,
  type TransactionVerdict,
} from '../../../src/toolkit/consistency/transactions/check.ts';
import {
  orders,
  type AnomalyType,
  type Order,
  type RecordedTransaction,
} from '../../../src/toolkit/consistency/transactions/history.ts';
import {
  assumptions,
  type VersionKnowledge,
} from '../../../src/toolkit/consistency/transactions/registers.ts';
import { asTransactions, readCalls } from './events.ts';
import { readJson, readVerdictOf, type Judged } from './files.ts';

interface Expected extends VersionKnowledge {
  readonly ask?: { readonly models?: readonly string[]; readonly anomalies?: readonly string[] };
  readonly valid: boolean | 'unknown';
  readonly anomalies?: readonly string[];
  readonly not?: readonly string[];
  /** False: Elle misses something that is there. */
  readonly complete?: boolean;
  readonly readers?: readonly string[];
  readonly writer?: string;
}

const committedAnd = (...more: AnomalyType[]): LevelRule => ({
  forbids: [...levelRules['read-committed'].forbids, ...more],
  order: 'data',
});
/** Elle's further levels, by the anomalies that it knows them to forbid. */
const levels: Readonly<Record<string, LevelRule>> = {
  ...levelRules,
  'monotonic-atomic-view': committedAnd(),
  'monotonic-view': committedAnd(),
  'monotonic-snapshot-read': committedAnd(),
  'read-atomic': committedAnd('internal'),
  'causal-cerone': committedAnd('internal'),
  prefix: committedAnd('internal'),
  'update-atomic': committedAnd('internal', 'lost-update'),
  'parallel-snapshot-isolation': committedAnd('internal', 'lost-update'),
  'cursor-stability': committedAnd('lost-update'),
  'consistent-view': committedAnd('lost-update', 'G-single-item'),
  'forward-consistent-view': committedAnd('lost-update', 'G-single-item'),
  'update-serializable': committedAnd('lost-update', 'G-single-item'),
};
const adyaNames: Readonly<Record<string, string>> = {
  'PL-1': 'read-uncommitted',
  'PL-2': 'read-committed',
  'PL-2+': 'consistent-view',
  'PL-2.99': 'repeatable-read',
  'PL-SI': 'snapshot-isolation',
  'PL-3': 'serializable',
  'PL-SS': 'strict-serializable',
};
function levelNamed(name: string): LevelRule {
  const [, strength, base = ''] = /^(strong-session-|strong-)?(.*)$/.exec(name) ?? [];
  const rule = levels[adyaNames[base] ?? base];
  if (rule === undefined) throw new Error(`unknown level ${name}`);
  return strength === undefined ? rule : { ...rule, order: strength === 'strong-' ? 'realtime' : 'process' };
}

const g1a: AnomalyType[] = ['G1a', 'dirty-update', 'incompatible-order'];
const g1c: AnomalyType[] = ['G0', 'G1c', 'future-read'];
/** The special cases of an anomaly, itself included. There are no predicates here, so `-item` adds nothing. */
const specialCases: Readonly<Record<string, readonly AnomalyType[]>> = {
  G1: [...g1a, 'G1b', ...g1c],
  G1a: g1a,
  G1c: g1c,
  'G-single': ['G-single-item'],
  'G-nonadjacent': ['G-single-item', 'G-nonadjacent-item'],
  G2: ['G-single-item', 'G-nonadjacent-item', 'G2-item', 'lost-update'],
};
function anomalyNamed(name: string): LevelRule {
  if (name.endsWith('-cycle-exists')) return levelNamed(name.replace(/-cycle-exists$/, ''));
  const order: Order = orders.find(one => name.endsWith(`-${one}`)) ?? 'data';
  const base = name.replace(/(-item)?(-process|-realtime)?$/, '');
  return { forbids: specialCases[base] ?? [base as AnomalyType], order };
}

/** These describe Elle's run and not the history. */
const notAnomalies = new Set(['cycle-search-timeout', 'empty-transaction-graph']);

function compare(history: readonly RecordedTransaction[], expected: Expected): string[] {
  const unknown = expected.assume?.find(name => !assumptions.includes(name));
  if (unknown !== undefined) return [`unknown assumption ${unknown}`];
  const whole = checkTransactions(history, expected);
  // Elle does not look for values that nobody wrote, and its short cases are full of them.
  const verdict: TransactionVerdict = {
    ...whole,
    anomalies: whole.anomalies.filter(({ type }) => type !== 'garbage-read'),
  };
  const { models = [], anomalies = [] } = expected.ask ?? { models: ['strict-serializable'] };
  const found = [...models.map(levelNamed), ...anomalies.map(anomalyNamed)].flatMap(rule =>
    violations(verdict, rule),
  );
  const isViolated = (rule: LevelRule): boolean => violations(verdict, rule).length > 0;
  const wrong: string[] = [];
  if (found.length > 0 !== (expected.valid === false) && expected.complete !== false)
    wrong.push(`expected valid: ${String(expected.valid)}`);
  if (
    expected.valid === 'unknown' &&
    verdict.dependencies > 0 &&
    expected.anomalies?.includes('empty-transaction-graph')
  )
    wrong.push('expected no dependencies');
  for (const name of expected.anomalies ?? [])
    if (!notAnomalies.has(name) && !isViolated(anomalyNamed(name))) wrong.push(`expected ${name}`);
  for (const name of expected.not ?? [])
    if (!isViolated(levelNamed(name))) wrong.push(`expected not ${name}`);
  if (expected.readers !== undefined) {
    const pairs = new Set(found.map(({ transactions }) => transactions.join(' from ')));
    const wanted = expected.readers.map(reader => `${reader} from ${String(expected.writer)}`);
    if (pairs.size !== new Set(wanted).size || !wanted.every(pair => pairs.has(pair)))
      wrong.push(`expected the reads ${wanted.join(', ')}`);
  }
  const names = [...new Set(verdict.anomalies.map(nameOf))].join(', ');
  return wrong.map(line => `${line}; asked ${JSON.stringify(expected.ask)}, found [${names}]`);
}

export function judgeElle(path: string): Judged {
  const { transactions, verdicts } = path.includes('.jsonl')
    ? { transactions: asTransactions(readCalls(path)), verdicts: [readVerdictOf(path) as Expected] }
    : (readJson(path) as { transactions: RecordedTransaction[]; verdicts: Expected[] });
  const wrong = verdicts.flatMap(expected => compare(transactions, expected));
  return { wrong, counts: { verdicts: verdicts.length, transactions: transactions.length } };
}
