/**
 * Makes a device that was restored from a backup an admin, so that it can take over the Raft group (AGREE32). It
 * signs an offer: an access list that binds only the members who accept it.
 */
import type { DeviceId } from '../../base/ids.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { until } from '../until.ts';

/**
 * All but `lost` stay. So does the link, unless a lost device could come back by it. Resolves with whether this
 * device now works under its offer.
 */
export async function signOffer(runtime: SpaceRuntime, lost: readonly DeviceId[] = []): Promise<boolean> {
  const { driver, locks, profile, replica } = runtime;
  const stay = (await locks.candidates()).map(({ deviceId }) => deviceId).filter(id => !lost.includes(id));
  if (!(await locks.lock({ stay, name: profile.name, keepsLink: lost.length === 0 })).ok) return false;
  const hasJoined = (): boolean => runtime.replica !== replica && runtime.replica.group !== undefined;
  await until(driver, () => hasJoined() || runtime.mustReopen);
  return hasJoined();
}
