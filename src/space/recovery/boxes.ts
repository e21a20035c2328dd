/**
 * Mailboxes that hold encrypted boxes instead of a space's changes: a recovery code's pointer mailboxes and
 * index, and the inboxes of a person's devices. A **box** is JSON that is encrypted to one key
 * (encrypted-box.ts). A **pointer** is a box with an editing link.
 */

import { fromHex, toBase64Url, toHex } from '../../base/bytes.ts';
import type { SpaceId } from '../../base/ids.ts';
import { mailboxPartsMax } from '../../base/limits.ts';
import { mailboxKeysOf, ownedTokenOf } from '../../services/mailbox/keys.ts';
import {
  type Request,
  type Fetch,
  type Part,
  type Put,
  encodeRequest,
  partIdOf,
  signedPut,
} from '../../services/mailbox/messages.ts';
import { failureOf } from '../../services/mailbox/parts.ts';
import type { Reply, Later, MailboxFailure } from '../../services/mailbox/ports.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { Ciphers } from '../../sync/access/key-rotation.ts';
import { type RecoveryKey, mailboxSecretOf } from './code.ts';
import { type BoxCipher, encryptBox } from './encrypted-box.ts';

export type Send = (request: Request) => Later<Reply>;

export const tokenOf = (secret: string): Uint8Array => mailboxKeysOf(nobleCrypto, fromHex(secret)).token;

/** Postpones the mailbox's expiry. */
export const visitOf = (token: Uint8Array): Fetch => ({
  type: 'fetch',
  token,
  isVisit: true,
  wantsBytes: false,
  known: [],
});

/** `secret`: that of the upload key. */
export function putOf(
  { crypto, curves }: Ciphers,
  secret: Uint8Array,
  fields: Pick<Put, 'token' | 'bytes' | 'replaces'>,
): Put {
  const put = {
    type: 'put',
    owner: toHex(curves.signingKeyOf(secret)),
    isLock: false,
    seenLocks: [],
    ...fields,
  } as const;
  return { ...put, signature: curves.sign(secret, signedPut(put, partIdOf(crypto, put.owner, put.bytes))) };
}

/** Access parts mean nothing in these mailboxes, and must not block a put. */
export const despiteRotations = (put: Put, parts: readonly Part[]): Put => ({
  ...put,
  seenLocks: parts.flatMap(({ id, isLock }) => (isLock ? id : [])),
});

/** Reads the parts that are not `known`, the oldest first, and adds their ids to it. */
export async function readBoxes(
  send: Send,
  token: Uint8Array,
  known: Set<string>,
  receive: (box: Uint8Array) => Promise<unknown>,
): Promise<MailboxFailure | undefined> {
  for (;;) {
    const reply = await send({
      ...visitOf(token),
      wantsBytes: true,
      known: [...known].slice(-mailboxPartsMax),
    });
    if (reply.type !== 'parts') return failureOf(reply);
    const { size } = known;
    for (const { id, bytes } of reply.parts) {
      if (bytes === undefined || known.has(id)) continue;
      await receive(bytes);
      known.add(id);
    }
    if (known.size === size || reply.parts.every(({ id }) => known.has(id))) return undefined;
  }
}

const indexSecretOf = (key: RecoveryKey): Uint8Array => fromHex(mailboxSecretOf(key, 'index'));

/** The index of a code of version 2 lists its spaces. Members can repeat an entry, but cannot sign one (MAIL23). */
export const indexTokenOf = ({ crypto, curves }: Ciphers, key: RecoveryKey): Uint8Array =>
  ownedTokenOf(crypto, toHex(curves.signingKeyOf(indexSecretOf(key))));

export async function listingOf(tools: BoxCipher, key: RecoveryKey, spaceId: SpaceId): Promise<string> {
  const bytes = await encryptBox(tools, fromHex(key.sealingKey), { spaceId });
  return toBase64Url(
    encodeRequest(putOf(tools, indexSecretOf(key), { token: indexTokenOf(tools, key), bytes, replaces: [] })),
  );
}
