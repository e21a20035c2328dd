/** Finds the mailboxes behind a link that somebody has reported. Nothing is decrypted. */
import { nobleCrypto } from '../../src/base/crypto.ts';
import { decodeLinkFragment, spaceKeysOf } from '../../src/base/space-keys.ts';
import {
  decodeFragment,
  inboxTokenOf,
  queueTokenOf,
  viewTokenOf,
} from '../../src/services/guest-links/keys.ts';
import { fileMailboxKeysOf, mailboxKeysOf, mailboxNameOf } from '../../src/services/mailbox/keys.ts';

export interface LinkMailboxes {
  readonly kind: 'guest link' | 'invitation';
  readonly names: readonly string[];
}

/** Undefined if it is neither a guest link nor an invitation. Only the fragment counts. */
export function mailboxesOfLink(link: string): LinkMailboxes | undefined {
  const [, fragment = ''] = /#([\w-]+)/.exec(link) ?? [];
  const guest = decodeFragment(fragment);
  if (guest !== undefined) {
    const tokens = [viewTokenOf(guest), inboxTokenOf(guest), queueTokenOf(guest)];
    return { kind: 'guest link', names: tokens.map(token => mailboxNameOf(nobleCrypto, token)) };
  }
  const space = decodeLinkFragment(fragment);
  if (!space.ok) return undefined;
  const keys = mailboxKeysOf(nobleCrypto, spaceKeysOf(nobleCrypto, space.secret).storage);
  const all = [keys, fileMailboxKeysOf(nobleCrypto, keys), keys.readers ?? []].flat();
  return { kind: 'invitation', names: all.map(({ name }) => name) };
}
