import type { Document } from '../../crdt/document/document.ts';

/** In the root of the catalogue: the server's address while the mailbox is on, false once it was switched off. */
export const mailboxKey = 'mailbox';

export const mailboxEntryOf = (catalogue: Document): unknown => catalogue.root.get(mailboxKey);
