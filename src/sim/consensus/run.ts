/**
 * Runs the plan of a consensus group in two phases. Safety: any fault may happen, and no invariant may break.
 * Liveness: nothing fails any more, and within ten election timeouts a leader is found and every member's
 * request answered; soon after, all have converged.
 */
import { violationOf, must, type Violation } from '../checker.ts';
import type { DayCounts } from './day.ts';
import type { VisitCounts } from './visits.ts';
import type { GroupCounts } from './counts.ts';
import { raftEngine } from './engines.ts';
import { scheduleFaults } from './faults.ts';
import type { GroupPlan } from './plan.ts';
import type { GroupWorld } from './world.ts';
import type { VoterCounts } from './voters.ts';

export interface GroupOutcome {
  readonly seed: string;
  readonly violation: Violation | undefined;
  readonly atMs: number;
  readonly counts: GroupCounts & Partial<DayCounts & VisitCounts & VoterCounts>;
  readonly hash: string;
}

/** Election timeouts, each at its longest. */
const progressTimeouts = 10;
const agreeTimeouts = 30;

export function runGroup(plan: GroupPlan, trace?: (line: string) => void, engine = raftEngine): GroupOutcome {
  let world: GroupWorld | undefined;
  const violation = violationOf(() => {
    world = engine.begin(plan, trace);
    scheduleFaults(world);
    world.run(plan.safetyMs);
    live(world);
    world.operations.judge();
  });
  if (world === undefined) throw violation ?? new Error('a world that does not begin');
  if (violation !== undefined)
    world.say(undefined, () => `VIOLATION ${violation.invariant}: ${violation.message}`);
  const { counts, nowMs, hash, operations, logs } = world;
  counts.wishes = operations.requests.length;
  counts.staleWritesRefused = operations.refused;
  counts.elections = logs.leaders;
  counts.unjudged = operations.unknown;
  for (const key of ['messages', 'commits', 'crashes', 'operations'] as const) hash.word(counts[key]);
  return { seed: plan.seed, violation, atMs: nowMs, counts, hash: hash.toString() };
}

function live(world: GroupWorld): void {
  world.isCalm = true;
  world.heal();
  world.say(undefined, () => 'heals');
  for (const device of world.devices) {
    world.calm(device);
    world.wake(device);
    world.start(device);
  }
  const timeoutMs = 2 * world.electionMs;
  const healedMs = world.nowMs;
  const graceMs = world.graceMs();
  const allowedMs = (timeouts: number): number => graceMs + world.slowness * timeouts * timeoutMs;
  const members = (): GroupWorld['devices'] => world.devices.filter(device => world.isMember(device));
  // A client that was waiting when the world healed may have to give up first, so a separate request tests
  // progress.
  const answered = new Set<number>();
  for (const device of world.devices)
    world.request(device, { type: 'nothing' }, () => answered.add(device.index));
  waitFor(world, allowedMs(progressTimeouts), 'progress after healing', () => {
    const all = members();
    return all.length > 0 && all.every(({ index }) => answered.has(index));
  });
  world.run(world.nowMs + timeoutMs);
  const isSame = (): boolean => {
    const all = members();
    return all.length > 0 && all.every(device => world.oracle.compare(device));
  };
  const agreedByMs = healedMs + allowedMs(agreeTimeouts);
  waitFor(world, agreedByMs - world.nowMs, 'all come to the same', isSame);
}

function waitFor(world: GroupWorld, withinMs: number, invariant: string, holds: () => boolean): void {
  const untilMs = world.nowMs + withinMs;
  while (!holds()) {
    must(world.nowMs < untilMs, invariant, () => describe(world));
    world.run(world.nowMs + 10);
  }
}

function describe(world: GroupWorld): string {
  const descriptions = world.devices.map(
    ({ member, driver }) => `${member} ${driver === undefined ? 'down' : world.describe(driver)}`,
  );
  return `committed ${world.logs.committedIndex}: ${descriptions.join('; ')}`;
}
