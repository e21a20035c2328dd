/**
 * Has the host announce new answers. Each inbox (a guest link's mailbox for answers) takes a socket, so only
 * the tab that decides bookings does this.
 */
import { mailboxNameOf } from '../../services/mailbox/keys.ts';
import { MailboxWatch } from '../../space/mailbox/watch.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { inboxTokenOf } from '../../services/guest-links/keys.ts';
import type { GuestLink } from '../../services/guest-links/links.ts';
import { linkKeysOf } from './views.ts';

export class InboxWatches {
  readonly #runtime: SpaceRuntime;
  readonly #answered: () => void;
  /** By link. */
  readonly #watches = new Map<string, MailboxWatch>();

  constructor(runtime: SpaceRuntime, answered: () => void) {
    this.#runtime = runtime;
    this.#answered = answered;
  }

  update(links: readonly GuestLink[], mailboxServer: string | undefined): void {
    const { platform, replica, stopped } = this.#runtime;
    const isWanted =
      links.length > 0 && replica.isOnline && replica.group?.member?.status().role === 'leader';
    const server = isWanted ? mailboxServer : undefined;
    for (const [id, watch] of this.#watches) {
      if (watch.server === server && links.some(link => link.id === id)) continue;
      watch.close();
      this.#watches.delete(id);
    }
    for (const { id, secret } of links) {
      if (server === undefined || secret === undefined || this.#watches.has(id)) continue;
      const name = mailboxNameOf(nobleCrypto, inboxTokenOf(linkKeysOf(id, secret)));
      const events = { opened: this.#answered, announced: this.#answered, lost: () => undefined };
      this.#watches.set(id, new MailboxWatch(platform, server, name, events, stopped));
    }
  }
}
