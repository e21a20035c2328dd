/** The library `peerloom/cluster` in Node. Begin with docs/cluster.md. */
import type { Space } from '../../space/space.ts';
import { openMemberStorage } from '../../space/process/member-storage.ts';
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
 * import { TestNetwork } from 'peerloom/testing';
 *
 * const network = new TestNetwork();
 * async function join(member: number) {
 *   const space = await network.open(`device ${member}`);
 *   return joinCluster(space, { name: 'seats', protocol: 'raft', size: 3, member });
 * }
 * const [ana, bo] = await Promise.all([join(1), join(2), join(3)]);
 * await ana.put('seat 12', 'Ana');
 * console.log(await bo.get('seat 12')); // Ana
 * await network.close();
 * ```
 */
export async function joinCluster<Protocol extends ProtocolName>(
  space: Space,
  options: ClusterOptions<Protocol>,
): Promise<Cluster<Protocol>> {
  const environment = environmentOf(space);
  const { dataDir } = environment;
  if (dataDir === undefined) throw new TypeError('joinCluster() needs a space that was opened in a folder');
  return join(environment, options, name => openMemberStorage(dataDir, name, options.moved));
}
