/** The bugs that a scenario must find. */
import { multiPaxosPlants } from '../multi-paxos/plants.mjs';
import { operationPlants } from '../raft/operation-plants.mjs';
import { plants as raftPlants } from '../raft/plants.mjs';
import { tendermintPlants } from '../tendermint/plants.mjs';
import { zabPlants } from '../zab/plants.mjs';
import { lockPlants } from './lock-plants.mjs';
import { plants } from './plants.mjs';
import { registerPlants } from './register-plants.mjs';

/**
 * Of the core alone: drivers wait for every write. The core's own worlds find it
 * (scripts/raft/plants.test.mjs).
 */
const coreAlone = new Set(['vote-not-synced']);

/** Of scenarios that play groups which agree, one for each engine. */
const ofGroups = {
  raft: [...raftPlants.filter(({ name }) => !coreAlone.has(name)), ...operationPlants],
  'multi-paxos': multiPaxosPlants,
  zab: zabPlants,
  tendermint: tendermintPlants,
};
const ofOwnWorlds = { ...ofGroups, caspaxos: registerPlants, locks: lockPlants };
/** @param {string} [scenario] */
export const playsGroup = scenario => Object.hasOwn(ofGroups, scenario ?? '');
/** @param {string} [scenario] */
export const hasOwnWorld = scenario => Object.hasOwn(ofOwnWorlds, scenario ?? '');
/** @param {string} [scenario] */
export const plantsOf = scenario => (hasOwnWorld(scenario) ? ofOwnWorlds[scenario] : plants);
/** Each under its name once. */
export const allPlants = [...plants, ...Object.values(ofOwnWorlds).flat()];
