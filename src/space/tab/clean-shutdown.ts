/**
 * Records whether the last page with this tab index was closed cleanly, and its log ended where the stored
 * log does. Only then is it certain that the disk has not lost the end of the log
 * (`src/replica/disk/recovery.ts`). This is written while a page unloads, when nothing else can still be
 * written.
 */
import type { BatchId, SpaceId } from '../../base/ids.ts';

const keyOf = (spaceId: SpaceId, tabIndex: number): string =>
  `peerloom/closed/${spaceId}/${String(tabIndex)}`;

/**
 * Call it only once: if the page is killed after that, it leaves no marker. `ends`: the ends of this device's
 * logs.
 */
export function endedCleanly(spaceId: SpaceId, tabIndex: number, ends: readonly BatchId[]): boolean {
  try {
    const key = keyOf(spaceId, tabIndex);
    const end = localStorage.getItem(key);
    localStorage.removeItem(key);
    return end !== null && (ends as readonly string[]).includes(end);
  } catch {
    return false;
  }
}

export function markCleanEnd(spaceId: SpaceId, tabIndex: number, end: BatchId | undefined): void {
  try {
    if (end !== undefined) localStorage.setItem(keyOf(spaceId, tabIndex), end);
  } catch {
    // Then the replica will ask others when it next opens.
  }
}

/** The page goes on after all. */
export function unmarkCleanEnd(spaceId: SpaceId, tabIndex: number): void {
  endedCleanly(spaceId, tabIndex, []);
}
