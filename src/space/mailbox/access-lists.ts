/** Reads only the access parts of a space's mailbox, also for a program that does not use it otherwise (MAIL31). */
import { nobleCrypto } from '../../base/crypto.ts';
import { mailboxKeysOf } from '../../services/mailbox/keys.ts';
import { decodeAnswer, encodeRequest, type AccessFetch } from '../../services/mailbox/messages.ts';
import { openPart } from '../../services/mailbox/parts.ts';
import type { Reply } from '../../services/mailbox/ports.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import type { MailboxAdapter } from './ports.ts';
import { run } from './run.ts';

/** By part id: the records of the access parts that were read. They are not fetched again. */
export type AccessParts = Map<string, readonly Uint8Array[]>;

interface Question {
  readonly server: string;
  readonly read: AccessParts;
  /** Some parts have come, and more follow. */
  readonly progressed: () => void;
  readonly signal: AbortSignal;
}

/** The known parts must fit into a message on the socket. */
const knownMax = 2048;

/** Hands them to access control, all together (LOCK38). False if the server may have some that it has not given. */
export async function readAccessLists(
  { keys: { storage }, locks, platform, spaceId }: SpaceRuntime,
  adapter: Pick<MailboxAdapter, 'request' | 'open' | 'verify'>,
  { server, read, progressed, signal }: Question,
): Promise<boolean> {
  const keys = mailboxKeysOf(nobleCrypto, storage);
  const ports = { ...adapter, crypto: nobleCrypto, spaceId };
  const request = async (fetch: AccessFetch): Promise<Reply> => {
    const body = await platform.network.mesh.askMailbox(server, encodeRequest(fetch));
    if (body === undefined) return adapter.request(server, fetch, signal);
    const answer = decodeAnswer(body);
    return answer.ok
      ? answer.value
      : { type: 'refused', reason: body.length === 0 ? 'not-offered' : 'malformed' };
  };
  const readAll = async (): Promise<boolean> => {
    while (read.size < knownMax) {
      const { size } = read;
      const reply = await request({ type: 'access', token: keys.token, known: [...read.keys()] });
      if (reply.type !== 'parts')
        return reply.type === 'refused' && ['not-offered', 'blocked'].includes(reply.reason);
      for (const { id, owner, bytes } of reply.parts)
        if (bytes !== undefined)
          read.set(id, (await run(openPart(ports, keys, owner, bytes), signal)).batches);
      if (reply.parts.every(({ id }) => read.has(id))) return true;
      if (read.size === size) break;
      progressed();
    }
    return false;
  };
  const isWhole = await readAll();
  const records = [...read.values()].flat();
  if (records.length > 0 && !signal.aborted) (await locks.load()).receive(records);
  return isWhole;
}
