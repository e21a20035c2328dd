/** Who only reads, as People sees it. Pure. */
import type { LockState } from '../../space/access/api.ts';
import type { DeviceView } from '../session/devices.ts';

/** It was met under this key, and the lock does not list it. */
export function reads({ key, best }: DeviceView, state: LockState | undefined): boolean {
  return best !== undefined && state?.lock?.devices.every(({ deviceId }) => deviceId !== key) === true;
}
