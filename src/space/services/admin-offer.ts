/**
 * Makes a device that was restored from a backup an admin, so that it can take over the Raft group (AGREE32). It
 * signs an offer: an access list that binds only the members who accept it.
 */
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { until } from '../until.ts';

/** Everybody stays, and so does the link. Resolves with whether this device now works under its offer. */
export async function signOffer(runtime: SpaceRuntime): Promise<boolean> {
  const { driver, locks, profile, replica } = runtime;
  const stay = (await locks.candidates()).map(({ deviceId }) => deviceId);
  if (!(await locks.lock({ stay, name: profile.name, keepsLink: true })).ok) return false;
  const hasJoined = (): boolean => runtime.replica !== replica && runtime.replica.group !== undefined;
  await until(driver, () => hasJoined() || runtime.mustReopen);
  return hasJoined();
}
