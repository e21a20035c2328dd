import type { DeviceId } from '../../base/ids.ts';
import type { SpaceSession } from '../session/space-session.ts';

/**
 * What people call a device, by the one who uses it; undefined where nobody has said. Ours is ours.
 */
export function nameOfDevice(
  session: Pick<SpaceSession, 'deviceId' | 'profile' | 'people' | 'status' | 'met' | 'named'>,
  deviceId: DeviceId,
): string | undefined {
  if (deviceId === session.deviceId) return session.profile().name;
  const tab = session.status().peers.find(peer => peer.deviceId === deviceId);
  const person = tab && session.people().find(({ replicaId }) => replicaId === tab.replicaId);
  const known = session.named().names.get(deviceId) ?? session.met().get(deviceId)?.profile;
  return (person?.profile ?? known)?.name;
}
