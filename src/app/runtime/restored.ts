/**
 * Whether this device got a space from a backup or a vault, and has not been a member of its group
 * since. Such a device may take over confirming bookings without the usual weeks of waiting. The
 * mark is in `localStorage`, where all tabs see it, or else lasts as long as the tab.
 */
import type { SpaceId } from '../../base/ids.ts';

const keyOf = (spaceId: SpaceId): string => `peerloom restored ${spaceId}`;
const unstored = new Set<SpaceId>();

export function isRestored(spaceId: SpaceId): boolean {
  try {
    return unstored.has(spaceId) || localStorage.getItem(keyOf(spaceId)) !== null;
  } catch {
    return false;
  }
}

export function setRestored(spaceId: SpaceId, restored: boolean): void {
  unstored.delete(spaceId);
  try {
    if (restored) localStorage.setItem(keyOf(spaceId), '');
    else localStorage.removeItem(keyOf(spaceId));
  } catch {
    if (restored) unstored.add(spaceId);
  }
}
