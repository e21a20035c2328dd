/** Where a tab sits in the space's group. The tabs of one device share a database, and each has a seat. */
import type { SpaceId } from '../../base/ids.ts';
import { IndexedDbStore } from '../../storage/indexeddb/indexeddb-store.ts';
import type { GroupPlace } from '../group/join.ts';
import { browserRandom } from './browser-random.ts';
import { waitForSlot } from './slot.ts';

/** `settled` resolves once this tab knows of any later lock that another tab has followed. */
export function tabGroupPlace(
  spaceId: SpaceId,
  { stored: { agreement, damaged }, seat, isFounder }: Pick<GroupPlace, 'stored' | 'seat' | 'isFounder'>,
  settled: () => Promise<unknown>,
): GroupPlace {
  const place = { stored: { agreement, damaged }, seat, isFounder, random: browserRandom };
  if (seat === 0) return place;
  const firstSeat = async (signal: AbortSignal): Promise<GroupPlace> => {
    await waitForSlot(spaceId, 0, signal);
    const own = await IndexedDbStore.open(spaceId);
    const stored = await own.resume();
    own.close();
    // The tab that had the seat may have left rows from under a later lock (LOCK19).
    await settled();
    return tabGroupPlace(spaceId, { stored, seat: 0, isFounder }, settled);
  };
  // Two tabs that found at the same time would found two groups.
  return { ...place, isFounder: false, firstSeat };
}
