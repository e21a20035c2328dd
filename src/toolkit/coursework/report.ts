/** The result of a check: as data for `--json`, and as text. */
import type { NodeRun, Note } from '../../recording/node-run.ts';
import type { Result } from './check.ts';
import { isInconclusive } from './failure.ts';
import type { Options } from './options.ts';
import type { Outcome } from './trial.ts';

/** Times are reported to the microsecond. */
export const toJson = (data: unknown): string =>
  JSON.stringify(data, (key, value: unknown) =>
    key.endsWith('Ms') && typeof value === 'number' ? round(value, 3) : value,
  );

const round = (value: number, digits = 1): number => Number(value.toFixed(digits));
const count = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? '' : 's'}`;
const seconds = (ms: number): string => `${(ms / 1000).toFixed(3)} s`;
const formatNote = ({ atMs, node, text }: Note): string => `${seconds(atMs).padStart(10)}  ${node}  ${text}`;

/** The lines of a run that the `--log-…` flags ask for, in order of time. */
export function formatLogs({ logs, messages }: NodeRun, prints: Options['prints']): string {
  const notes = prints.stderr ? [...logs] : [];
  for (const { from, to, sentMs, dueMs, isLost, body } of messages) {
    if (prints.sent) notes.push({ atMs: sentMs, node: from, text: `sends to ${to}: ${body}` });
    if (prints.received && !isLost)
      notes.push({ atMs: dueMs, node: to, text: `receives from ${from}: ${body}` });
  }
  return notes
    .sort((a, b) => a.atMs - b.atMs)
    .map(note => `${formatNote(note)}\n`)
    .join('');
}

function quantilesOf(values: readonly number[]) {
  if (values.length === 0) return null;
  const sorted = Float64Array.from(values).sort();
  const at = (share: number): number => round(sorted[Math.ceil(share * sorted.length) - 1] ?? 0);
  return { median: at(0.5), p95: at(0.95), p99: at(0.99), max: at(1) };
}

/** `recording`: the file that holds the run, if one was written. */
export function reportOf({ outcomes, seeds, run, shrunk }: Result, recording: string | null) {
  const total = (name: keyof Outcome['counts']): number =>
    outcomes.reduce((sum, { counts }) => sum + counts[name], 0);
  const operations = total('operations');
  const perOperation = (messages: number): number => round(messages / Math.max(1, operations), 2);
  const latenciesMs = outcomes.flatMap(outcome => outcome.latenciesMs);
  const { failure, workload, seed, partitions } = run;
  return {
    verdict: failure === null ? 'passed' : isInconclusive(failure) ? 'error' : 'failed',
    workload,
    nodes: run.nodes.length,
    repeatable: seed !== null,
    runs: seeds,
    failure: failure && { seed, ...failure, partitions },
    shrunk:
      shrunk === undefined ? null : { from: shrunk.from.requests.length, to: shrunk.to.requests.length },
    operations,
    succeeded: latenciesMs.length,
    messagesPerOperation: {
      servers: perOperation(total('serverMessages')),
      all: perOperation(total('messages')),
    },
    latencyMs: quantilesOf(latenciesMs),
    stableLatencyMs: quantilesOf(outcomes.flatMap(({ staleMs }) => staleMs)),
    runnerBehindMs: Math.round(outcomes.reduce((sum, { behindMs = 0 }) => sum + behindMs, 0)),
    recording,
  } as const;
}
/** Pinned: stored by field name. */
export type Report = ReturnType<typeof reportOf>;

export function formatReport(report: Report): string {
  const { failure, shrunk, repeatable, recording, messagesPerOperation: messages } = report;
  const seeds = failure === null ? count(report.runs, 'seed') : `seed ${String(failure.seed)}`;
  const lines = [
    `${report.verdict.toUpperCase()}: ${report.workload}, ${count(report.nodes, 'node')}, ${repeatable ? seeds : 'real time'}`,
    '',
  ];
  if (failure !== null) {
    const partitions = failure.partitions
      .filter(({ fromMs }) => fromMs <= failure.atMs)
      .slice(-2)
      .map(({ fromMs, untilMs, side, ring }) => ({
        atMs: fromMs,
        node: (ring ?? side).join(', '),
        text: `${ring ? 'form a ring in which each hears only the nearest majority' : 'partitioned from the others'} until ${seconds(untilMs)}`,
      }));
    const notes = [...partitions, ...failure.evidence].sort((a, b) => a.atMs - b.atMs);
    lines.push(failure.text, ...notes.map(formatNote), '');
  }
  const row = (name: string, value: string): number => lines.push(`${name.padEnd(24)}${value}`);
  if (report.operations > 0) {
    row('Operations', `${report.operations}, of which ${report.succeeded} succeeded`);
    row('Messages per operation', `${messages.servers} between servers, ${messages.all} in all`);
  }
  for (const [name, ms] of Object.entries({
    Latency: report.latencyMs,
    'Stable latency': report.stableLatencyMs,
  }))
    if (ms !== null) row(name, `median ${ms.median} ms, p95 ${ms.p95} ms, max ${ms.max} ms`);
  if (shrunk !== null)
    row(
      'Shrunk',
      `from ${count(shrunk.from, 'request')} to ${shrunk.to === 0 ? 'none before the final ones' : shrunk.to}`,
    );
  if (repeatable && report.verdict === 'failed') row('To repeat it', `add --${seeds}`);
  if (recording !== null)
    row('To see it in the Lab', `start peerloom, and open ${recording} at http://localhost:8080/lab#/run`);
  if (!repeatable) lines.push('', 'This run used real time, and cannot be repeated.');
  if (report.runnerBehindMs > 0)
    lines.push(
      `The runner itself fell behind by ${seconds(report.runnerBehindMs)}, so messages were late and the figures are unreliable. Lower --rate or --node-count, or use an idle machine.`,
    );
  return lines.join('\n').trimEnd();
}
