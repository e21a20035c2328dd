/**
 * Opens the replica of a device's tab index from its disk, under the first incarnation whose log may
 * continue.
 */
import { replicaIdOf, type ReplicaId } from '../base/ids.ts';
import type { StoredSpace } from '../storage/store.ts';
import type { ReplicaConfig } from './config.ts';
import type { HistoryPort } from './history/history-port.ts';
import { Replica } from './replica.ts';
import type { Restore } from './wiring.ts';

/**
 * Some logs are never continued: those whose end cannot be read back, those of which others knew more than
 * this disk, and those that a copy of the profile has written too. The tab then continues under another
 * incarnation, at least `incarnationMin`. That is given when the disk is known to have lost what it held, and
 * the logs with it.
 */
export function openReplica(
  config: Omit<ReplicaConfig, 'replicaId' | 'incarnation'>,
  stored: StoredSpace,
  incarnationMin = 0,
  restore?: Restore,
): Replica {
  const { crypto, device, keys, tabIndex, gate } = config;
  let takenBack = 0;
  let goesOnFrom: ReplicaId | undefined;
  for (let incarnation = gate?.incarnationOf(incarnationMin) ?? incarnationMin; ;) {
    const replicaId = replicaIdOf(crypto, device.deviceKey, keys.spaceId, tabIndex, incarnation);
    // The record of where its log ended can no longer be read.
    if (stored.damaged.some(record => record.kind === 'head' && record.replicaId === replicaId)) {
      incarnation++;
      goesOnFrom = replicaId;
      continue;
    }
    const head = stored.heads.find(row => row.replicaId === replicaId);
    // A loss is not reported again once the next log has begun.
    const latest = head === undefined && takenBack > 0 ? { takenBack } : {};
    const before = goesOnFrom === undefined ? {} : { goesOnFrom };
    const replica = new Replica({ ...config, ...latest, ...before, replicaId, incarnation }, stored, restore);
    const own = replica.ownLog(head?.batchId);
    if (own.type === 'whole') return replica;
    if (own.type === 'lost') takenBack = (head === undefined ? takenBack : 0) + own.beyond;
    goesOnFrom = own.type === 'lost' ? replicaId : own.branch;
    incarnation = own.type === 'lost' ? incarnation + 1 : incarnationOf(own.branch);
    if (gate && own.type === 'forked') incarnation = gate.pick(incarnation);
  }
}

/** Opens a replica with a long log, which `restore` fills. It is called again for each incarnation that is tried. */
export function openWithHistory(
  config: Omit<ReplicaConfig, 'replicaId' | 'incarnation'>,
  stored: StoredSpace,
  incarnationMin: number | undefined,
  restore: (port: HistoryPort) => void,
): Replica {
  return openReplica(config, stored, incarnationMin, wiring => restore(wiring.historyPort));
}

/**
 * The next incarnation of the replica that wrote `branch`. Original and copy both begin one now, with the
 * same key, and must not choose the same one. It lies above 2^40, which no tab reaches by counting, and below
 * `counterMax`.
 */
function incarnationOf(branch: ReplicaId): number {
  return 2 ** 40 + parseInt(branch.slice(0, 10), 16);
}
