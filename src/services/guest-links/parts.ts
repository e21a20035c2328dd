/**
 * Reads and writes guests' views and answers on the server. Each is stored as an **access part** of a
 * mailbox, an upload with reserved room: each owner has one such part, can always replace it, and nobody can
 * block that.
 */
import { toHex } from '../../base/bytes.ts';
import { partIdOf, signedPut, type Part, type Put, type Request } from '../mailbox/messages.ts';
import type { MailboxFailure, Reply } from '../mailbox/ports.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { Curves } from '../../sync/access/curves.ts';

export type Host = (request: Request) => Promise<Reply>;

export class HostFailure extends Error {
  override readonly name = 'HostFailure';
  readonly reason: MailboxFailure;

  constructor(reply: Reply) {
    const reason = reply.type === 'refused' ? reply.reason : 'malformed';
    super(`The mailbox request failed: ${reason}`);
    this.reason = reason;
  }
}

export function signPut(
  curves: Curves,
  ownerSecret: Uint8Array,
  token: Uint8Array,
  bytes: Uint8Array,
  kind: Pick<Put, 'isLock' | 'replaces'> = { isLock: true, replaces: [] },
): Put {
  const owner = toHex(curves.signingKeyOf(ownerSecret));
  const put = { type: 'put', token, owner, bytes, ...kind, seenLocks: [] } as const;
  return { ...put, signature: curves.sign(ownerSecret, signedPut(put, idOf(put))) };
}
export const idOf = ({ owner, bytes }: Pick<Put, 'owner' | 'bytes'>): string =>
  partIdOf(nobleCrypto, owner, bytes);

export async function store(host: Host, put: Put): Promise<void> {
  const reply = await host(put);
  if (reply.type !== 'stored') throw new HostFailure(reply);
}

/** Anybody with the link can replace a part without pause. */
const downloadsMax = 4;

/**
 * Lists a mailbox, oldest first, with the bytes of the wanted parts. Anybody with the link can add parts, so
 * nothing else is downloaded. It postpones the mailbox's expiry.
 *
 * A reply can list a part without its bytes: it is full, or the part is newer than the last listing. Then we
 * ask again, because an answer that misses a round loses its position in the queue (GUEST15).
 */
export async function fetchParts(
  host: Host,
  token: Uint8Array,
  isWanted: (part: Part) => boolean,
): Promise<readonly (Part & { readonly bytes?: Uint8Array | undefined })[]> {
  const fetch = async (wantsBytes: boolean, known: readonly string[]) => {
    const reply = await host({ type: 'fetch', token, isVisit: true, wantsBytes, known });
    if (reply.type !== 'parts') throw new HostFailure(reply);
    return reply.parts;
  };
  const downloaded = new Map<string, Uint8Array>();
  const isMissing = (part: Part): boolean => isWanted(part) && !downloaded.has(part.id);
  let parts = await fetch(false, []);
  for (let downloads = 0; downloads < downloadsMax && parts.some(isMissing); downloads++) {
    const known = parts.flatMap(part => (isMissing(part) ? [] : part.id));
    parts = await fetch(true, known);
    for (const part of parts)
      if (part.bytes !== undefined && isWanted(part)) downloaded.set(part.id, part.bytes);
  }
  return parts.map(part => ({ ...part, bytes: downloaded.get(part.id) }));
}
