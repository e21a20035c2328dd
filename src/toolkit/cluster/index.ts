/** The library `peerloom/cluster` in a browser. Begin with docs/cluster.md. */
import type { Space } from '../../space/space.ts';
import { openMemberStorage } from '../../storage/indexeddb/member-storage.ts';
import type { Cluster, ClusterOptions, ProtocolName } from './api.ts';
import { environmentOf } from './environment.ts';
import { join } from './join.ts';

export type * from './api.ts';
export { ClusterFailure } from './failure.ts';
export type { ClusterFailureReason } from './failure.ts';
export { protocolNames } from './join.ts';

/**
 * Runs one member of a cluster. The first time, it waits until all members have called it.
 *
 * @group Start here
 * @example
 * ```ts
 * import { joinCluster } from 'peerloom/cluster';
 * import { openSpace } from 'peerloom/space';
 *
 * // In a larger cluster, each device opens the same space and passes its own number.
 * const space = await openSpace();
 * const seats = await joinCluster(space, { name: 'seats', protocol: 'raft', size: 1, member: 1 });
 * console.log(await seats.compareAndSet('seat 12', undefined, 'Ana')); // true
 * console.log(await seats.compareAndSet('seat 12', undefined, 'Bo')); // false
 * ```
 */
export async function joinCluster<Protocol extends ProtocolName>(
  space: Space,
  options: ClusterOptions<Protocol>,
): Promise<Cluster<Protocol>> {
  return join(environmentOf(space), options, name => openMemberStorage(`peerloom-cluster-${name}`));
}
