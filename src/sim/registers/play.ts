/**
 * Plays members that agree on registers: whatever goes wrong, the history of each is that of one
 * register; once all is healed, each member is answered soon.
 */
import { utf8 } from '../../base/bytes.ts';
import type { ProposerMode } from '../../consensus/caspaxos/proposer.ts';
import { must, type Violation } from '../checker.ts';
import { check } from '../histories/check.ts';
import { casModel } from '../histories/models/compare-and-set.ts';
import type { GroupPlan } from '../consensus/plan.ts';
import { violationOf } from '../sync/world.ts';
import { RegisterWorld } from './world.ts';

export interface RegisterOutcomeOfSeed {
  readonly seed: string;
  readonly violation: Violation | undefined;
  readonly atMs: number;
  readonly counts: RegisterWorld['counts'];
  readonly hash: string;
}

const answeredWithinMs = 15_000;
const budget = 1 << 20;

export function playRegisters(
  plan: GroupPlan,
  mode: ProposerMode,
  trace?: (line: string) => void,
): RegisterOutcomeOfSeed {
  let world: RegisterWorld | undefined;
  const violation = violationOf(() => {
    world = new RegisterWorld(plan, mode, trace);
    world.run(plan.safetyMs);
    live(world);
    judge(world);
  });
  if (world === undefined) throw violation ?? new Error('a world that does not begin');
  if (violation !== undefined)
    world.say(undefined, () => `VIOLATION ${violation.invariant}: ${violation.message}`);
  const { counts, nowMs, hash } = world;
  return { seed: plan.seed, violation, atMs: nowMs, counts, hash: hash.toString() };
}

function live(world: RegisterWorld): void {
  world.heal();
  const answered = new Set<number>();
  const value = utf8('all is well');
  for (const device of world.devices)
    world.ask(device, { type: 'write', key: 'last', value }, outcome => {
      if (outcome.ok) answered.add(device.index);
    });
  world.run(world.nowMs + answeredWithinMs);
  must(
    answered.size === world.devices.length,
    'progress after healing',
    () => `${answered.size} of ${world.devices.length} are answered`,
  );
}

function judge({ history, counts }: RegisterWorld): void {
  const verdict = check(casModel, history.history(), { budget });
  if (verdict.type === 'unknown') counts.unjudged += verdict.objects.length;
  must(verdict.type !== 'not-linearizable', 'histories are linearizable', () =>
    verdict.type === 'not-linearizable'
      ? `${verdict.object}: ${verdict.operations.length} operations, see operation ${verdict.blocked}`
      : '',
  );
}
