/**
 * Which of this device's spaces have got others' changes from their mailboxes since they were last open.
 * The marks are in `localStorage`, where all tabs see them; a browser that refuses that shows none.
 */
import type { SpaceId } from '../../base/ids.ts';

const keyOf = (spaceId: SpaceId): string => `peerloom news ${spaceId}`;
/** `storage` reaches only the other tabs. */
const ownEvent = 'peerloom-news';

export function hasNews(spaceId: SpaceId): boolean {
  try {
    return localStorage.getItem(keyOf(spaceId)) !== null;
  } catch {
    return false;
  }
}

export function markNews(spaceId: SpaceId, isNews: boolean): void {
  if (hasNews(spaceId) === isNews) return;
  try {
    if (isNews) localStorage.setItem(keyOf(spaceId), '');
    else localStorage.removeItem(keyOf(spaceId));
    dispatchEvent(new Event(ownEvent));
  } catch {
    // The changes are stored all the same.
  }
}

/** Returns a function that stops it. */
export function watchNews(notify: () => void): () => void {
  const stop = new AbortController();
  for (const type of ['storage', ownEvent]) addEventListener(type, notify, { signal: stop.signal });
  return () => stop.abort();
}
