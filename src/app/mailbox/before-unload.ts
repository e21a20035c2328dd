/** Asks before the tab closes while changes are about to reach the mailbox, or a removal has reached nobody. */
import { isAccessListUnsent } from '../../space/mailbox/promises.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import type { MailboxService } from '../../space/services/mailbox.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import { guardClosing } from '../../ui/close-guards.ts';

export function askWhileSending(mailbox: MailboxService, runtime: SpaceRuntime): void {
  const signal = runtime.stopped;
  // Each opening checks the earlier mailboxes again. That is no reason to ask about an access list that they
  // once had.
  const sentKey = `peerloom/lock-sent/${runtime.spaceId}`;
  const isRemovalUnsent = (): boolean => {
    const { lock, isMoving } = runtime.locks.state;
    if (isMoving || lock === undefined || storedPreference(sentKey) === String(lock.wallMs)) return isMoving;
    if (isAccessListUnsent(runtime, mailbox.latestStatus)) return true;
    keepChoice(sentKey, String(lock.wallMs));
    return false;
  };
  mailbox.subscribe(isRemovalUnsent);
  // The app reloads to open another space, and the next page uploads what is left.
  let isStaying = false;
  const { navigation } = globalThis as { navigation?: EventTarget };
  const navigating = (event: Event): void => {
    const { url, sameDocument } = (event as NavigateEvent).destination;
    isStaying = !sameDocument && url.startsWith(`${location.origin}/`);
  };
  navigation?.addEventListener('navigate', navigating, { signal });
  const isAtRisk = (): boolean => mailbox.isSending || (!runtime.mustReopen && isRemovalUnsent());
  const closing = (): boolean => {
    const isLeaving = !isStaying;
    isStaying = false;
    if (isLeaving) void mailbox.sync();
    return isLeaving;
  };
  guardClosing({ risk: 'unsent', isAtRisk, closing }, signal);
}
