/** A space's mailbox in a page. Its notes are in IndexedDB. */
import type { SpaceId } from '../../base/ids.ts';
import { mailboxNotesOf } from '../../storage/indexeddb/mailbox-notes.ts';
import type { MailboxAdapter } from '../mailbox/ports.ts';
import { webMailbox } from '../web/mailbox.ts';

export const tabMailbox = (spaceId: SpaceId): MailboxAdapter => webMailbox(mailboxNotesOf(spaceId));
