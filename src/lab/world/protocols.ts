/** The protocols that experiments can name. The key is the name of the file: the build makes a Worker of each. */
import { protocol as antiEntropy } from '../protocols/anti-entropy.ts';
import { protocol as commitWait } from '../protocols/commit-wait.ts';
import { protocol as commit } from '../protocols/commit.ts';
import { protocol as counters } from '../protocols/counters.ts';
import { protocol as detectors } from '../protocols/detectors.ts';
import { protocol as epidemic } from '../protocols/epidemic.ts';
import { protocol as gossip } from '../protocols/gossip.ts';
import { protocol as intervalTreeClocks } from '../protocols/interval-tree-clocks.ts';
import { protocol as isolation } from '../protocols/isolation.ts';
import { protocol as leaderLease } from '../protocols/leader-lease.ts';
import { protocol as logoot } from '../protocols/logoot.ts';
import { protocol as models } from '../protocols/models.ts';
import { protocol as outbox } from '../protocols/outbox.ts';
import { protocol as paxos } from '../protocols/paxos.ts';
import { protocol as raftCluster } from '../protocols/raft-cluster.ts';
import { protocol as raftLog } from '../protocols/raft-log.ts';
import { protocol as replication } from '../protocols/replication.ts';
import { protocol as schedulers } from '../protocols/schedulers.ts';
import { protocol as sets } from '../protocols/sets.ts';
import { protocol as stateCounters } from '../protocols/state-counters.ts';
import { protocol as swim } from '../protocols/swim.ts';
import { protocol as tree } from '../protocols/tree.ts';
import { protocol as trip } from '../protocols/trip.ts';
import { protocol as watch } from '../protocols/watch.ts';
import type { Protocol } from './protocol.ts';

export const protocols: Readonly<Record<string, Protocol>> = {
  'anti-entropy': antiEntropy,
  commit,
  'commit-wait': commitWait,
  detectors,
  epidemic,
  isolation,
  models,
  outbox,
  paxos,
  'interval-tree-clocks': intervalTreeClocks,
  'leader-lease': leaderLease,
  logoot,
  'raft-cluster': raftCluster,
  'raft-log': raftLog,
  schedulers,
  replication,
  sets,
  'state-counters': stateCounters,
  swim,
  trip,
  tree,
  watch,
  // No story runs these two, but released links do.
  counters,
  gossip,
};
