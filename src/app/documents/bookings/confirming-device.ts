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
  const statements = session.access.loaded?.statements;
  return deviceLabel(statements && kindIn(statements, deviceId), deviceId);
}

export function nameOfConfirmer(session: SpaceSession, deviceId: DeviceId): string | undefined {
  // This tab is never waited for, so on its own device another one is meant.
  if (deviceId === session.deviceId) return strings.confirmers.otherTab.name;
  const name = nameOfDevice(session, deviceId);
  return isOwnOther(session, deviceId) ? `${nameOf(name ?? '')} (${labelOf(session, deviceId)})` : name;
}

/** Undefined unless the only voter is another device of this person's, or another tab of this device. */
export function ownDeviceText(session: SpaceSession): DecidingStrings | undefined {
  const view = session.group.view();
  if (view === undefined || view.isPaused === true) return undefined;
  const known = view.voters.flatMap(({ deviceId }) => deviceId ?? []);
  const [device, ...others] = known.length > 0 ? known : (session.group.confirmers?.status().voters ?? []);
  const isReachable = view.voters.some(voter => voter.isReachable);
  if (device === session.deviceId && others.length === 0 && !view.voters.some(({ isSelf }) => isSelf)) {
    const { confirms, unreachable, oneDevice } = strings.confirmers.otherTab;
    return isReachable
      ? { tone: 'calm', sentence: confirms, detail: oneDevice }
      : { tone: 'waiting', sentence: unreachable, detail: oneDevice };
  }
  if (device === undefined || others.length > 0 || !isOwnOther(session, device)) return undefined;
  const { online, offline, move } = strings.confirmers.ownDevice;
  const label = labelOf(session, device);
  return isReachable
    ? { tone: 'calm', sentence: online(label), detail: move }
    : { tone: 'waiting', sentence: offline(label), detail: move };
}
