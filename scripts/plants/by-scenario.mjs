/** The bugs that a scenario must find. */
import { commitPlants } from './commit.mjs';
import { filePlants } from './files.mjs';
import { linePlants } from './lines.mjs';
import { multiPaxosPlants } from './multi-paxos.mjs';
import { packPlants } from './packs.mjs';
import { pbftPlants } from './pbft.mjs';
import { operationPlants } from './raft-operation.mjs';
import { leasePlants, plants as raftPlants } from './raft.mjs';
import { schedulerPlants } from './schedulers.mjs';
import { takeoverPlants } from './takeovers.mjs';
import { tendermintPlants } from './tendermint.mjs';
import { erasurePlants } from './access.mjs';
import { yearPlants } from './year.mjs';
import { zabPlants } from './zab.mjs';
import { lockPlants } from './locks.mjs';
import { mailboxPlants } from './mailbox.mjs';
import { outboxPlants, sagaPlants, snapshotPlants, storePlants, tccPlants } from './store.mjs';
import { plants } from './sync.mjs';
import { registerPlants } from './caspaxos.mjs';
import { replicationPlants } from './replication.mjs';

/**
 * Of the core alone: drivers wait for every write. The core's own worlds find it
 * (scripts/plants/raft.test.mjs).
 */
const coreAlone = new Set(['vote-not-synced']);

/** By the scenario's name in src/sim/scenarios.ts. All others look for the bugs of `sync`. */
const ofOwnWorlds = {
  raft: [...raftPlants.filter(({ name }) => !coreAlone.has(name)), ...operationPlants],
  'raft-leases': leasePlants,
  'multi-paxos': multiPaxosPlants,
  zab: zabPlants,
  tendermint: tendermintPlants,
  pbft: pbftPlants,
  caspaxos: registerPlants,
  ...commitPlants,
  ...schedulerPlants,
  files: filePlants,
  lines: linePlants,
  locks: lockPlants,
  takeovers: takeoverPlants,
  mailbox: mailboxPlants,
  packs: packPlants,
  year: [...yearPlants, ...erasurePlants],
  store: storePlants,
  'store-snapshot': snapshotPlants,
  saga: sagaPlants,
  tcc: tccPlants,
  choreography: outboxPlants,
  ...replicationPlants,
};
/** An act such as `year/season` takes the bugs of its scenario. */
const withoutAct = (scenario = '') => scenario.split('/')[0];
/** @param {string} [scenario] */
export const hasOwnWorld = scenario => Object.hasOwn(ofOwnWorlds, withoutAct(scenario));
/** @param {string} [scenario] */
export const plantsOf = scenario => (hasOwnWorld(scenario) ? ofOwnWorlds[withoutAct(scenario)] : plants);
/**
 * Each under its name once.
 * @type {readonly import('../sim/bundle.mjs').Plant[]}
 */
export const allPlants = [...plants, ...Object.values(ofOwnWorlds).flat()];
