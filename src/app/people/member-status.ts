/** Determines which devices only read, for the People panel. Pure. */
import type { LockState } from '../../space/access/api.ts';
import type { DeviceView } from '../session/devices.ts';

/** It has connected under the current key, and the access list does not include it. */
export function reads({ key, best }: DeviceView, state: LockState | undefined): boolean {
  return best !== undefined && state?.lock?.devices.every(({ deviceId }) => deviceId !== key) === true;
}
