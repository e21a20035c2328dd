/**
 * Opens the replica of a device's slot from what its disk holds, under the first incarnation whose
 * log may continue.
 */
import { replicaIdOf, type ReplicaId } from '../base/ids.ts';
import type { StoredSpace } from '../storage/store.ts';
import type { ReplicaConfig } from './config.ts';
import { Replica } from './replica.ts';
import { ResumedLog } from './disk/resumed-log.ts';
import { decodeSpaceState, hasPrefixOf } from './disk/snapshot.ts';
import { decodeStored } from './disk/stored-batches.ts';

/**
 * Some logs are never continued: those whose end cannot be read back, those of which others knew
 * more than this disk, and those that a copy of the profile has written too. The slot then goes on
 * under another incarnation, at least `incarnationMin`. That is given when the disk is known to
 * have lost what it held, and the logs with it.
 */
export function openReplica(
  config: Omit<ReplicaConfig, 'replicaId' | 'incarnation'>,
  stored: StoredSpace,
  incarnationMin = 0,
): Replica {
  const { crypto, device, keys, slot } = config;
  let takenBack = 0;
  let goesOnFrom: ReplicaId | undefined;
  for (let incarnation = incarnationMin; ;) {
    const replicaId = replicaIdOf(crypto, device.deviceKey, keys.spaceId, slot, incarnation);
    // The record of where its log ended can no longer be read.
    if (stored.damaged.some(record => record.kind === 'head' && record.replicaId === replicaId)) {
      incarnation++;
      goesOnFrom = replicaId;
      continue;
    }
    const head = stored.heads.find(row => row.replicaId === replicaId);
    // Old news is not told again: the next log has begun.
    const told = head === undefined && takenBack > 0 ? { takenBack } : {};
    const before = goesOnFrom === undefined ? {} : { goesOnFrom };
    const replica = new Replica({ ...config, ...told, ...before, replicaId, incarnation }, stored);
    const own = replica.ownLog(head?.batchId);
    if (own.type === 'whole') return replica;
    if (own.type === 'lost') takenBack = (head === undefined ? takenBack : 0) + own.beyond;
    goesOnFrom = own.type === 'lost' ? replicaId : own.branch;
    incarnation = own.type === 'lost' ? incarnation + 1 : incarnationOf(own.branch);
  }
}

/**
 * Opens the replica from a snapshot: people can write while the log is read. Undefined if there is
 * no snapshot, or if anything about it or the disk is wrong. Then everything is loaded, and
 * `openReplica` sorts it out.
 */
export function resumeReplica(
  config: Omit<ReplicaConfig, 'replicaId' | 'incarnation'>,
  stored: StoredSpace,
  incarnationMin = 0,
): Replica | undefined {
  const { crypto, device, keys, slot, gate } = config;
  const { snapshot } = stored;
  if (snapshot === undefined || stored.damaged.length > 0) return undefined;
  const state = decodeSpaceState(snapshot.state);
  const { batches, refused } = decodeStored(config, stored.batches);
  if (!state.ok || refused.length > 0) return undefined;
  const { keyHash, ids, logs } = state.value;
  if (String(keyHash) !== String(gate?.keyHash)) return undefined;
  const counting = gate?.open(batches, id => hasPrefixOf(ids, id), logs) ?? batches;
  const resumed = ResumedLog.of(state.value, snapshot, counting);
  if (resumed === undefined) return undefined;
  const idOf = (incarnation: number) =>
    replicaIdOf(crypto, device.deviceKey, keys.spaceId, slot, incarnation);
  // The writer of the snapshot knew which of this slot's logs may continue.
  const { writer, incarnation: last } = state.value;
  const from = idOf(last) === writer ? Math.max(last, incarnationMin) : incarnationMin;
  const incarnation = lastBegun(from, later => stored.heads.some(row => row.replicaId === idOf(later)));
  const replicaId = idOf(incarnation);
  const head = stored.heads.find(row => row.replicaId === replicaId);
  if (head?.batchId !== resumed.tailOf(replicaId)?.id) return undefined;
  return Replica.resume({ ...config, replicaId, incarnation }, stored, { state: state.value, resumed });
}

/** How many incarnations a disk may lose in a row while it has an older snapshot. */
const begunAhead = 32;

/**
 * A later log of this slot may have replaced and sealed the log of the snapshot's writer, after the
 * snapshot was made.
 */
function lastBegun(from: number, isBegun: (incarnation: number) => boolean): number {
  for (let incarnation = from + begunAhead; incarnation > from; incarnation--)
    if (isBegun(incarnation)) return incarnation;
  return from;
}

/**
 * The next incarnation of the replica that wrote `branch`. Original and copy both begin one now,
 * with the same key, and must not choose the same one. It lies above 2^40, which no slot reaches by
 * counting, and below `counterMax`.
 */
function incarnationOf(branch: ReplicaId): number {
  return 2 ** 40 + parseInt(branch.slice(0, 10), 16);
}
