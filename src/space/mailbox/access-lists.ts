/** Reads only the access parts of a space's mailbox, also for a program that does not use it otherwise (MAIL31). */
import { nobleCrypto } from '../../base/crypto.ts';
import { catalogueIdOf } from '../../base/ids.ts';
import { mailboxKeysOf } from '../../services/mailbox/keys.ts';
import type { Request } from '../../services/mailbox/messages.ts';
import { fetchParts } from '../../services/mailbox/parts.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { mailboxEntryOf } from './entry.ts';
import type { MailboxAdapter } from './ports.ts';
import { run } from './run.ts';

/** Hands them to access control. False if a server that may have some has not answered. */
export async function readAccessLists(
  { keys: { storage }, locks, platform, replica, spaceId }: SpaceRuntime,
  adapter: Pick<MailboxAdapter, 'request' | 'open' | 'verify'>,
  signal: AbortSignal,
): Promise<boolean> {
  const keys = mailboxKeysOf(nobleCrypto, storage);
  const entry = mailboxEntryOf(replica.document(catalogueIdOf(nobleCrypto, spaceId)));
  const { urls } = platform.network.servers;
  const ask = async (server: string): Promise<boolean> => {
    const request = (sent: Request) => adapter.request(server, sent, signal);
    const reply = await request({
      type: 'fetch',
      token: keys.token,
      isVisit: false,
      wantsBytes: false,
      known: [],
    });
    if (reply.type !== 'parts')
      return reply.type === 'refused' && ['not-offered', 'blocked'].includes(reply.reason);
    const wanted = reply.parts.filter(({ isLock }) => isLock);
    const ports = { ...adapter, crypto: nobleCrypto, spaceId, request };
    const found = await run(fetchParts(ports, keys, reply.parts, wanted), signal);
    const records = [...found.values()].flat();
    if (records.length > 0) (await locks.load()).receive(records);
    return found.size === wanted.length;
  };
  const servers = typeof entry === 'string' && urls.includes(entry) ? [entry] : urls;
  return !(await Promise.all(servers.map(ask))).includes(false);
}
