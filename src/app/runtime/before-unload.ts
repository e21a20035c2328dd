/** Asks before the tab closes while changes are unsaved. */
import { guardClosing } from '../../ui/close-guards.ts';
import { carriedKeys, isDisconnected } from './disconnected.ts';
import type { LocalSession } from './local-session.ts';

export function askWhileUnsaved(session: LocalSession): void {
  const isAtRisk = (): boolean => {
    // Changes that a disconnected database refuses are carried to the next page.
    const isCarried = isDisconnected(session) && carriedKeys(session.spaceId).length > 0;
    return session.status().keeping.type !== 'kept' && !isCarried;
  };
  guardClosing({ risk: 'unsaved', isAtRisk }, session.runtime.stopped);
}
