/**
 * The catalogue entry that switches a space's mailbox on or off. The mailbox stores encrypted changes on the
 * server, for members who are not online together.
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import type { Document } from '../../crdt/document/document.ts';

/** In the root of the catalogue: the server's address while the mailbox is on, false once it was switched off. */
const mailboxKey = 'mailbox' satisfies StoredKey<'catalogue'>;
/** Beside it: the notices that it is off which the member who switched it on had seen (MAIL12). */
const overruledKey = 'mailboxOverrules' satisfies StoredKey<'catalogue'>;

export const mailboxEntryOf = (catalogue: Document): unknown => catalogue.root.get(mailboxKey);

export const overruledIn = (catalogue: Document): unknown[] => [catalogue.root.get(overruledKey)].flat();

export function writeMailboxEntry(
  { root }: Document,
  entry: string | false,
  notices: readonly string[],
): void {
  root.set(mailboxKey, entry);
  if (entry !== false && notices.length > 0) root.set(overruledKey, notices);
}
