/** A person's devices share a name. So on one of them, another that confirms bookings is named as a device. */
import type { DeviceId } from '../../../base/ids.ts';
import { kindIn } from '../../../space/access/device-kind.ts';
import type { DecidingStrings } from '../../../ui/booking-strings.ts';
import { nameOf } from '../../../ui/names.ts';
import { deviceLabel, nameOfDevice } from '../../people/device-name.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { strings } from './strings.ts';

const isOwnOther = (session: SpaceSession, deviceId: DeviceId): boolean =>
  deviceId !== session.deviceId && session.group.ours.includes(deviceId);

/** As in Settings on that device. */
function labelOf(session: SpaceSession, deviceId: DeviceId): string {
  const statements = session.runtime?.locks.loaded?.statements;
  return deviceLabel(statements && kindIn(statements, deviceId), deviceId);
}

export function nameOfConfirmer(session: SpaceSession, deviceId: DeviceId): string | undefined {
  const name = nameOfDevice(session, deviceId);
  return isOwnOther(session, deviceId) ? `${nameOf(name ?? '')} (${labelOf(session, deviceId)})` : name;
}

/** Undefined unless the only device that confirms is another of this person's. */
export function ownDeviceText(session: SpaceSession): DecidingStrings | undefined {
  const view = session.group.view();
  if (view === undefined || view.isPaused === true) return undefined;
  const known = view.voters.flatMap(({ deviceId }) => deviceId ?? []);
  const [device, ...others] = known.length > 0 ? known : (session.group.confirmers?.status().voters ?? []);
  if (device === undefined || others.length > 0 || !isOwnOther(session, device)) return undefined;
  const { online, offline, move } = strings.confirmers.ownDevice;
  const label = labelOf(session, device);
  return view.voters.some(({ isReachable }) => isReachable)
    ? { tone: 'calm', sentence: online(label), detail: move }
    : { tone: 'waiting', sentence: offline(label), detail: move };
}
