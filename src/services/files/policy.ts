/** How many copies a file should have. A status needs this without the rest of placement.ts. */
import type { DeviceId } from '../../base/ids.ts';
import type { FileList, FilePolicy } from './placement.ts';

export const defaultPolicy: FilePolicy = { copies: 3, safe: 'two' };

export const dayMs = 86_400_000;
/** A device that has not run for longer is no home, so its copies are made again elsewhere. */
const absentDaysMax = 14;

/** After this long, its copies no longer count: it may be lost, or its browser cleared. */
export const claimDaysMax = 30;

export function activeDevices({ devices }: FileList, wallMs: number, daysMax = absentDaysMax): DeviceId[] {
  const since = Math.floor(wallMs / dayMs) - daysMax;
  return [...devices].flatMap(([device, { seenDay }]) => (seenDay >= since ? [device] : []));
}

/** N among `devices` active devices. Never below 2: a single copy is not replication. */
export const copiesWanted = ({ copies }: FilePolicy, devices: number): number =>
  Math.max(2, Math.min(devices, copies === 'all' ? Infinity : copies));

/** W: with this many copies a file counts as safe. */
export const copiesForSafety = (policy: FilePolicy, devices: number): number =>
  ({ device: 1, two: 2, all: copiesWanted(policy, devices) })[policy.safe];
