/** Jepsen's workloads that one rule judges. Each function returns the first violation, as a sentence. */
import {
  checkTransactions,
  describeAnomaly,
  violations,
} from '../../../src/toolkit/consistency/transactions/check.ts';
import { asTransactions, readCalls, type Call } from './events.ts';
import { readVerdictOf, type Judged } from './files.ts';

type Rule = (calls: readonly Call[]) => string | undefined;

const sum = (numbers: readonly unknown[]): number =>
  numbers.reduce<number>((total, n) => total + Number(n), 0);
const readsOf = (calls: readonly Call[]) => calls.filter(({ f, status }) => f === 'read' && status === 'ok');
const possible = (calls: readonly Call[], f: string) =>
  calls.filter(call => call.f === f && call.status !== 'fail');

const bank: Rule = calls => {
  let total: number | undefined;
  for (const { id, value } of readsOf(calls)) {
    const balances = Object.values(value as Record<string, unknown>);
    total ??= sum(balances);
    if (balances.some(balance => typeof balance !== 'number' || balance < 0))
      return `${id} reads a negative or missing balance`;
    if (sum(balances) !== total) return `${id} reads a total of ${sum(balances)}, not ${total}`;
  }
  return undefined;
};

const counter: Rule = calls => {
  const adds = possible(calls, 'add');
  for (const { id, value, invoked, returned } of readsOf(calls)) {
    const certain = sum(adds.filter(add => add.returned < invoked).map(add => add.value));
    const open = adds
      .filter(add => add.returned > invoked && add.invoked < returned)
      .map(add => Number(add.value));
    const [least, most] = [certain + sum(open.filter(n => n < 0)), certain + sum(open.filter(n => n > 0))];
    if (Number(value) < least || Number(value) > most)
      return `${id} reads ${Number(value)}, not ${least} to ${most}`;
  }
  return undefined;
};

const set: Rule = calls => {
  const last = readsOf(calls).at(-1);
  if (last === undefined) throw new Error('the set is never read');
  const [read, adds] = [new Set(last.value as unknown[]), possible(calls, 'add')];
  const lost = adds.find(({ value, returned }) => returned < last.invoked && !read.has(value));
  if (lost !== undefined) return `${JSON.stringify(lost.value)} was acknowledged and is lost`;
  for (const { value } of adds) read.delete(value);
  return read.size > 0 ? `nobody added ${JSON.stringify([...read])}` : undefined;
};

/** Whoever sees a write sees all that were acknowledged before it began. */
const comments: Rule = calls => {
  const writes = possible(calls, 'write');
  for (const { id, value } of readsOf(calls)) {
    const read = new Set(value as unknown[]);
    const latest = writes.findLast(write => read.has(write.value));
    const missed = writes.find(write => write.returned < (latest?.invoked ?? -1) && !read.has(write.value));
    if (missed !== undefined)
      return `${id} sees ${JSON.stringify(latest?.value)} without ${JSON.stringify(missed.value)}`;
  }
  return undefined;
};

const longFork: Rule = calls => {
  const reads = asTransactions(readsOf(calls)).map(({ id, ops }) => ({
    id,
    seen: new Map(ops.map(([, key, value]) => [key, value !== null])),
  }));
  const isAhead = (a: (typeof reads)[number], b: typeof a): boolean =>
    [...a.seen].some(([key, isSeen]) => isSeen && b.seen.get(key) === false);
  for (const a of reads) {
    const b = reads.find(other => isAhead(a, other) && isAhead(other, a));
    if (b !== undefined) return `${a.id} and ${b.id} each see a write that the other does not`;
  }
  return undefined;
};

const transactions: Rule = calls => {
  const [anomaly] = violations(checkTransactions(asTransactions(calls)), 'strict-serializable');
  return anomaly && describeAnomaly(anomaly);
};

export const workloads: Readonly<Record<string, Rule>> = {
  bank,
  counter,
  set,
  comments,
  'long-fork': longFork,
  'list-append': transactions,
  'rw-register': transactions,
};

export function judgeWorkload(path: string): Judged {
  const { workload, valid } = readVerdictOf(path) as { workload: string; valid: boolean };
  const rule = workloads[workload];
  if (rule === undefined) return { wrong: [`unknown workload ${workload}`] };
  const violation = rule(readCalls(path));
  return {
    wrong: valid === (violation === undefined) ? [] : [violation ?? 'expected a violation, and found none'],
  };
}
