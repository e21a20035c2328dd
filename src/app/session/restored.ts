/**
 * Whether this device got a space from a backup or a vault, and has not been a member of its Raft group
 * since. Such a device may take over confirming bookings although it is no admin yet. The mark is in
 * `localStorage`, where all tabs see it, or else lasts as long as the tab.
 */
import type { SpaceId } from '../../base/ids.ts';
import type { RestoreMark } from '../../space/runtime/platform.ts';

const keyOf = (spaceId: SpaceId): string => `peerloom restored ${spaceId}`;
const unstored = new Map<SpaceId, string>();

/** The mark is the time in milliseconds since 1970, and then this if a recovery code brought the space. */
const byCode = ' code';

function markOf(spaceId: SpaceId): string | undefined {
  try {
    return unstored.get(spaceId) ?? localStorage.getItem(keyOf(spaceId)) ?? undefined;
  } catch {
    return undefined;
  }
}

/** The earliest marks have no time. */
function restoredMsOf(spaceId: SpaceId): number | undefined {
  const mark = markOf(spaceId);
  return mark === undefined ? undefined : Number.parseFloat(mark) || Infinity;
}

export const wasRecovered = (spaceId: SpaceId): boolean => markOf(spaceId)?.endsWith(byCode) === true;

/** False for a mark without a time. */
export function isRestoredSince(spaceId: SpaceId, wallMs: number): boolean {
  const restoredMs = restoredMsOf(spaceId) ?? Infinity;
  return wallMs <= restoredMs && restoredMs < Infinity;
}

export function setRestored(
  spaceId: SpaceId,
  restored: boolean,
  wallMs = Date.now(),
  isByCode = false,
): void {
  const mark = String(wallMs) + (isByCode ? byCode : '');
  unstored.delete(spaceId);
  try {
    if (restored) localStorage.setItem(keyOf(spaceId), mark);
    else localStorage.removeItem(keyOf(spaceId));
  } catch {
    if (restored) unstored.set(spaceId, mark);
  }
}

export const restoreMarkOf = (spaceId: SpaceId): RestoreMark => ({
  get isSet() {
    return restoredMsOf(spaceId) !== undefined;
  },
  clear: () => setRestored(spaceId, false),
});
