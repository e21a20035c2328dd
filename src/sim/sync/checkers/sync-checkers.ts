/** All checkers of replicas, in the order in which they are notified. */
import type { SyncChecker } from '../../checker.ts';
import type { HarmType } from '../plan.ts';
import type { World } from '../world.ts';
import { Branches } from './branches.ts';
import { Causality } from './causality.ts';
import { Convergence } from './convergence.ts';
import { ClaimedCopies } from './copies.ts';
import { Durability } from './durability.ts';
import { Queues } from './queues.ts';
import { ClosedLogsChecker } from './closed-logs.ts';
import { Sessions } from './sessions.ts';
import { Stamps } from './stamps.ts';

export function syncCheckers(world: World): readonly SyncChecker[] {
  return [
    new Causality(world),
    new Durability(world),
    new Stamps(world),
    new Convergence(world),
    new Sessions(world),
    new Queues(),
    new ClaimedCopies(world),
    ...(mayFork(world) ? [new Branches(world), new ClosedLogsChecker(world)] : []),
  ];
}

function mayFork({ plan }: World): boolean {
  return plan.strangers.includes('equivocator') || plan.faults.some(({ harm }) => forks.includes(harm.type));
}

const forks: readonly HarmType[] = ['clone', 'restore'];
