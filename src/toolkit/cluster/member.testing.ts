/** The process that crash.test.ts kills: one member of a cluster for each protocol, commanded over IPC. */
import process from 'node:process';
import { openSpace } from '../../space/node.ts';
import { ClusterFailure, joinCluster, protocolNames, type ProtocolName } from './node.ts';

export type Command =
  | { readonly online: boolean }
  | {
      readonly protocol: ProtocolName;
      readonly key: string;
      readonly value?: number;
      readonly waitMs: number;
    };
export interface Reply {
  /** 0: the process is ready. */
  readonly id: number;
  /** What a read found: none, one, or siblings. */
  readonly values?: number[];
  readonly failure?: string;
}

const [folder = '', link = '', server = '', member] = process.argv.slice(2);
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
const space = await openSpace({ folder, link, signaling: [server] });
const clusters = await Promise.all(
  protocolNames.map(protocol => {
    // Three-phase commit is safe only while no answer takes longer, also on a busy machine.
    const timeoutMs = protocol === '3pc' ? 4000 : 2000;
    return joinCluster(space, { name: protocol, protocol, size: 4, member: Number(member), timeoutMs });
  }),
);

async function run(command: Command): Promise<unknown[]> {
  if ('online' in command) {
    space.network.setOnline(command.online);
    return [];
  }
  const { protocol, key, value, waitMs } = command;
  const cluster = clusters[protocolNames.indexOf(protocol)];
  if (cluster === undefined) throw new Error(`no cluster runs ${protocol}`);
  const options = { signal: AbortSignal.timeout(waitMs) };
  if (value !== undefined) return cluster.put(key, value, options).then(() => []);
  return 'siblings' in cluster
    ? cluster.siblings(key, options)
    : [(await cluster.get(key, options)) ?? []].flat();
}

process.on('message', ({ id, command }: { id: number; command: Command }) => {
  void run(command).then(
    values => process.send?.({ id, values }),
    (error: unknown) => {
      if (!(error instanceof ClusterFailure) || ['closed', 'disk'].includes(error.reason)) throw error;
      process.send?.({ id, failure: error.reason });
    },
  );
});
process.send?.({ id: 0 });
