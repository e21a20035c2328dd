/** Asks before the tab closes while changes are unsaved. */
import { carriedKeys, isDisconnected } from './disconnected.ts';
import type { LocalSession } from './local-session.ts';

export function askWhileUnsaved(session: LocalSession): void {
  const unloading = (event: Event): void => {
    // Changes that a disconnected database refuses are carried to the next page.
    const isCarried = isDisconnected(session) && carriedKeys(session.spaceId).length > 0;
    if (session.status().keeping.type !== 'kept' && !isCarried) event.preventDefault();
  };
  addEventListener('beforeunload', unloading, { signal: session.runtime.stopped });
}
