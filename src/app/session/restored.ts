/**
 * Whether this device got a space from a backup or a vault, and has not been a member of its Raft group
 * since. Such a device may take over confirming bookings although it is no admin yet. The mark is in
 * `localStorage`, where all tabs see it, or else lasts as long as the tab.
 */
import type { SpaceId } from '../../base/ids.ts';
import type { RestoreMark } from '../../space/runtime/platform.ts';

const keyOf = (spaceId: SpaceId): string => `peerloom restored ${spaceId}`;
const unstored = new Map<SpaceId, number>();

/** When, in milliseconds since 1970. The mark of a released version has no time. */
function restoredMsOf(spaceId: SpaceId): number | undefined {
  try {
    const mark = unstored.get(spaceId) ?? localStorage.getItem(keyOf(spaceId));
    return mark === null ? undefined : Number(mark) || Infinity;
  } catch {
    return undefined;
  }
}

/** False for a mark without a time. */
export function isRestoredSince(spaceId: SpaceId, wallMs: number): boolean {
  const restoredMs = restoredMsOf(spaceId) ?? Infinity;
  return wallMs <= restoredMs && restoredMs < Infinity;
}

export function setRestored(spaceId: SpaceId, restored: boolean, wallMs = Date.now()): void {
  unstored.delete(spaceId);
  try {
    if (restored) localStorage.setItem(keyOf(spaceId), String(wallMs));
    else localStorage.removeItem(keyOf(spaceId));
  } catch {
    if (restored) unstored.set(spaceId, wallMs);
  }
}

export const restoreMarkOf = (spaceId: SpaceId): RestoreMark => ({
  get isSet() {
    return restoredMsOf(spaceId) !== undefined;
  },
  clear: () => setRestored(spaceId, false),
});
