/** Checks the options, opens the storage, waits for the founding, and starts the protocol. */
import type { RecordStore } from '../storage/record-store.ts';
import type { Cluster, ClusterOptions, ProtocolName } from './api.ts';
import type { Environment } from './environment.ts';
import { ClusterFailure } from './failure.ts';
import { Host, type Settings } from './host.ts';
import { protocols } from './protocols/table.ts';
import { sizeMax } from './wire.ts';

export const protocolNames = Object.keys(protocols) as readonly ProtocolName[];

/** @internal */
export async function join<Protocol extends ProtocolName>(
  environment: Environment,
  options: ClusterOptions<Protocol>,
  openStore: (name: string) => Promise<RecordStore | undefined>,
): Promise<Cluster<Protocol>> {
  const settings = settingsOf(options);
  if (environment.isReader) throw new ClusterFailure('read-only');
  const store = await openStore(`${environment.spaceId}-${options.name}-${options.member}`).catch(
    (cause: unknown) => {
      throw new ClusterFailure('disk', cause);
    },
  );
  if (store === undefined) throw new ClusterFailure('busy');
  const host = new Host(environment, settings, store);
  const close = (): Promise<void> => host.close();
  environment.onClose(close);
  try {
    await host.join();
    return Object.assign(protocols[options.protocol](host), { reachable: () => host.reachable(), close });
  } catch (error) {
    await close();
    throw error;
  }
}

function settingsOf(options: ClusterOptions): Settings {
  const { name, protocol, size, member, timeoutMs = 2000, quorum, clockErrorMs } = options;
  if (typeof name !== 'string' || !/^[a-z0-9-]{1,64}$/.test(name))
    throw new TypeError(`name has 1 to 64 of a-z, 0-9 and hyphens; got ${JSON.stringify(name)}`);
  if (!protocolNames.includes(protocol))
    throw new TypeError(`protocol is one of ${protocolNames.join(', ')}; got ${protocol}`);
  checkRange('size', size, 1, sizeMax);
  checkRange('member', member, 1, size);
  checkRange('timeoutMs', timeoutMs, 100, 600_000);
  if (quorum !== undefined) {
    if (protocol !== 'quorum') throw new TypeError(`the option quorum does not apply to ${protocol}`);
    for (const field of ['n', 'r', 'w'] as const)
      checkRange(`quorum.${field}`, quorum[field], 1, field === 'n' ? size : quorum.n);
  }
  if (clockErrorMs !== undefined) {
    if (protocol !== '2pc' && protocol !== '3pc')
      throw new TypeError(`the option clockErrorMs does not apply to ${protocol}`);
    checkRange('clockErrorMs', clockErrorMs, 0, 2000);
  }
  return { ...options, timeoutMs };
}

function checkRange(name: string, value: number, least: number, most: number): void {
  if (!Number.isInteger(value) || value < least || value > most)
    throw new RangeError(`${name} must be an integer from ${least} to ${most}; got ${JSON.stringify(value)}`);
}
