/** Who stays under a new lock: what is proposed, and what a tick changes. Pure. */
import type { DeviceId } from '../../base/ids.ts';
import type { Candidate } from '../../space/locks/locks.ts';

/** A device that was not seen for this long has to be ticked by hand. */
export const quietMs = 90 * 24 * 60 * 60 * 1000;

export interface Listed extends Candidate {
  /** Undefined: it was never met by name. */
  readonly name: string | undefined;
}

/** The devices that go with this one: all of its person's, unless that person is us. */
export type Together = (deviceId: DeviceId) => readonly DeviceId[];

export const isQuiet = ({ lastMs }: Candidate, nowMs: number): boolean => nowMs - lastMs > quietMs;

/** If nobody is to go, everybody stays. Otherwise those who are in doubt have to be ticked. */
export function proposed(
  listed: readonly Listed[],
  going: readonly DeviceId[],
  together: Together,
  nowMs: number,
): ReadonlySet<DeviceId> {
  const out = new Set(going.flatMap(together));
  const stays = (one: Listed): boolean =>
    going.length === 0 || (!out.has(one.deviceId) && one.name !== undefined && !isQuiet(one, nowMs));
  return new Set(listed.filter(stays).map(({ deviceId }) => deviceId));
}

/** A person goes as a whole. Each device is ticked again alone, so a lost one can stay out. */
export function ticked(
  staying: ReadonlySet<DeviceId>,
  deviceId: DeviceId,
  stays: boolean,
  together: Together,
): ReadonlySet<DeviceId> {
  const out = together(deviceId);
  return new Set(stays ? [...staying, deviceId] : [...staying].filter(one => !out.includes(one)));
}
