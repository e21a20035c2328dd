/**
 * CASPaxos in the generic world: under any faults the history of each register is linearizable,
 * and after healing every member is answered soon.
 */
import { utf8 } from '../../base/bytes.ts';
import type { ProposerMode } from '../../consensus/caspaxos/proposer.ts';
import { Registers } from '../../consensus/caspaxos/registers.ts';
import { MemoryRegisters } from '../../consensus/caspaxos/storage.ts';
import { must } from '../checker.ts';
import { pickGroupPlan } from '../consensus/plan.ts';
import type { Plan } from '../generic/plan.ts';
import { World } from '../generic/world.ts';
import { fromSeeds, planned, type Scenario } from '../scenario.ts';
import { ChosenChecker } from './chosen.ts';
import { RegisterClients, type RegisterWorld } from './client.ts';
import { checkLinearizable } from './linearizable.ts';
import { checkPromise } from './promise-checker.ts';

const answeredWithinMs = 15_000;
const modes = ['leader', 'classic', 'fast'] as const;

export const caspaxosScenario: Scenario = {
  name: 'caspaxos',
  plays: 'members that agree on registers, without a leader',
  invariant: 'histories are linearizable',
  needs: fromSeeds(0, 'messages', 'writes', 'operations'),
  swarm: { seeds: 20, minutes: 2 },
  ...planned(pickGroupPlan, (plan, trace) =>
    runRegisters(plan, modes[Number(plan.seed) % modes.length] ?? 'leader', trace),
  ),
};

export function runRegisters(plan: Plan, mode: ProposerMode, trace?: (line: string) => void) {
  const counts = { inDoubt: 0, unanswered: 0, unjudged: 0 };
  const chosen = new ChosenChecker(plan.devices);
  const world: RegisterWorld = new World<Registers, MemoryRegisters>(
    plan,
    {
      name: 'registers',
      newDisk: () => new MemoryRegisters(),
      start: ({ member, disk }, random) =>
        new Registers({ id: member, members: world.members, random, mode }, disk),
      write({ index, disk }, change) {
        disk.change(change);
        if (change.type === 'register') chosen.written(index, change.key, change.state);
      },
      started(device) {
        clients.start(device);
      },
      effect(device, effect) {
        if (effect.type === 'send') checkPromise(device, effect.bytes);
        else if (effect.type === 'answered' && !effect.outcome.ok)
          counts[effect.outcome.reason === 'in-doubt' ? 'inDoubt' : 'unanswered']++;
      },
    },
    { trace },
  );
  const clients = new RegisterClients(world);
  return world.outcomeOf(() => {
    world.run(plan.safetyMs);
    checkProgress(world);
    counts.unjudged = checkLinearizable(clients.history.history());
  }, counts);
}

function checkProgress(world: RegisterWorld): void {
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
