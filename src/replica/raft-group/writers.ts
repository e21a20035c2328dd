/**
 * In a restricted space (one with a signed list of writers) the Raft group consists of the devices that may
 * write. Readers have links too, and a modified client can send anything on them. So the group sees its peers
 * through one filter: a device that may not write has no key here, is not reached, and is no route to
 * another.
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { accessHashBytes } from './epoch-record.ts';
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
  if (gate === undefined) return undefined;
  const { accessLists } = gate.access;
  let hash = accessHashes.get(accessLists);
  if (hash === undefined) {
    const ids = accessLists.map(({ batch }) => fromHex(batch.id));
    hash = toHex(crypto.hashParts('peerloom/charter-locks', ids).subarray(0, accessHashBytes));
    accessHashes.set(accessLists, hash);
  }
  return hash;
}
/** Every tick and every read of the store asks for it. */
const accessHashes = new WeakMap<object, string>();
