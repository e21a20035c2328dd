/** The protocols that experiments can name. The key is the name of the file: the build makes a Worker of each. */
import { protocol as commitWait } from '../protocols/commit-wait.ts';
import { protocol as commit } from '../protocols/commit.ts';
import { protocol as counters } from '../protocols/counters.ts';
import { protocol as detectors } from '../protocols/detectors.ts';
import { protocol as gossip } from '../protocols/gossip.ts';
import { protocol as intervalTreeClocks } from '../protocols/interval-tree-clocks.ts';
import { protocol as isolation } from '../protocols/isolation.ts';
import { protocol as leaderLease } from '../protocols/leader-lease.ts';
import { protocol as logoot } from '../protocols/logoot.ts';
import { protocol as models } from '../protocols/models.ts';
import { protocol as outbox } from '../protocols/outbox.ts';
import { protocol as raftLog } from '../protocols/raft-log.ts';
import { protocol as replication } from '../protocols/replication.ts';
import { protocol as schedulers } from '../protocols/schedulers.ts';
import { protocol as sets } from '../protocols/sets.ts';
import { protocol as tree } from '../protocols/tree.ts';
import { protocol as trip } from '../protocols/trip.ts';
import { protocol as watch } from '../protocols/watch.ts';
import type { Protocol } from './protocol.ts';

export const protocols: Readonly<Record<string, Protocol>> = {
  commit,
  'commit-wait': commitWait,
  counters,
  detectors,
  gossip,
  isolation,
  models,
  outbox,
  'interval-tree-clocks': intervalTreeClocks,
  'leader-lease': leaderLease,
  logoot,
  'raft-log': raftLog,
  schedulers,
  replication,
  sets,
  trip,
  tree,
  watch,
};
