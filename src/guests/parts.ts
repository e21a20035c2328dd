/** Views and answers are lock parts of a mailbox: an owner has one, can always replace it, and nobody can block that. */
import { toHex } from '../base/bytes.ts';
import { partIdOf, signedPut, type Part, type Put, type Request } from '../mailbox/messages.ts';
import type { MailboxFailure, Reply } from '../mailbox/ports.ts';
import { nobleCrypto } from '../sync/crypto.ts';
import type { Curves } from '../sync/locks/curves.ts';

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

/**
 * Lists a mailbox, oldest first, with the bytes of the wanted parts as far as one reply holds them. Anybody with the
 * link can add parts, so nothing else is downloaded. It postpones the mailbox's expiry.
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
  const listed = await fetch(false, []);
  if (!listed.some(isWanted)) return listed;
  const parts = await fetch(
    true,
    listed.flatMap(part => (isWanted(part) ? [] : part.id)),
  );
  return parts.map(part => (isWanted(part) ? part : { ...part, bytes: undefined }));
}
