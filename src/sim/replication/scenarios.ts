/**
 * The rows of ../scenarios.ts for src/toolkit/replication: what each mode promises, and which invariant it is
 * expected to break.
 */
import type { Mode } from '../../toolkit/replication/primary-backup/view.ts';
import { quorumPerRegion, quorumPresets, type Quorum } from '../../toolkit/replication/quorum/config.ts';
import { generatePlan } from '../generic/plan.ts';
import { fromSeeds, planned, type Scenario } from '../scenario.ts';
import { nothingLost, runPrimaryBackup, replicasAgree } from './primary-backup.ts';
import { membersUpTo, type QuorumSetup } from './protocols.ts';
import { homesAgree, neverStale, runQuorum } from './quorum.ts';

const swarm = { seeds: 8, minutes: 2 };
const linearizable = 'histories are linearizable';
const mustBreak = (scenario: Scenario): Scenario => ({
  ...scenario,
  mustBreak: true,
  swarm: { ...swarm, seeds: 100 },
});
const needs = { ...fromSeeds(0, 'messages', 'writes'), ...fromSeeds(4, 'acknowledged', 'reads') };

/** Two to four replicas, mostly three, and the master. */
function group(name: string, mode: Mode, plays: string, invariant: string): Scenario {
  return {
    name,
    plays,
    invariant,
    needs: { ...needs, ...fromSeeds(20, 'crashes', 'failovers', 'patches', 'inDoubt') },
    swarm,
    ...planned(
      (seed, minutes) => generatePlan(seed, minutes, { devices: [4, 4, 5, 3][Number(seed) % 4] ?? 4 }),
      (plan, trace) => runPrimaryBackup(plan, mode, invariant !== replicasAgree, trace),
    ),
  };
}

function quorum(name: string, setup: QuorumSetup, plays: string, invariant: string): Scenario {
  return {
    name,
    plays,
    invariant,
    needs: { ...needs, ...fromSeeds(20, 'crashes', 'siblings', 'hints', 'repairs') },
    swarm,
    ...planned(
      (seed, minutes) => generatePlan(seed, minutes, { devices: setup.members.length }),
      (plan, trace) => runQuorum(plan, setup, invariant === neverStale, trace),
    ),
  };
}

const among = (count: number, sizes: Quorum): QuorumSetup => ({ ...sizes, members: membersUpTo(count) });
const partial = among(5, { n: 3, r: 1, w: 2 });
const sloppy = { ...among(5, quorumPresets.balanced), sloppy: true };
const regions = quorumPerRegion([membersUpTo(3), [4, 5, 6, 7]]);

export const replicationScenarios: readonly Scenario[] = [
  group(
    'replication-async',
    'async',
    'a primary that answers before its backups have a write',
    replicasAgree,
  ),
  group('replication-sync', 'sync', 'a primary that waits for all its backups', linearizable),
  group('replication-chain', 'chain', 'chain replication', linearizable),
  group('replication-craq', 'craq', 'a chain in which every replica answers reads', linearizable),
  mustBreak(group('async-loses-writes', 'async', 'asynchronous replication through failovers', nothingLost)),
  ...Object.values(quorumPresets).map(sizes => {
    const { n, r, w } = sizes;
    const plays = `a strict quorum with N = ${n}, R = ${r}, W = ${w}`;
    return quorum(`quorum-${n}-${r}-${w}`, among(n === 3 ? 5 : 6, sizes), plays, neverStale);
  }),
  quorum(
    'quorum-regions',
    regions,
    'a quorum in each of two regions; reads are judged within theirs',
    neverStale,
  ),
  quorum('quorum-partial', partial, 'N = 3, R = 1, W = 2', homesAgree),
  quorum('quorum-sloppy', sloppy, 'N = 3, R = 2, W = 2, with stand-ins', homesAgree),
  mustBreak(quorum('partial-reads-stale', partial, 'quorums with R + W = N', neverStale)),
  mustBreak(quorum('sloppy-reads-stale', sloppy, 'sloppy quorums with R + W > N', neverStale)),
];
