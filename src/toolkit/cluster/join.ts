/**
 * Checks the options, opens the storage, waits until all members have agreed on who they are, and starts the
 * protocol.
 */
import type { MemberStorage } from '../../storage/member-storage.ts';
import type { Cluster, ClusterOptions, ProtocolName } from './api.ts';
import { MemberDisk } from './disk/member-disk.ts';
import type { Environment } from './environment.ts';
import { ClusterFailure, diskFailure } from './failure.ts';
import { handleOf } from './handle.ts';
import { Host } from './host.ts';
import { protocols } from './protocols/table.ts';
import { settingsOf } from './settings.ts';

/** The protocols that a cluster can run. */
export const protocolNames = Object.keys(protocols) as readonly ProtocolName[];

/** @internal */
export async function join<Protocol extends ProtocolName>(
  environment: Environment,
  options: ClusterOptions<Protocol>,
  openStorage: (name: string) => Promise<MemberStorage | undefined>,
): Promise<Cluster<Protocol>> {
  const settings = settingsOf(options, protocolNames);
  if (environment.isReader) throw new ClusterFailure('read-only');
  const disk = await openStorage(`${environment.spaceId}-${options.name}-${options.member}`)
    .then(storage => storage && MemberDisk.open(storage))
    .catch((cause: unknown) => {
      throw diskFailure(cause);
    });
  if (disk === undefined) throw new ClusterFailure('busy');
  const host = new Host(environment, settings, disk);
  host.onClose(environment.onClose(() => host.close()));
  try {
    await host.join();
    return handleOf(host, protocols[options.protocol](host));
  } catch (error) {
    await host.close();
    throw error;
  }
}
