/**
 * All engines in turns, in the same work: those behind the port order one log, and CASPaxos, which
 * has none, writes a register beside Raft.
 */
import process from 'node:process';
import { bundle } from '../bundle.ts';
import { rowOf, type Target, type Row } from '../report.ts';
import { Turns } from '../turns.ts';

/** `pace`: a part of the proposals, where each costs more. `share`: of Raft's, for all others. */
interface Contest {
  readonly measure: string;
  readonly voters: number;
  readonly engines: readonly string[];
  readonly batch: number;
  readonly pace?: number;
  readonly share?: number;
}

const share = 0.7;
const engines = ['Raft', 'Multi-Paxos', 'Zab'];
const logs: readonly Contest[] = [
  { measure: 'pipelined', voters: 3, batch: 1, engines, share },
  { measure: 'batched', voters: 3, batch: 64, engines, share },
  { measure: 'pipelined', voters: 5, batch: 1, engines, share },
  // One of four may lie. Each vote is signed, and looked at by all.
  { measure: 'pipelined', voters: 4, batch: 1, pace: 0.05, engines: ['Raft', 'Tendermint', 'PBFT'] },
  { measure: 'batched', voters: 4, batch: 64, pace: 0.25, engines: ['Raft', 'Tendermint', 'PBFT'] },
];
const registers: readonly Contest[] = [3, 5].map(voters => ({
  measure: 'writes to one register',
  voters,
  batch: 1,
  pace: 0.25,
  engines: ['Raft', 'CASPaxos', 'CASPaxos, one writer'],
}));

export async function compareEngines(
  { runs, proposals }: { readonly runs: number; readonly proposals: number },
  report: { readonly rows: Row[]; readonly targets: Target[] },
): Promise<void> {
  const say = (line: string): boolean => process.stderr.write(`${line}\n`);
  const port = new Turns(await bundle('bench/raft/engines.ts', 'raft-engines'), say);
  const single = new Turns(await bundle('bench/raft/registers.ts', 'raft-registers'), say);
  for (const contest of [...logs, ...registers]) {
    const { measure, voters, batch, pace = 1 } = contest;
    const count = Math.ceil(proposals * pace);
    const isLog = logs.includes(contest);
    const outcomes = await (isLog ? port : single).take(
      contest.engines.map(library => ({
        library,
        measure: `${measure}, ${voters} voters`,
        args: [library, ...(isLog ? [voters, batch, count] : [voters, count]).map(String)],
      })),
      runs,
      120,
    );
    const named = { subject: `${voters} voters`, measure: isLog ? `${measure} behind the port` : measure };
    const rows = contest.engines.map(library => {
      const outcome = outcomes.get(library);
      const { reason, wrong = false } = outcome?.failed ?? {};
      const figures = outcome?.figures.get('proposals') ?? [];
      return rowOf({ ...named, library, unit: '1/s' }, figures, reason, wrong);
    });
    report.rows.push(...rows);
    if (contest.share !== undefined) report.targets.push(...targetsOf(rows, contest.share));
  }
}

/** So much of what the first does. */
function targetsOf([first, ...others]: readonly Row[], least: number): readonly Target[] {
  return others.flatMap(other => {
    if (first === undefined || !('median' in first && 'median' in other)) return [];
    const value = Math.round((100 * first.median) / other.median) / 100;
    const limit = Math.round(100 / least) / 100;
    const name = `${first.library} ÷ ${other.library}, ${other.measure}, ${other.subject}`;
    return [{ name, value, limit, holds: value <= limit }];
  });
}
