/**
 * Which devices stay on the list of writers in a key rotation, and so get the new key: what the app proposes,
 * and what a checkbox changes. Pure. A name proves nothing, so where a member and an intruder look alike
 * there is no proposal and the user chooses.
 */
import type { DeviceId } from '../../base/ids.ts';
import type { Candidate } from '../../space/access/api.ts';

/** A device that was not seen for this long may have changed hands. */
export const quietMs = 90 * 24 * 60 * 60 * 1000;

export interface Listed extends Candidate {
  readonly name: string | undefined;
  /** A person chose that name. Every browser begins with a random one. */
  readonly isNamed: boolean;
  /** It has been online together with this device. */
  readonly isMet: boolean;
  /** It has signed a statement that it belongs to this user. */
  readonly isOurs: boolean;
  readonly isAlwaysOn: boolean;
  /** It appeared after the list was first shown. */
  readonly isLate: boolean;
}

export interface Occasion {
  /** `renew`: a link has leaked. `reading`: the link stays good, so nobody can be kept out. */
  readonly type: 'remove' | 'renew' | 'reading';
  /** The devices that the user has asked to remove. */
  readonly going: readonly DeviceId[];
  /** Set if a whole person is removed, not just one of their devices. */
  readonly goingName: string | undefined;
  readonly nowMs: number;
  /** Devices whose only link to their person is a lost device's signature. */
  readonly doubted?: readonly DeviceId[];
}

export type Reason =
  | 'same-name'
  | 'late'
  | 'quiet'
  | 'their-link'
  | 'unnamed'
  | 'no-trace'
  | 'any-link'
  | 'lost-pairing';

export interface Proposal {
  /** Undefined: the person has to choose. */
  readonly stays: boolean | undefined;
  readonly reason?: Reason;
}

const folded = (name: string | undefined) => name?.normalize('NFKC').trim().toLowerCase();

/** `all`: every device on the list. */
export function proposalFor(one: Listed, all: readonly Listed[], occasion: Occasion): Proposal {
  const { type, going, goingName, nowMs } = occasion;
  const choose = (reason: Reason): Proposal => ({ stays: undefined, reason });
  if (going.includes(one.deviceId)) return { stays: false };
  if (one.isOurs && occasion.doubted?.includes(one.deviceId) === true) return choose('lost-pairing');
  if (type === 'reading' || one.isOurs) return { stays: true };
  if (goingName !== undefined && folded(one.name) === folded(goingName))
    return { stays: false, reason: 'same-name' };
  if (one.isLate) return choose('late');
  if (nowMs - one.lastMs > quietMs) return choose('quiet');
  if (one.wasKept) return { stays: true };
  if (one.invitedBy !== undefined && going.includes(one.invitedBy)) return choose('their-link');
  if (type === 'remove') return one.isNamed ? { stays: true } : choose('unnamed');
  // Any other device joined by a link that may be the leaked one.
  if (!one.isNamed && !one.isMet && one.lastEdit === undefined) return { stays: false, reason: 'no-trace' };
  // A group has one always-on copy. An intruder's would be a second.
  const isTheCopy = one.isAlwaysOn && one.isMet && all.filter(other => other.isAlwaysOn).length === 1;
  return isTheCopy ? { stays: true } : choose('any-link');
}

/** The devices that are removed with this one: all of its person's, unless that person is the local user. */
export type Together = (deviceId: DeviceId) => readonly DeviceId[];

/** A person is removed as a whole. Devices are kept one by one, so a lost one can stay out. */
export function withChoice(
  chosen: ReadonlyMap<DeviceId, boolean>,
  deviceId: DeviceId,
  stays: boolean,
  together: Together,
): ReadonlyMap<DeviceId, boolean> {
  return new Map([...chosen, ...(stays ? [deviceId] : together(deviceId)).map(one => [one, stays] as const)]);
}
