/** Runs days and weeks without planned faults: people only come and go. */
import { violationOf } from '../checker.ts';
import type { GroupPlan } from './plan.ts';
import type { GroupOutcome } from './run.ts';
import type { RaftWorld } from './raft-world.ts';

export const minuteMs = 60_000;

export function calmPlan(
  seed: string,
  devices: number,
  minutes: number,
  ticks: Pick<GroupPlan, 'tickMs' | 'electionTicks' | 'snapshotEveryEntries'>,
): GroupPlan {
  return {
    seed,
    devices,
    founders: 1,
    ...ticks,
    latencyMs: [15, 60],
    loss: 0.005,
    duplicates: 0,
    late: 0,
    diskMs: [1, 12],
    thinkMs: 1000,
    rates: Array.from({ length: devices }, (_, at) => 1 + ((at % 5) - 2) / 1000),
    safetyMs: minutes * minuteMs,
    faults: [],
    silent: true,
  };
}

export interface CalmRun {
  readonly world: RaftWorld;
  readonly counts: object;
  /** For a run that advances the time itself. */
  play?(): void;
  /** What must hold once the time is over. */
  end(): void;
}

export function runCalm(seed: string, minutes: number, begin: () => CalmRun): GroupOutcome {
  let played: CalmRun | undefined;
  const violation = violationOf(() => {
    played = begin();
    if (played.play === undefined) played.world.run(minutes * minuteMs);
    else played.play();
    played.end();
  });
  if (played === undefined) throw violation ?? new Error('a play that does not begin');
  const { world, counts } = played;
  world.counts.elections = world.logs.leaders;
  return {
    seed,
    violation,
    atMs: world.nowMs,
    counts: { ...world.counts, ...counts },
    hash: world.hash.toString(),
  };
}
