/** A space's mailbox in a page: its notes are in IndexedDB, and it uploads when the page is hidden. */
import { mailboxNotesOf } from '../../storage/indexeddb/mailbox-notes.ts';
import type { MailboxHost } from '../mailbox/ports.ts';
import { SpaceMailbox } from '../mailbox/space-mailbox.ts';

export class TabMailbox extends SpaceMailbox {
  constructor(host: Omit<MailboxHost, 'notes'>) {
    super({ ...host, notes: mailboxNotesOf(host.keys().spaceId) });
    const changed = (): void => {
      if (document.hidden) this.flush();
      else if (this.status.isOn) void this.sync();
    };
    document.addEventListener('visibilitychange', changed, { signal: this.closing });
  }
}
