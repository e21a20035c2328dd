/**
 * In a restricted space (one with a signed list of writers) the Raft group consists of the devices that may
 * write. Readers have links too, and a modified client can send anything on them. So the group sees its peers
 * through one filter: a device that may not write has no key here, is not reached, and is no route to
 * another.
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { accessHashBytes, type SignedEpochRecord } from './epoch-record.ts';
import type { RaftGroupHost } from './config.ts';

export function amongWriters(host: RaftGroupHost): RaftGroupHost {
  const { gate } = host;
  if (gate === undefined) return host;
  const keyOf = (peer: ReplicaId): Uint8Array | undefined => {
    const key = host.keyOf(peer);
    return key && gate.access.writers.has(toHex(key)) ? key : undefined;
  };
  const reached = () =>
    [...host.reached()].filter(({ replicaId, through = replicaId }) => keyOf(replicaId) && keyOf(through));
  return { ...host, keyOf, reached };
}

/** `deviceKey`: in hex. Without an access list every device may. */
export function mayWrite({ gate }: RaftGroupHost, deviceKey: string): boolean {
  return gate?.access.writers.has(deviceKey) !== false;
}

/** The hash by which an epoch record names the access lists in force; undefined in a space that has none. */
export function accessHashOf({ crypto, gate }: Pick<RaftGroupHost, 'crypto' | 'gate'>): string | undefined {
  const ids = gate?.access.accessLists.map(({ batch }) => fromHex(batch.id));
  return ids && toHex(crypto.hashParts('peerloom/charter-locks', ids).subarray(0, accessHashBytes));
}

/**
 * A string of fixed length that sorts as epoch records rank (LOCK12, `compareEpochs`). A record names its
 * access lists only by a hash. So one from before the lists in force ranks just below those under them, and
 * thus above anything that a removed device begins under the earlier lists.
 */
export function rankOf(
  host: Pick<RaftGroupHost, 'crypto' | 'gate'>,
  { record, accessHash }: SignedEpochRecord,
): string {
  const accessLists = host.gate?.access.accessLists ?? [];
  // Each access list holds one key more than the one before it.
  const generation = Math.max(0, ...accessLists.map(({ older }) => older?.length ?? 0));
  const inForce = accessHash === accessHashOf(host) ? 1 + accessLists.length : 0;
  const { epoch, signer, member } = record;
  return [hex(generation, 3) + hex(inForce, 2), hex(epoch, 13), signer.slice(0, 16), hex(member, 13)].join(
    '-',
  );
}

const hex = (value: number, digits: number): string => value.toString(16).padStart(digits, '0');
