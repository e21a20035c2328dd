/** The first page's part of carried-changes.ts: it notices when that is needed. */
import type { SpaceId } from '../../base/ids.ts';
import { load } from '../chunks.ts';
import type { LocalSession } from './local-session.ts';

/** In local storage, followed by the slot. */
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
