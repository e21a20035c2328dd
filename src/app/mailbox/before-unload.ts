/** Asks before the tab closes while changes are about to reach the mailbox. */
import type { MailboxService } from '../../space/services/mailbox.ts';

export function askWhileSending(mailbox: MailboxService, signal: AbortSignal): void {
  // The app reloads to open another space, and the next page uploads what is left.
  let isStaying = false;
  const { navigation } = globalThis as { navigation?: EventTarget };
  const navigating = (event: Event): void => {
    const { url, sameDocument } = (event as NavigateEvent).destination;
    isStaying = !sameDocument && url.startsWith(`${location.origin}/`);
  };
  navigation?.addEventListener('navigate', navigating, { signal });
  const unloading = (event: Event): void => {
    if (!isStaying && mailbox.isSending) {
      void mailbox.sync();
      event.preventDefault();
    }
    isStaying = false;
  };
  addEventListener('beforeunload', unloading, { signal });
}
