/**
 * Lets writers delete each other's parts (uploads) from a mailbox that is switched off or replaced (MAIL30). A
 * put without bytes **binds** a mailbox to its signer, the **keeper**. The keeper's later ones delete the parts
 * that they name.
 */
import { mailboxPartsMax } from '../../base/limits.ts';
import type { MailboxKeys } from './keys.ts';
import { partIdOf, signedPut } from './messages.ts';
import { failureOf } from './parts.ts';
import { wait, type MailboxFailure, type MailboxPorts, type Steps } from './ports.ts';

/** Binds the mailbox unless it is bound, and deletes these parts. `not-owner`: its keeper's key is not here. */
export function* deleteParts(
  ports: MailboxPorts,
  keys: MailboxKeys,
  ids: readonly string[],
): Steps<MailboxFailure | undefined> {
  const keeper = yield* wait(ports.keeperOf(keys));
  if (keeper === undefined) return 'not-owner';
  const { owner } = keeper;
  const bytes = new Uint8Array();
  const replaces = ids.slice(0, 2 * mailboxPartsMax);
  const put = {
    type: 'put',
    token: keys.token,
    owner,
    isLock: false,
    replaces,
    seenLocks: [],
    bytes,
  } as const;
  const signature = yield* wait(keeper.sign(signedPut(put, partIdOf(ports.crypto, owner, bytes))));
  const reply = yield* wait(ports.request({ ...put, signature }));
  return reply.type === 'stored' ? undefined : failureOf(reply);
}
