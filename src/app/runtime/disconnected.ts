/** The part of carried-changes.ts that is in the initial bundle: it detects when that module is needed. */
import type { SpaceId } from '../../base/ids.ts';
import { load } from '../chunks.ts';
import type { LocalSession } from './local-session.ts';

/** In local storage, followed by the tab index. */
export const carriedPrefixOf = (spaceId: SpaceId): string => `peerloom/carried/${spaceId}/`;

export function carriedKeys(spaceId: SpaceId): string[] {
  try {
    return Object.keys(localStorage).filter(key => key.startsWith(carriedPrefixOf(spaceId)));
  } catch {
    return [];
  }
}

export function isDisconnected(session: LocalSession): boolean {
  const { keeping } = session.status();
  return keeping.type === 'not-kept' && keeping.reason === 'disconnected';
}

export function reloadIfDisconnected(session: LocalSession, tabIndex: number): void {
  let watching: Promise<void> | undefined;
  session.subscribe(() => {
    if (isDisconnected(session))
      watching ??= load
        .carriedChanges()
        .then(({ reloadToReconnect }) => reloadToReconnect(session, tabIndex))
        .catch(console.warn)
        .finally(() => (watching = undefined));
  });
}
