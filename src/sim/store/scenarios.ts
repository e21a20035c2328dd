/**
 * `space.store` on Raft in the generic world. Clients run list-append transactions through crashes
 * and partitions, and the checker judges their history at the level that they asked for.
 */
import type { Isolation } from '../../consensus/machine/client-transaction.ts';
import { must } from '../checker.ts';
import { generatePlan, type Plan } from '../generic/plan.ts';
import {
  checkTransactions,
  describeAnomaly,
  violations,
} from '../../toolkit/consistency/transactions/check.ts';
import { fromSeeds, planned, type Scenario } from '../scenario.ts';
import { ListAppendClients } from './list-append.ts';
import { LockClients } from './lock-clients.ts';
import { storeWorld } from './process.ts';

const answeredWithinMs = 30_000;
const levels = {
  serializable: { level: 'strict-serializable', invariant: 'histories are strictly serializable' },
  snapshot: { level: 'strong-session-snapshot-isolation', invariant: 'histories have snapshot isolation' },
} as const;

function runStore(plan: Plan, isolation: Isolation & keyof typeof levels, trace?: (line: string) => void) {
  const world = storeWorld(plan, 1, { trace }, device => {
    clients.start(device);
    locks.start(device);
  });
  const clients = new ListAppendClients(world, isolation);
  const locks = new LockClients(world);
  const counts = Object.assign(clients.counts, { locks: 0, writeSkews: 0 });
  return world.outcomeOf(() => {
    clients.roam();
    world.run(plan.safetyMs);
    world.heal();
    let waiting = plan.devices;
    for (const device of world.devices) clients.readAll(device, () => waiting--);
    while (waiting > 0 && world.nowMs < plan.safetyMs + answeredWithinMs) world.run(world.nowMs + 500);
    must(waiting === 0, 'progress after healing', () => `${waiting} devices are not answered`);
    counts.locks = locks.acquired;
    const verdict = checkTransactions(clients.history);
    const { level, invariant } = levels[isolation];
    const found = violations(verdict, level);
    must(found.length === 0, invariant, () => found.slice(0, 3).map(describeAnomaly).join(' '));
    counts.writeSkews = violations(verdict, 'serializable').length;
  }, counts);
}

const pickPlan = (seed: string, minutes: number): Plan =>
  generatePlan(seed, minutes, { devices: Number(seed) % 3 === 0 ? 5 : 3 });
const needs = {
  ...fromSeeds(0, 'messages', 'committed'),
  ...fromSeeds(5, 'conflicts', 'unavailable', 'inDoubt', 'roamingReads', 'locks', 'faults'),
};

export const storeScenarios: readonly Scenario[] = [
  {
    name: 'store',
    plays: 'serializable transactions, session tokens and locks of space.store, on Raft',
    invariant: levels.serializable.invariant,
    needs,
    swarm: { seeds: 24, minutes: 2 },
    ...planned(pickPlan, (plan, trace) => runStore(plan, 'serializable', trace)),
  },
  {
    name: 'store-snapshot',
    plays: 'the same at snapshot isolation, where write skew must be found, and nothing worse',
    invariant: levels.snapshot.invariant,
    needs: { ...needs, ...fromSeeds(5, 'writeSkews') },
    swarm: { seeds: 24, minutes: 2 },
    ...planned(pickPlan, (plan, trace) => runStore(plan, 'snapshot', trace)),
  },
];
