/** What a device may do under the lock of its space, and how People says it. Pure. */
import type { LockState } from '../../space/locks/locks.ts';
import { isGone, type DeviceView } from './devices.ts';
import { words } from '../sharing/words.ts';

/** A device that the lock does not list has the key if it was met under it: it reads. */
export function standingOf(
  { key, best }: DeviceView,
  state: LockState | undefined,
): 'writer' | 'reader' | 'removed' {
  if (state?.lock?.devices.some(({ deviceId }) => deviceId === key) !== false) return 'writer';
  return best === undefined ? 'removed' : 'reader';
}

/** Undefined for a device that may write: its line says how far its copy is. */
export function standingLine(device: DeviceView, state: LockState | undefined): string | undefined {
  const read = isGone(device) ? words.standing.read : words.standing.reading;
  return { writer: undefined, reader: read, removed: words.standing.removed }[standingOf(device, state)];
}
