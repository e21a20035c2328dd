import type { DeviceId } from '../../base/ids.ts';
import { latestName } from '../session/devices.ts';
import type { SpaceSession } from '../session/space-session.ts';

type Session = Pick<SpaceSession, 'deviceId' | 'profile' | 'people' | 'status' | 'met' | 'named'>;

/**
 * What people call a device, by the one who uses it; undefined where nobody has said. Ours is ours.
 */
export const nameOfDevice = (session: Session, deviceId: DeviceId): string | undefined =>
  deviceNamer(session)(deviceId);

/** `nameOfDevice` for many devices: the status, which is costly to derive, is read once. */
export function deviceNamer(session: Session): (deviceId: DeviceId) => string | undefined {
  const [{ peers }, people] = [session.status(), session.people()];
  return deviceId => {
    if (deviceId === session.deviceId) return session.profile().name;
    const tab = peers.find(peer => peer.deviceId === deviceId);
    const person = tab && people.find(({ replicaId }) => replicaId === tab.replicaId);
    return person?.profile.name ?? latestName(session, deviceId);
  };
}

/** A person's devices share a name. Settings shows each its own label. */
export const deviceLabel = (kind: string | undefined, deviceId: DeviceId): string =>
  `${kind ?? 'device'} ${deviceId.slice(0, 4).toUpperCase()}`;
