/**
 * Session order and real time as dependencies, without those that follow by transitivity. Nothing
 * follows a transaction in doubt: it may commit at any later time.
 */
import type { Dependency, RecordedTransaction } from './history.ts';

export function processOrder(history: readonly RecordedTransaction[]): Dependency[] {
  const dependencies: Dependency[] = [];
  const latest = new Map<string | number, number>();
  for (const [to, { process, status }] of history.entries()) {
    if (process === undefined || status === 'fail') continue;
    const from = latest.get(process);
    if (from !== undefined) dependencies.push(ordered(history, 'process', from, to));
    if (status === 'ok') latest.set(process, to);
  }
  return dependencies;
}

export function realtimeOrder(history: readonly RecordedTransaction[]): Dependency[] {
  const events = history.flatMap(({ status, invoked, returned }, index) => {
    if (status === 'fail' || invoked === undefined) return [];
    const begins = { index, at: invoked, isEnd: false };
    return status === 'ok' && returned !== undefined
      ? [begins, { index, at: returned, isEnd: true }]
      : [begins];
  });
  events.sort((a, b) => a.at - b.at || Number(a.isEnd) - Number(b.isEnd));
  const dependencies: Dependency[] = [];
  /** Transactions that have returned, and that no other returned one follows. */
  const frontier = new Set<number>();
  const predecessors = new Map<number, readonly number[]>();
  for (const { index, isEnd } of events) {
    if (isEnd) {
      for (const before of predecessors.get(index) ?? []) frontier.delete(before);
      frontier.add(index);
    } else {
      predecessors.set(index, [...frontier]);
      for (const from of frontier) dependencies.push(ordered(history, 'realtime', from, index));
    }
  }
  return dependencies;
}

export function ordered(
  history: readonly RecordedTransaction[],
  kind: 'process' | 'realtime',
  from: number,
  to: number,
): Dependency {
  const why = (): string => {
    const [a, b] = [String(history[from]?.id), String(history[to]?.id)];
    return kind === 'process' ? `${a} came before ${b} in one session.` : `${a} returned before ${b} began.`;
  };
  return { from, to, kind, why };
}
