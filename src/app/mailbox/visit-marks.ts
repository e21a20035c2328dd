/**
 * For each space with a mailbox, its state after the last background sync (other-spaces.ts); empty while one
 * is due. In `localStorage`, where all tabs see it. A mark is a hash, followed by the tokens of the guests'
 * inboxes.
 */
import type { SpaceId } from '../../base/ids.ts';

const keyOf = (spaceId: SpaceId): string => `peerloom mailbox ${spaceId}`;

/** Undefined if the space is not known to have a mailbox. */
export function visitMarkOf(spaceId: SpaceId): string | undefined {
  try {
    return localStorage.getItem(keyOf(spaceId)) ?? undefined;
  } catch {
    return undefined;
  }
}

export function setVisitMark(spaceId: SpaceId, mark: string): void {
  try {
    localStorage.setItem(keyOf(spaceId), mark);
  } catch {
    // Then the space is visited each time.
  }
}
