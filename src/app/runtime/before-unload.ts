/** Asks before the tab closes while changes are unsaved, or are about to reach the mailbox. */
import { carriedKeys, isDisconnected } from './disconnected.ts';
import type { LocalSession } from './local-session.ts';

export function askBeforeUnload(session: LocalSession): void {
  const options = { signal: session.runtime.stopped };
  // The app reloads to open another space, and the next page uploads what is left.
  let isStaying = false;
  const { navigation } = globalThis as { navigation?: EventTarget };
  const navigating = (event: Event): void => {
    const { url, sameDocument } = (event as NavigateEvent).destination;
    isStaying = !sameDocument && url.startsWith(`${location.origin}/`);
  };
  navigation?.addEventListener('navigate', navigating, options);
  const unloading = (event: Event): void => {
    // Changes that a disconnected database refuses are carried to the next page.
    const isCarried = isDisconnected(session) && carriedKeys(session.spaceId).length > 0;
    const isUnsaved = session.status().keeping.type !== 'kept' && !isCarried;
    const isUnsent = !isStaying && session.mailbox?.isSending === true;
    isStaying = false;
    if (isUnsent) void session.mailbox?.sync();
    if (isUnsaved || isUnsent) event.preventDefault();
  };
  addEventListener('beforeunload', unloading, options);
}
