/**
 * `npm run bench -- raft [--runs N] [--proposals N] [--json]`: how many proposals a second of one
 * core the Raft core agrees on, all voters in one process, and how many etcd's raft in Go does,
 * where it is installed. *Pipelined*: each proposal is handed in alone, and the next before it is
 * committed. *Batched*: 64 at a time. The same for every engine behind the port
 * (`compare-engines.ts`). And how long a request takes from asking to answer, in virtual time, and
 * over real WebRTC between replicas with disks that flush: about one round trip to the majority and
 * one strict write.
 */
import process from 'node:process';
import { parseArgs } from 'node:util';
import { bundle } from '../bundle.ts';
import { conclude, rowOf, warnWhenBusy, wholeOption, type Target, type Ratio, type Row } from '../report.ts';
import { Turns, type Cell } from '../turns.ts';
import { compareEngines } from './compare-engines.ts';
import { buildEtcdRaft } from './etcd.ts';
import { errorMessage } from '../../src/base/errors.ts';

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    json: { type: 'boolean', default: false },
    runs: { type: 'string', default: '5' },
    proposals: { type: 'string', default: '100000' },
  },
});

const goRaft = 'etcd/raft (Go)';
/** `least`: proposals a second that were promised. */
const cells = [
  { subject: '3 voters', measure: 'pipelined', voters: 3, batch: 1, least: 25_000 },
  { subject: '3 voters', measure: 'batched', voters: 3, batch: 64, least: 60_000 },
  { subject: '5 voters', measure: 'pipelined', voters: 5, batch: 1, least: 20_000 },
];

/** Of each link, one way, and of a strict write, in milliseconds of virtual time. */
const latencies = [
  { voters: 3, oneWayMs: 20, writeMs: 5 },
  { voters: 5, oneWayMs: 20, writeMs: 5 },
];
/** What an answer may take beyond one round trip and one write. */
const latencyShare = 1.15;
const commits = { what: 'commit', who: '3 voters', voters: 3, roundTrips: 1, limit: latencyShare };
/** Over real links, each with so much delay one way beside what the machine itself takes. */
const meshes = [
  { ...commits, oneWayMs: 20 },
  { ...commits, oneWayMs: 0 },
  // A ReadIndex, and then the commit.
  {
    what: 'transaction',
    who: 'a member and one decider',
    voters: 1,
    roundTrips: 2,
    limit: 1.25,
    oneWayMs: 20,
  },
];
const meshRequests = 100;

async function main(): Promise<void> {
  warnWhenBusy();
  const [runs, proposals] = [wholeOption('runs', values.runs), wholeOption('proposals', values.proposals)];
  const worker = await bundle('bench/raft/worker.ts', 'raft-worker');
  const turns = new Turns(worker, line => process.stderr.write(`${line}\n`));
  const rows: Row[] = [];
  const targets: Target[] = [];
  const ratios: Ratio[] = [];
  const etcd = buildEtcdRaft();
  for (const { subject, measure, voters, batch, least } of cells) {
    const args = [voters, batch, proposals].map(String);
    const own: Cell = { library: 'peerloom', measure: `${measure}, ${subject}`, args };
    const theirs = 'program' in etcd ? [{ ...own, library: goRaft, program: etcd.program }] : [];
    const outcomes = await turns.take([own, ...theirs], runs, 120);
    const [row, other] = ['peerloom', goRaft].map(library => {
      const outcome = outcomes.get(library);
      return rowOf(
        { subject, measure, library, unit: '1/s' },
        outcome?.figures.get('proposals') ?? [],
        outcome === undefined && 'missing' in etcd ? etcd.missing : outcome?.failed?.reason,
        outcome?.failed?.wrong ?? false,
      );
    }) as [Row, Row];
    rows.push(row, other);
    if (!('median' in row)) continue;
    if ('median' in other)
      ratios.push({ name: `peerloom ÷ ${goRaft}, ${measure}, ${subject}`, value: row.median / other.median });
    // A must is something that may not be exceeded: microseconds of a core for a proposal.
    const [value, limit] = [Math.round(1e8 / row.median) / 100, 1e6 / least];
    targets.push({
      name: `µs of a core a proposal, ${measure}, ${subject}`,
      value,
      limit,
      holds: value <= limit,
    });
  }
  await compareEngines({ runs, proposals }, { rows, targets });
  const latencyWorker = await bundle('bench/raft/latency.ts', 'raft-latency');
  const latencyTurns = new Turns(latencyWorker, line => process.stderr.write(`${line}\n`));
  for (const { voters, oneWayMs, writeMs } of latencies) {
    const subject = `${voters} voters`;
    const measure = 'commit latency';
    const args = [voters, oneWayMs, writeMs, 200].map(String);
    const cell = { library: 'peerloom', measure: `${measure}, ${subject}`, args };
    const outcome = (await latencyTurns.take([cell], runs, 60)).get('peerloom');
    const figures = outcome?.figures.get('latency') ?? [];
    const row = rowOf(
      { subject, measure, library: 'peerloom', unit: 'ms' },
      figures,
      outcome?.failed?.reason,
      outcome?.failed?.wrong,
    );
    rows.push(row);
    if (!('median' in row)) continue;
    const value = Math.round((100 * row.median) / (2 * oneWayMs + writeMs)) / 100;
    const name = `commit latency ÷ (round trip + strict write), ${subject}`;
    targets.push({ name, value, limit: latencyShare, holds: value <= latencyShare });
  }
  const meshWorker = await bundle('bench/raft/over-mesh.ts', 'raft-over-mesh');
  const meshTurns = new Turns(meshWorker, line => process.stderr.write(`${line}\n`));
  for (const { what, who, voters, roundTrips, limit, oneWayMs } of meshes) {
    const subject = `${who} over WebRTC, ${2 * oneWayMs} ms`;
    const cell = {
      library: 'peerloom',
      measure: `${what} latency, ${subject}`,
      args: [voters, oneWayMs, meshRequests].map(String),
    };
    const outcome = (await meshTurns.take([cell], runs, 120)).get('peerloom');
    const row = (measure: string): Row =>
      rowOf(
        { subject, measure: measure === 'commit' ? what : measure, library: 'peerloom', unit: 'ms' },
        outcome?.figures.get(measure) ?? [],
        outcome?.failed?.reason,
        outcome?.failed?.wrong,
      );
    const [commit, roundTrip, write] = ['commit', 'round trip', 'strict write'].map(row) as [Row, Row, Row];
    rows.push(commit, roundTrip, write);
    // Without a delay three replicas wait for one core and one disk more than for each other.
    if (oneWayMs === 0 || !('median' in commit && 'median' in roundTrip && 'median' in write)) continue;
    const value = Math.round((100 * commit.median) / (roundTrips * roundTrip.median + write.median)) / 100;
    const name = `${what} latency ÷ (${roundTrips === 1 ? 'round trip' : `${roundTrips} round trips`} + strict write), ${subject}`;
    targets.push({ name, value, limit, holds: value <= limit });
  }
  conclude({ suite: 'raft', rows, targets, ratios }, values.json);
}

try {
  await main();
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n`);
  process.exitCode = 1;
}
