/** Display names and labels for devices. */
import type { DeviceId } from '../../base/ids.ts';
import { Naming } from '../session/naming.ts';
import type { PeopleSession } from '../session/space-session.ts';
import { kindName } from './kind-strings.ts';

/** The display name of the person who uses a device; undefined if unknown. */
export const nameOfDevice = (session: PeopleSession, deviceId: DeviceId): string | undefined =>
  deviceNamer(session)(deviceId);

/** `nameOfDevice` for many devices: the status, which is costly to derive, is read once. */
export function deviceNamer(session: PeopleSession): (deviceId: DeviceId) => string | undefined {
  const naming = new Naming(session);
  return deviceId => {
    const name = naming.chosenName(deviceId);
    return name && naming.label(deviceId, name);
  };
}

/** A person's devices share a name. Settings shows each its own label. */
export const deviceLabel = (kind: string | undefined, deviceId: DeviceId): string =>
  `${kindName(kind)} ${deviceId.slice(0, 4).toUpperCase()}`;
