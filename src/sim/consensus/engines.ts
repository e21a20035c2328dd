/** The consensus engines that are simulated, each by a scenario of its name. */
import { LeaseWorld } from './lease-world.ts';
import { MultiPaxosWorld } from './multi-paxos-world.ts';
import { PbftWorld } from './pbft-world.ts';
import type { GroupPlan } from './plan.ts';
import { RaftWorld } from './raft-world.ts';
import { TendermintWorld } from './tendermint-world.ts';
import type { GroupWorld } from './world.ts';
import { ZabWorld } from './zab-world.ts';

export interface SimulatedEngine {
  readonly name: string;
  readonly plays: string;
  begin(plan: GroupPlan, trace?: (line: string) => void): GroupWorld;
}

export const raftEngine: SimulatedEngine = {
  name: 'raft',
  plays: 'a group that agrees, whatever happens to its members, networks and disks',
  begin: (plan, trace) => new RaftWorld(plan, trace),
};

export const leaseEngine: SimulatedEngine = {
  name: 'raft-leases',
  plays: 'a Raft group that reads by lease, on links that are only late',
  begin: (plan, trace) => new LeaseWorld(plan, trace),
};

export const simulatedEngines: readonly SimulatedEngine[] = [
  raftEngine,
  {
    name: 'multi-paxos',
    plays: 'the same with Multi-Paxos in place of Raft',
    begin: (plan, trace) => new MultiPaxosWorld(plan, trace),
  },
  {
    name: 'zab',
    plays: 'the same with Zab, the protocol of ZooKeeper',
    begin: (plan, trace) => new ZabWorld(plan, trace),
  },
  {
    name: 'tendermint',
    plays: 'the same with Tendermint, and a member that lies',
    begin: (plan, trace) => new TendermintWorld(plan, trace),
  },
  {
    name: 'pbft',
    plays: 'the same with PBFT, and a member that lies, also as primary',
    begin: (plan, trace) => new PbftWorld(plan, trace),
  },
];
